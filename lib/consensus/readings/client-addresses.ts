import type { Fields } from '#lib/model/clusters/fields.ts';
import { hostOf, parseHostPort, portOf } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';

import { isLocal } from './addresses.ts';
import { isStrings } from './statement.ts';

/** An entry of the field `clientAddresses`. */
export interface ListedAddress {
  readonly client: HostPort;
  /** Where the member reports its status. */
  readonly status: HostPort;
  readonly id: string;
}

const parsed = (text: string): HostPort | null => {
  const result = parseHostPort(text);
  return result.ok ? result.address : null;
};

/** Null: they make no valid address. */
export const addressAt = (host: string, port: number): HostPort | null =>
  parsed(`${host.includes(':') ? `[${host}]` : host}:${port}`);

/** The valid entries of the first report that has any. */
export const listedAddresses = (reports: readonly Fields[]): ListedAddress[] =>
  (
    reports
      .map(({ clientAddresses }) => clientAddresses)
      .filter(isStrings)
      .find(({ length }) => length > 0) ?? []
  ).flatMap((text) => {
    const [first = '', second = '', ...id] = text.split(' ');
    const client = parsed(first);
    const status = parsed(second.toLowerCase());
    return client === null || status === null ? [] : { client, status, id: id.join(' ') };
  });

/** Where the cluster sends the clients of a member; null: it doesn't list the member. */
export const listedAddressOf = (
  probed: HostPort,
  { memberId }: Fields,
  listed: readonly ListedAddress[],
): HostPort | null => {
  const found =
    listed.find(({ id }) => id === memberId) ??
    listed.find(({ client, status }) => status === probed || client === probed);
  if (found === undefined) return null;
  // A member's loopback address isn't ours.
  return isLocal(found.client) && !isLocal(probed)
    ? addressAt(hostOf(probed), portOf(found.client, 0))
    : found.client;
};

import { z } from 'zod';

import type { Clients } from '#lib/consensus/readings/adapter.ts';
import { addressAt, listedAddresses, listedAddressOf } from '#lib/consensus/readings/client-addresses.ts';
import type { Body, Scope } from '#lib/consensus/readings/rules.ts';
import { isStrings } from '#lib/consensus/readings/statement.ts';
import { isMembers } from '#lib/model/clusters/reading.ts';
import { hostOf, portOf } from '#lib/model/targets/host-port.ts';

type Known = Scope['fields'];

const listing = z.object({
  members: z.array(
    z.object({
      name: z.string(),
      role: z.string().catch(''),
      api_url: z.string().catch(''),
      host: z.string().catch(''),
      port: z.number().catch(5432),
      lag: z.number().catch(0),
    }),
  ),
});

const membersIn = (body: Body): z.infer<typeof listing>['members'] =>
  (body.kind === 'json' ? listing.safeParse(body.value).data?.members : null) ?? [];

/** The field `clientAddresses`, from `/cluster`. */
export const clientAddressesIn = (body: Body): string[] =>
  membersIn(body).flatMap(({ name, api_url: url, host, port }) => {
    const address = addressAt(host, port);
    return address === null ? [] : `${address} ${URL.parse(url)?.host ?? address} ${name}`;
  });

/**
 * Where a member's PostgreSQL listens. A member whose Patroni has died drops out of the list, while its PostgreSQL may
 * run on. If the listed members differ only by their hosts, it is taken to be like them.
 */
export const postgresAddressOf: NonNullable<Clients['addressOf']> = (probed, known, listed) => {
  const [first] = listed;
  if (first === undefined) return null;
  const port = portOf(first.client, 0);
  const areAlike = listed.every(
    ({ client, status }) =>
      client === addressAt(hostOf(status), port) && portOf(status, 0) === portOf(probed, 0),
  );
  return (
    listedAddressOf(probed, known, [...listed, ...listedAddresses([known])]) ??
    (areAlike ? addressAt(hostOf(probed), port) : null)
  );
};

/** Only the main loop of a member renews its entry in the store, and only that loop takes over. */
export const hasHungLoop = ({ isLoopLate, memberId, members }: Known): boolean =>
  isLoopLate === true ||
  (memberId != null && isMembers(members) && members.every(({ id }) => id !== memberId));

/** Members are read at different times, so replicas are compared with what the primary had three responses ago. */
const POSITIONS = 4;

/** The last log positions of a primary, oldest first. */
export const positionsOf = ({ role, commitIndex }: Known, { positions }: Known): string[] | null =>
  role === 'leader' && commitIndex != null
    ? [...(isStrings(positions) ? positions : []), String(commitIndex)].slice(-POSITIONS)
    : null;

/** The log position below which Patroni promotes no replica. */
export const requiredIndexOf = ({ positions, maxLag }: Known): number | null =>
  isStrings(positions) && positions.length === POSITIONS && maxLag != null
    ? Number(positions[0]) - Number(maxLag)
    : null;

/**
 * Whether `/cluster` has no leader, and shows this member as too far behind to become one. While a primary writes, that
 * lag says little: it compares positions that are up to `loop_wait` apart.
 */
export const isLeftBehind = ({ memberId, url, maxLag }: Known, body: Body): boolean => {
  const members = membersIn(body);
  // Patroni 3.0 doesn't report its own name.
  const own = members.find(
    ({ name, api_url: api }) => name === memberId || URL.parse(api)?.host === URL.parse(String(url))?.host,
  );
  return (
    members.every(({ role }) => !role.endsWith('leader')) && (own?.lag ?? 0) > Number(maxLag ?? Infinity)
  );
};

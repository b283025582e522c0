import { hostOf, portOf } from '#lib/model/targets/host-port.ts';
import type { EndpointSlot, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

import { statementEndpoint } from './adapter.ts';
import type { Adapter, Endpoint, MemberAccess } from './adapter.ts';

/** A member has one queue, whichever of its ports a request goes to. */
export const queueFor = (
  { scheme, address }: Pick<MemberAccess, 'scheme' | 'address'>,
  slot: EndpointSlot,
): NonNullable<ProbeSpec['queue']> => ({
  address: `${hostOf(address)}:${portOf(address, scheme === 'https' ? 443 : 80)}`,
  slot,
});

/** The longest time between two requests to an endpoint that works. */
export const calmIntervalOf = ({ calmMs, intervalMs }: Pick<Endpoint, 'calmMs' | 'intervalMs'>): Ms =>
  calmMs ?? intervalMs;

/** How long a report about the whole cluster counts as current, even if the next one fails. */
export const currentMs = (endpoint: Endpoint | undefined): Ms =>
  endpoint === undefined ? 0 : 2 * calmIntervalOf(endpoint) + endpoint.timeoutMs;

/** The endpoints that report a field, besides the members' own status. */
export const endpointsWith = (adapter: Adapter, field: string): string[] =>
  Object.keys(adapter.fields).filter(
    (endpoint) => endpoint !== statementEndpoint(adapter) && field in (adapter.fields[endpoint] ?? {}),
  );

/** How long the reports with a field count as current. */
export const fieldCurrentMs = (adapter: Adapter, field: string): Ms =>
  Math.max(0, ...endpointsWith(adapter, field).map((endpoint) => currentMs(adapter.endpoints[endpoint])));

/** The endpoints that report replication groups. */
export const groupEndpoints = (adapter: Adapter): readonly Endpoint[] =>
  Object.entries(adapter.fields).flatMap(([name, rules]) =>
    'groups' in rules || 'groupsTotal' in rules || 'groupsInCluster' in rules
      ? (adapter.endpoints[name] ?? [])
      : [],
  );

/** The endpoints that alone report on the data of the whole cluster, and how long their readings are current. */
export const dataEndpoints = (adapter: Adapter): ReadonlyMap<string, Ms> =>
  new Map(
    Object.entries(adapter.endpoints)
      .filter(([, { ofCluster, optional }]) => ofCluster === true && optional !== true)
      .filter(
        ([name, endpoint]) =>
          groupEndpoints(adapter).includes(endpoint) || endpointsWith(adapter, 'alarms').includes(name),
      )
      .map(([name, endpoint]) => [name, currentMs(endpoint)]),
  );

/** The endpoints at which any member reports on the data. */
export const sharedEndpoints = (adapter: Adapter): readonly string[] =>
  adapter.groupMajorities === undefined ? [] : endpointsWith(adapter, 'groups');

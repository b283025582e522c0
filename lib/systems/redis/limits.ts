import type { Rules, Scope } from '#lib/consensus/readings/rules.ts';
import { isStrings } from '#lib/consensus/readings/statement.ts';
import type { LimitSeen, ResourceId } from '#lib/model/risks/limit.ts';

import { numberOf } from './writes.ts';

type Fields = Scope['fields'];

const limitOf = (resource: ResourceId, used: number, allowed: unknown, part = ''): LimitSeen[] =>
  typeof allowed === 'number' && allowed > 0 ? [{ resource, part, free: allowed - used, allowed }] : [];

/** The policies `volatile-…` evict only keys that expire. One of those may be that of the write check. */
const evicts = ({ evictionPolicy: policy, expiringKeys }: Fields): boolean =>
  String(policy).startsWith('volatile-')
    ? isStrings(expiringKeys) && expiringKeys.reduce((sum, each) => sum + Number(each), 0) > 1
    : policy !== 'noeviction';

/** A replica has what its master has, and by default ignores its own `maxmemory`. */
const memoryOf = (fields: Fields): LimitSeen[] => {
  const { nativeRole, loading, usedMemory, freeableMemory, maxMemory, hostMemory } = fields;
  if (nativeRole !== 'master' || loading === 1 || typeof usedMemory !== 'number') return [];
  if (maxMemory === 0) return limitOf('memory', usedMemory, hostMemory, 'RAM');
  return evicts(fields) ? [] : limitOf('memory', usedMemory - Number(freeableMemory), maxMemory);
};

/** What a server or a sentinel may run out of. These rules follow those of `writes`, `persistence` and `connections`. */
export const limits = {
  hostMemory: numberOf('total_system_memory:'),
  expiringKeys: { strings: '^db\\d+:keys=\\d+,expires=(\\d+)' },
  limits: {
    derive: (fields) => {
      const { clients, replicas, busLinks, maxClients } = fields;
      const connected = Number(clients) + Number(replicas) + Number(busLinks);
      return [...memoryOf(fields), ...limitOf('connections', connected, maxClients)];
    },
  },
} as const satisfies Rules<'hostMemory' | 'expiringKeys'>;

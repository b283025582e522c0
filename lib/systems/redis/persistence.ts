import type { Rules, Scope } from '#lib/consensus/readings/rules.ts';
import { isStrings } from '#lib/consensus/readings/statement.ts';
import { LOSS_REPORTED_MS } from '#lib/model/clusters/data-loss.ts';

import { numberOf, SETTING } from './writes.ts';

type Fields = Scope['fields'];

/** What a master had when it was last read. That is kept while it loads its data. */
const held = (name: string) => ({
  derive: (now: Fields, before: Fields) => {
    const value = now.loading === 1 ? before[`${name}Held`] : now.nativeRole === 'master' ? now[name] : null;
    return typeof value === 'string' || typeof value === 'number' ? value : null;
  },
});

/** The offset alone proves nothing: it also starts again after a complete append-only file was loaded. */
const hasShrunk = (now: Fields, before: Fields): boolean => {
  if (before.historyHeld == null || now.historyHeld === before.historyHeld) return false;
  // Since Redis 7, a master continues the history of its snapshot.
  return now.formerHistory === before.historyHeld
    ? Number(now.resumedOffset) <= Number(before.offsetHeld) && Number(before.changesHeld) > 0
    : Number(now.keys) < Number(before.keysHeld) / 2;
};

/** Until a replica copies it, it may be a former master whose successor has everything. */
const lossOf = (now: Fields, before: Fields): 'possible' | 'certain' | null => {
  if (now.nativeRole !== 'master') return null;
  if (before.loss === 'possible') return now.replicas === 0 ? 'possible' : 'certain';
  if (!hasShrunk(now, before)) return null;
  return now.replicas === 0 && before.replicasHeld !== 0 ? 'possible' : 'certain';
};

/** Whether a master would lose its data in a restart, or has, from its `INFO`. These rules follow those of `writes`. */
export const persistence = {
  replicas: numberOf('connected_slaves:'),
  hasLog: numberOf('aof_enabled:'),
  isVolatile: {
    derive: ({ nativeRole, hasLog, replicas }) =>
      nativeRole === 'master' && hasLog === 0 && Number(replicas) > 0,
  },
  saveSetting: { field: 'isVolatile', map: { true: 'save' }, mapDefault: null },
  history: { text: '^master_replid:(\\w+)$' },
  formerHistory: { text: '^master_replid2:(\\w+)$' },
  offset: numberOf('master_repl_offset:'),
  resumedOffset: numberOf('second_repl_offset:'),
  keyCounts: { strings: '^db\\d+:keys=(\\d+)' },
  keys: {
    derive: ({ keyCounts }) =>
      isStrings(keyCounts) ? keyCounts.reduce((sum, each) => sum + Number(each), 0) : 0,
  },
  historyHeld: held('history'),
  offsetHeld: held('offset'),
  keysHeld: held('keys'),
  changesHeld: held('changes'),
  replicasHeld: held('replicas'),
  loss: { derive: lossOf },
  dataLostAt: {
    derive: ({ loss, observedAt }, { dataLostAt }) =>
      loss === 'certain' ? Number(observedAt) : typeof dataLostAt === 'number' ? dataLostAt : null,
  },
  quorate_redis_data_lost: {
    derive: ({ dataLostAt, observedAt }) =>
      typeof dataLostAt === 'number' ? Number(Number(observedAt) - dataLostAt < LOSS_REPORTED_MS) : null,
  },
} as const satisfies Rules<
  | 'replicas'
  | 'hasLog'
  | 'saveSetting'
  | 'history'
  | 'formerHistory'
  | 'offset'
  | 'resumedOffset'
  | 'keyCounts'
  | 'keys'
  | 'loss'
  | `${'history' | 'offset' | 'keys' | 'changes' | 'replicas'}Held`
>;

/** Sent only to masters that have replicas and no append-only file. */
export const SAVING = { ...SETTING, send: 'CONFIG GET {saveSetting}\r\n', intervalMs: 60_000 } as const;

/** Null: we may not read the setting. */
export const saving: Rules = {
  savesAtStop: [
    { json: '[-1][1]', map: { '~\\d.*': true }, mapDefault: null },
    { json: '[-1][0]', map: { save: false }, mapDefault: null },
  ],
  // One that evicts any key is a cache.
  risks: {
    derive: ({ savesAtStop, evictionPolicy }) =>
      savesAtStop === false && !String(evictionPolicy).startsWith('allkeys-') ? 'no-persistence' : null,
  },
};

import type { Rule, Rules, Scope } from '#lib/consensus/readings/rules.ts';
import type { RefusalReason } from '#lib/model/clusters/write-refusal.ts';

type Fields = Scope['fields'];

/** The sections of `INFO` that the rules of a status read. Redis 6.2 takes one at a time. */
export const SECTIONS =
  'INFO memory\r\nINFO persistence\r\nINFO errorstats\r\nINFO cluster\r\nINFO keyspace\r\nINFO clients\r\nINFO stats\r\n';

export const numberOf = (name: string): Rule => ({ text: `^${name}(\\d+)`, scale: 1 });

/** A write also needs memory for its own request, so writes fail a little below the limit. */
const FULL_SHARE = 0.95;

const memoryShare = ({ usedMemory, freeableMemory, maxMemory }: Fields): number =>
  Number(maxMemory) > 0 ? (Number(usedMemory) - Number(freeableMemory)) / Number(maxMemory) : 0;

/**
 * `INFO` lacks some of the settings, but counts the errors that clients get. So in a state that may stop writes, a new
 * error shows that it does, until a write succeeds.
 */
const refusalOf = (now: Fields, before: Fields): RefusalReason | null => {
  const grew = (name: string): boolean => before[name] != null && Number(now[name]) > Number(before[name]);
  const fails = (reason: RefusalReason, errors: string): boolean =>
    grew(errors) || (before.refusal === reason && !grew('changes'));
  if (now.nativeRole !== 'master') return null;
  if (now.loading === 1) return 'loading';
  if (now.logStatus === 'err' || (now.snapshotStatus === 'err' && fails('saving', 'savingErrors')))
    return 'saving';
  if (typeof now.goodReplicas === 'number') {
    if (now.goodReplicas < Number(now.replicasNeeded)) return 'replicas';
    if (now.assumes !== null && !grew('goodReplicas') && fails('replicas', 'replicaErrors'))
      return 'replicas';
  }
  const share = memoryShare(now);
  const isOver = share > 1 && now.evictionPolicy === 'noeviction';
  return isOver || (share > FULL_SHARE && fails('memory', 'memoryErrors')) ? 'memory' : null;
};

/** Whether a server accepts writes, from its `INFO`. */
export const writes = {
  // Only there if `min-replicas-to-write` is in force.
  goodReplicas: numberOf('min_slaves_good_slaves:'),
  setting: { field: 'goodReplicas', map: { '~.*': 'min-replicas-to-write' } },
  replicasNeeded: {
    derive: ({ setting, minReplicas }) => (setting === null ? null : Math.max(1, Number(minReplicas ?? 1))),
  },
  assumes: {
    derive: ({ setting, minReplicas }) => (setting !== null && minReplicas == null ? 'replicas' : null),
  },
  usedMemory: numberOf('used_memory:'),
  freeableMemory: numberOf('mem_not_counted_for_evict:'),
  maxMemory: numberOf('maxmemory:'),
  quorate_redis_memory_used_bytes: { field: 'usedMemory' },
  quorate_redis_memory_max_bytes: { field: 'maxMemory' },
  evictionPolicy: { text: '^maxmemory_policy:(.+)$' },
  loading: numberOf('loading:'),
  // A sentinel in TILT mode isn't behind, as its passing state would suggest.
  obstacle: { text: '^sentinel_tilt:(1)$', map: { 1: 'passive' } },
  changes: numberOf('rdb_changes_since_last_save:'),
  snapshotStatus: { text: '^rdb_last_bgsave_status:(\\w+)$' },
  logStatus: { text: '^aof_last_write_status:(\\w+)$' },
  savingErrors: { ...numberOf('errorstat_MISCONF:count='), default: 0 },
  replicaErrors: { ...numberOf('errorstat_NOREPLICAS:count='), default: 0 },
  memoryErrors: { ...numberOf('errorstat_OOM:count='), default: 0 },
  alarms: [
    { field: 'snapshotStatus', map: { err: 'failed snapshot' }, mapDefault: null },
    { text: '^sentinel_tilt:(1)$', map: { 1: 'TILT mode of a Sentinel' } },
  ],
  refusal: { derive: refusalOf },
} as const satisfies Rules<
  | 'goodReplicas'
  | 'setting'
  | 'usedMemory'
  | 'freeableMemory'
  | 'maxMemory'
  | 'evictionPolicy'
  | 'loading'
  | 'changes'
  | 'snapshotStatus'
  | 'logStatus'
  | 'savingErrors'
  | 'replicaErrors'
  | 'memoryErrors'
>;

/** Sent only to servers that use the setting. Few users may read it, and `CONFIG` may be renamed. */
export const SETTING = {
  send: 'CONFIG GET {setting}\r\n',
  isLast: true,
  parse: 'resp',
  intervalMs: 5000,
  timeoutMs: 1000,
  optional: true,
} as const;

export const setting: Rules<'minReplicas'> = { minReplicas: { json: '[-1][1]', scale: 1 } };

import type { FieldName, Fields } from '#lib/model/clusters/fields.ts';
import { isPeers } from '#lib/model/clusters/reading.ts';
import type { FieldValue, Reading } from '#lib/model/clusters/reading.ts';
import { isWaits } from '#lib/model/clusters/wait.ts';
import type { Ms } from '#lib/model/time.ts';

import { isSlow } from './log/latencies.ts';
import { LAG_LIMIT } from './log/member-numbers.ts';

/** These change all the time in a healthy cluster. A change of any other field is news. */
const MEASURES = [
  'commitIndex',
  'appliedIndex',
  'firstIndex',
  'lastIndex',
  'revision',
  'positions',
  'pending',
  'waiting',
  'done',
  'begun',
  'outstanding',
  'rolledBack',
  'fsync',
  'fsyncP99Ms',
  'backendCommit',
  'syncMs',
  'requestMs',
  'machineUptimeMs',
  'longestPauseMs',
  'limits',
  'history',
  'writtenAt',
  'requiredIndex',
] satisfies FieldName[];
const NONE: readonly string[] = [];
/** By the measures of a system, which all its clusters share. */
const measuresWith = new WeakMap<readonly string[], ReadonlySet<string>>();
/** A log that hasn't grown for this long may have stalled. */
const PAUSE_MS: Ms = 600;

const isEqual = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b);

/** Of a peer, only the state counts. */
const statesOf = (list: Extract<FieldValue, readonly unknown[]>): string =>
  (isPeers(list) ? list.map(({ id, up }) => [id, up]) : list)
    .map((item) => JSON.stringify(item))
    .sort()
    .join();

/** The order of a list doesn't count: a server that keeps it in a hash table has another one each time. */
const isSame = (before: FieldValue | undefined, now: FieldValue | undefined): boolean => {
  if (!Array.isArray(before) || !Array.isArray(now)) return isEqual(before, now);
  if (before.length !== now.length) return false;
  const isInOrder =
    isPeers(before) && isPeers(now)
      ? now.every(({ id, up }, i) => before[i]?.id === id && before[i].up === up)
      : now.every((item, i) => isEqual(item, before[i]));
  return isInOrder || statesOf(before) === statesOf(now);
};

const saysTheSame = (
  before: Readonly<Record<string, FieldValue>>,
  now: Readonly<Record<string, FieldValue>>,
  measures: ReadonlySet<string>,
): boolean => {
  for (const name in now)
    if (
      before[name] !== now[name] &&
      !measures.has(name) &&
      !name.startsWith('quorate_') &&
      !isSame(before[name], now[name])
    )
      return false;
  return true;
};

const indexOf = (value: FieldValue | undefined): number => Number(value ?? Number.NaN);

const hasUncommitted = ({ commitIndex, lastIndex, pending }: Fields): boolean =>
  Number(pending) > 0 || indexOf(lastIndex) > indexOf(commitIndex);

/** A busy member always has requests under way, so only a queue that hasn't moved counts. */
const hasQueue = (before: Fields['waiting'], now: Fields['waiting']): boolean =>
  isWaits(before) && isWaits(now) && now.some(({ head }) => before.some((each) => each.head === head));

/**
 * What a reading means for the verdict on its cluster. With `news`, a member's state has changed. A `measure`, such as a pause
 * of the log, is worth one evaluation.
 */
export type Novelty = 'routine' | 'measure' | 'news';

/** What is kept of a probe. */
interface Last {
  /** Of the last reading that changed its state. */
  readonly error: string | null;
  readonly fields: Fields;
  /** Of the very last one. `committed` is how far the cluster had come by then. */
  readonly progress: { index: number; committed: number; isWaiting: boolean; waiting: Fields['waiting'] };
}

/**
 * Tells the readings of one cluster that can't change its verdict: a member says what it said before, and keeps up with
 * the log. Whatever is in doubt is news.
 * @param own the measures of its system
 */
export const createNovelty = (
  own: readonly string[] = NONE,
): ((key: string, reading: Pick<Reading, 'error' | 'fields' | 'observedAt'>) => Novelty) => {
  const last = new Map<string, Last>();
  const measures = measuresWith.getOrInsertComputed(own, () => new Set([...MEASURES, ...own]));
  let committed = 0;
  let grewAt: Ms = Infinity;
  return (key, { error, fields, observedAt }) => {
    const before = last.get(key);
    const index = indexOf(fields.commitIndex);
    // After a restore or in a new term, a log may begin again.
    const hasShrunk = index < (before?.progress.index ?? Number.NaN);
    if (index > committed || hasShrunk) {
      committed = index;
      grewAt = observedAt;
    }
    const now = { index, committed, isWaiting: hasUncommitted(fields), waiting: fields.waiting };
    if (before?.error !== error || hasShrunk || !saysTheSame(before.fields, fields, measures)) {
      last.set(key, { error, fields, progress: now });
      return 'news';
    }
    const earlier = { ...before.progress };
    // In place, or thousands of objects a second would outlive a garbage collection.
    Object.assign(before.progress, now);
    const trails = (applied: FieldValue | undefined): boolean =>
      indexOf(applied) < earlier.committed || committed - indexOf(applied) > LAG_LIMIT;
    // Some members' positions are known only through the leader.
    const isBehind =
      trails(fields.appliedIndex ?? fields.commitIndex) ||
      (isPeers(fields.peers) && fields.peers.some((peer) => trails(peer.index)));
    if (
      isBehind ||
      hasQueue(earlier.waiting, now.waiting) ||
      isSlow(fields) ||
      !Number.isSafeInteger(committed)
    )
      return 'news';
    // A client that writes in step with our probes is seen halfway each time, and would keep the fast pace for good.
    if (now.isWaiting && Object.is(index, earlier.index)) return earlier.isWaiting ? 'news' : 'measure';
    if (Number.isNaN(index) || observedAt - grewAt < PAUSE_MS) return 'routine';
    grewAt = Infinity;
    return 'measure';
  };
};

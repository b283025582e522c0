import type { PodReport } from '#lib/model/clusters/pod.ts';
import type { Ms } from '#lib/model/time.ts';

import type { FoundCluster } from './found-clusters.ts';

/**
 * What Quorate does with a cluster that it has found.
 * - `watched`: it has been read, and stays monitored whatever happens.
 * - `failing`: monitored too, but no pod has been ready, so it may yet turn out to need a login.
 * - `configured`: another entry monitors its pods.
 * - `creating`, `checking`: it has yet to run, or to be asked for the first time. Both have a time limit.
 * - `needs-login`, `unreadable`: it runs, as far as Kubernetes knows, but has never been read.
 * - `stopped`: its owner wants no pod.
 */
export const STATES = [
  'watched',
  'failing',
  'configured',
  'creating',
  'checking',
  'needs-login',
  'unreadable',
  'stopped',
] as const;
export type State = (typeof STATES)[number];

export const isMonitored = (state: State): boolean => state === 'watched' || state === 'failing';

/** The result of asking each member that has an address once. */
export interface Trial {
  /** How many could be read. */
  readonly read: number;
  /** Whether one of them knows a leader, or the system has none. */
  readonly hasLeader: boolean;
  /** Whether one wants a login, a client certificate or more rights. */
  readonly isDenied: boolean;
  /** What a member answered instead, verbatim. */
  readonly error: string | null;
}

/** A pod without a readiness probe is ready before its server is. */
const SETTLE_MS: Ms = 10_000;

/** How long pods must be without readiness, or ready again, before that counts for a cluster that can't be read. */
const LASTING_MS: Ms = 60_000;

/** What is remembered of a cluster. Times are by the wall clock. */
export interface Standing {
  readonly state: State;
  /** Whether it was watched in an earlier state, such as before it was scaled to zero. */
  readonly wasWatched?: boolean | undefined;
  /** Since when it has been waiting: to come up, for a ready pod, or for its trial. */
  readonly waitingSince?: Ms | undefined;
}

export interface Circumstances {
  /** Undefined: it is new. */
  readonly before: Standing | undefined;
  /** Whether another entry monitors its pods. */
  readonly isConfigured: boolean;
  /** Whether the configuration names it. */
  readonly isAskedFor: boolean;
  /** Those of its pods. */
  readonly reports: readonly PodReport[];
  /** Null: there was none with its present addresses and credentials. */
  readonly trial: Trial | null;
  /** By the wall clock. */
  readonly now: Ms;
  /** How long a new cluster has to come up. */
  readonly withinMs: Ms;
}

/** When the creation of a cluster began, or would have if it were new. Replacing its pods doesn't renew that time. */
const startOf = ({ pods }: FoundCluster, { before, now }: Circumstances): Ms => {
  if (before?.state === 'stopped') return now;
  const oldest = Math.min(...pods.map(({ pod }) => pod.createdAt));
  return before?.state === 'creating' ? (before.waitingSince ?? oldest) : oldest;
};

/**
 * Nobody has asked Quorate to monitor a cluster that it finds, so nobody is paged for one that it has never been able to read.
 * The exception is one that Kubernetes itself calls broken. One that was watched or asked for only gets time to start.
 * @returns also whether a trial could change the state
 */
export const admit = (
  found: FoundCluster,
  circumstances: Circumstances,
): Standing & { readonly needsTrial: boolean } => {
  const { pods, size, members } = found;
  const { before, isConfigured, isAskedFor, reports, trial, now, withinMs } = circumstances;
  const wasWatched = before?.state === 'watched' || before?.wasWatched === true;
  const isExpected = wasWatched || isAskedFor;
  const settled = (state: State, waitingSince?: Ms) => ({
    state,
    wasWatched,
    waitingSince,
    needsTrial: false,
  });
  const open = (state: State, waitingSince?: Ms) => ({ ...settled(state, waitingSince), needsTrial: true });
  if (isConfigured) return settled('configured');
  if (size === 0) return settled('stopped');
  if (before?.state === 'watched') return settled('watched');
  if (members.length === 0) return settled(isExpected ? 'watched' : 'unreadable');

  const readyMs = pods.flatMap(({ pod, exists }) =>
    exists && pod.ending === null && pod.readySince !== null ? now - pod.readySince : [],
  );
  const present =
    before === undefined || before.state === 'stopped' || before.state === 'configured'
      ? 'checking'
      : before.state;
  const start = startOf(found, circumstances);
  const isHopeless = isExpected && reports.some(({ isFailing }) => isFailing);
  if (before?.state !== 'failing' && now - start < withinMs && !isHopeless) {
    if (readyMs.filter((ms) => ms >= SETTLE_MS).length < size) return settled('creating', start);
    if (trial?.error === null && trial.hasLeader) return settled('watched');
    if (trial?.isDenied === true) return isExpected ? settled('watched') : open('needs-login');
    if (trial === null) return open(present, start);
    return trial.read === 0 && !isExpected ? open('unreadable') : open('creating', start);
  }
  if (isExpected || (trial !== null && !trial.isDenied && trial.read > 0)) return settled('watched');

  const since = before?.waitingSince ?? now;
  if (readyMs.length === 0) {
    const isBroken = now - since >= LASTING_MS && reports.some(({ planned }) => planned === null);
    return open(isBroken ? 'failing' : present, since);
  }
  if (trial?.isDenied === true) return open('needs-login');
  if (present === 'failing' && (trial === null || readyMs.every((ms) => ms < LASTING_MS)))
    return open('failing');
  if (trial !== null) return open('unreadable');
  const isOverdue = (present === 'checking' || present === 'creating') && now - since >= 2 * withinMs;
  return open(isOverdue ? 'unreadable' : present, since);
};

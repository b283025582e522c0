import type { Ms } from '#lib/model/time.ts';

import type { FoundCluster } from './found-clusters.ts';

/**
 * What Quorate does with a cluster that it has found.
 * - `watched`: it has been read, and stays monitored whatever happens.
 * - `failing`: monitored too, but no pod has been ready, so it may yet turn out to need a login.
 * - `configured`: another entry monitors its pods.
 * - `creating`, `checking`: it has yet to run, or to be asked for the first time.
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

export interface Circumstances {
  /** Undefined: it is new. */
  readonly before: State | undefined;
  readonly isConfigured: boolean;
  /** Null: there was none with its present addresses and credentials. */
  readonly trial: Trial | null;
  /** By the wall clock. */
  readonly now: Ms;
  /** How long a new cluster has to come up. */
  readonly withinMs: Ms;
}

/**
 * Nobody has asked Quorate to monitor a cluster that it finds, so nobody is paged for one that it has never been able to read.
 * The exception is one that Kubernetes itself calls broken.
 * @returns also whether a trial could change the state
 */
export const admit = (
  { pods, size, members }: FoundCluster,
  { before, isConfigured, trial, now, withinMs }: Circumstances,
): { readonly state: State; readonly needsTrial: boolean } => {
  const settled = (state: State) => ({ state, needsTrial: false });
  if (isConfigured) return settled('configured');
  if (size === 0) return settled('stopped');
  if (members.length === 0) return settled('unreadable');
  if (before === 'watched') return settled('watched');
  const ready = pods.flatMap(({ pod, exists }) =>
    exists && pod.ending === null ? (pod.readySince ?? []) : [],
  );
  const isNew =
    before !== 'failing' &&
    (pods.every(({ pod }) => now - pod.createdAt < withinMs) ||
      (before === 'creating' && ready.length === 0));
  if (isNew && ready.filter((since) => now - since >= SETTLE_MS).length < size) return settled('creating');
  const open = (state: State) => ({ state, needsTrial: true });
  if (trial === null)
    return open(
      before === undefined || before === 'stopped' || before === 'configured' ? 'checking' : before,
    );
  if (trial.isDenied) return open('needs-login');
  if (isNew)
    return trial.error === null && trial.hasLeader
      ? settled('watched')
      : open(trial.read > 0 ? 'creating' : 'unreadable');
  if (trial.read > 0) return settled('watched');
  // One that needed a login hasn't become readable by failing.
  if (ready.length === 0)
    return open(before === 'needs-login' || before === 'unreadable' ? before : 'failing');
  return open(before === 'failing' ? 'failing' : 'unreadable');
};

import type { NodeId } from '../clusters/node.ts';
import type { Ms } from '../time.ts';

/**
 * The faults that a closer look can find, the most telling first. Each is a kind of finding, and can explain:
 * - `stop`: that a process has ended or doesn't start;
 * - `stall`: that a process runs, but is slow or fails requests;
 * - `both`.
 */
export const CLUE_FAULTS = {
  'disk-full': 'both',
  'disk-failed': 'both',
  'out-of-memory': 'both',
  'files-lost': 'both',
  'files-damaged': 'both',
  'files-denied': 'both',
  'other-cluster': 'both',
  'setting-rejected': 'stop',
  'port-taken': 'stop',
  'ids-exhausted': 'stall',
  'connection-limit': 'both',
  'peer-rejected': 'stall',
  'sync-slow': 'stall',
  paused: 'stall',
  'peer-unreachable': 'stall',
  crashed: 'both',
  'fatal-error': 'stop',
} as const;
export type ClueFault = keyof typeof CLUE_FAULTS;

export const isClueFault = (name: string): name is ClueFault => Object.hasOwn(CLUE_FAULTS, name);

/** A fault that the log of a member names, or that an inspection of it shows. It has none of the member's words. */
export interface Clue {
  readonly node: NodeId;
  readonly fault: ClueFault;
  /** Wall clock. */
  readonly firstAt: Ms;
  readonly lastAt: Ms;
  /** The other member that it is about. */
  readonly peer?: NodeId | undefined;
}

/** A setting of a member that had another value when it was read before. */
export interface ChangedSetting {
  readonly node: NodeId;
  readonly name: string;
  /** It changed between these two readings, by the wall clock. */
  readonly after: Ms;
  readonly before: Ms;
}

/** What a closer look at a cluster has found. The verdict decides whether any of it is a cause. */
export interface Clues {
  readonly faults: readonly Clue[];
  readonly changes: readonly ChangedSetting[];
}

export const NO_CLUES: Clues = { faults: [], changes: [] };

import type { Hold } from '#lib/model/targets/hold.ts';
import type { Ms } from '#lib/model/time.ts';

const doubling = (first: number, last: number): number[] =>
  first < last ? [first, ...doubling(2 * first, last)] : [last];

const THREE_WEEKS = 21 * 86_400;

/** Every wait of the gate: the reason that users see, and its seconds each time in a row. The last one repeats. */
const WAITS = {
  // After a timeout. The request stays open meanwhile, and its end also ends the wait.
  check: ['overdue', [5, 15]],
  heartbeat: ['overdue', [4, 30, 60]],
  request: ['overdue', [60]],
  /** A member has passed it on, perhaps to a leader that is gone. */
  forwarded: ['overdue', doubling(1, 60)],
  /** It keeps one of the server's connections even after we have left. */
  uncancellable: ['overdue', doubling(60, 900)],
  /** A frozen MySQL or SSH server counts each connection that we leave before its greeting. */
  ungreeted: ['ban', doubling(60, THREE_WEEKS)],

  // After a request has ended.
  /** We had to close it, although the server may go on with it. */
  cancelled: ['overdue', [0, 10, 20, 40, 60]],
  /** Likely to end by itself, such as a rate limit. */
  passing: ['refused', [2, 5, 10, 20]],
  /** These two are `passing` for a request that has worked before. */
  absent: ['absent', doubling(30, 300)],
  denied: ['refused', doubling(30, 300)],
  'too-large': ['too-large', doubling(30, 900)],
  /** The server doesn't allow this request with our credentials. Just under 2 s, so that a probe doesn't miss its tick. */
  permission: ['refused', doubling(1.8, 900)],
  login: ['login', doubling(1.8, 900)],
  /** The login couldn't be finished. MySQL bans an address after a hundred of these, however old they are. */
  handshake: ['ban', doubling(1.8, THREE_WEEKS)],
} as const satisfies Record<string, readonly [Hold['reason'], readonly number[]]>;

/** For how long a wait begins again if the server has answered a step of the request meanwhile. */
export const PROGRESSING_MS: Ms = 300_000;

export type Wait = keyof typeof WAITS;

/** @param before how many such waits have gone before it in a row */
export const waitMs = (wait: Wait, before: number): Ms => {
  const [, seconds] = WAITS[wait];
  return 1000 * (seconds[Math.min(before, seconds.length - 1)] ?? 0);
};

export const reasonOf = (wait: Wait): Hold['reason'] => WAITS[wait][0];

/** Whose requests pass the gate. */
export interface Caller {
  /** Clusters behind one address don't hold each other up. */
  readonly cluster: string;
  /** One of its requests was held back. @param end lets the next one through */
  readonly onHold?: (hold: Hold, end: () => void) => void;
  /** The other request that held it back has ended. It can ask first now, or one that always hangs would keep the slot. */
  readonly onFree?: () => void;
}

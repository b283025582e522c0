import type { Ms } from '#lib/model/time.ts';

import type { MonitoredNode } from './monitored-node.ts';

/** Up to so many late nodes are all evaluated in each round. */
const FEW = 200;
const TURN_MS: Ms = 1000;
const MAX_DOWN_MS: Ms = 5000;
/** Neighbors get their turns this far apart, which is the time between two rounds. */
const OFFSET_MS: Ms = 100;

/**
 * Spreads the evaluation of nodes over several rounds when hundreds are late, as after the loss of a zone. Each gets a turn
 * every second, or up to every five seconds once it is down.
 */
export const createTurns = () => {
  let [before, now, late] = [0, 0, 0];
  return {
    /**
     * Begins a round.
     * @param at monotonic
     * @param count how many nodes are late or down
     */
    begin: (at: Ms, count: number): void => {
      [before, now, late] = [now, at, count];
    },
    areTaken: (): boolean => late > FEW,
    /** Whether this round is the turn of a late node. */
    isOf: ({ index, decision }: Pick<MonitoredNode, 'index' | 'decision'>): boolean => {
      const everyMs = Math.min(
        MAX_DOWN_MS,
        TURN_MS * (decision.state === 'down' ? Math.ceil(late / FEW) : 1),
      );
      const turnAt = (at: Ms): number => Math.floor((at + index * OFFSET_MS) / everyMs);
      return turnAt(before) !== turnAt(now);
    },
  };
};

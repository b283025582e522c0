import type { ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

import { z } from 'zod';

/** Faults that a process simulates on itself, so that injecting them doesn't require root. */
export const conditionsBody = z.object({
  /** Drops messages to (`to`) or from (`from`) a peer. */
  cuts: z.array(z.object({ peer: z.string(), to: z.boolean(), from: z.boolean() })),
  /** Delay of outgoing messages and responses. */
  delayMs: z.number(),
  /** Percentage of messages that are lost, in either direction. */
  lossPercent: z.number(),
  clockAheadMs: z.number(),
  /** When the disk begins to fill, and when it is full; null: it keeps its level. */
  diskFill: z.object({ from: z.number(), to: z.number() }).nullable(),
  isDiskStalled: z.boolean(),
  isJournalDamaged: z.boolean(),
});
export type Conditions = z.infer<typeof conditionsBody>;

export const GOOD_CONDITIONS: Conditions = {
  cuts: [],
  delayMs: 0,
  lossPercent: 0,
  clockAheadMs: 0,
  diskFill: null,
  isDiskStalled: false,
  isJournalDamaged: false,
};

/** Decides at random whether a message is lost. */
export const isLost = ({ lossPercent }: Conditions): boolean => Math.random() * 100 < lossPercent;

const RESEND_MS = 200;

/**
 * Holds a request of the monitor while its link is cut. TCP delivers it once the link is back, and the monitor relies on that.
 * @returns false if the monitor has given up meanwhile
 */
export const arrivesFromMonitor = async (
  current: () => Conditions,
  response: ServerResponse,
): Promise<boolean> => {
  while (!response.destroyed && current().cuts.some(({ peer }) => peer === 'monitor')) await sleep(RESEND_MS);
  return !response.destroyed;
};

/** Delays the response, and sets its Date header from the process's skewed clock. */
export const begin = async (
  { delayMs, clockAheadMs }: Conditions,
  response: ServerResponse,
): Promise<void> => {
  if (delayMs > 0) await sleep(delayMs);
  if (clockAheadMs !== 0) response.setHeader('date', new Date(Date.now() + clockAheadMs).toUTCString());
};

import { setTimeout as sleep } from 'node:timers/promises';

import { z } from 'zod';

const START_WITHIN_MS = 10_000;
const ASK_EVERY_MS = 100;
const ANSWER_MS = 1000;
const withLeader = z.object({ leader: z.string() });

/** What a process of the sample answers; null: nothing. */
export const answerOf = (address: string, path: string): Promise<unknown> =>
  fetch(`http://${address}${path}`, { signal: AbortSignal.timeout(ANSWER_MS) })
    .then((response) => response.json())
    .catch(() => null);

/** For each member, whether it names a leader. */
export const nameLeader = (addresses: readonly string[]): Promise<boolean[]> =>
  Promise.all(
    addresses.map(async (address) => withLeader.safeParse(await answerOf(address, '/status')).success),
  );

/** Waits for a while, so that no request fails only because the sample is starting. */
export const untilStarted = async (isReady: () => Promise<boolean>): Promise<void> => {
  const end = performance.now() + START_WITHIN_MS;
  while (!(await isReady()) && performance.now() < end) await sleep(ASK_EVERY_MS);
};

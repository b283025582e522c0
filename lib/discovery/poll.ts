import { messageOf } from '#lib/model/message-of.ts';
import { timerMs } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { runAfter } from '#lib/runtime/clock.ts';

import type { DiscoveredGroup, DiscoveryContext } from './discovery.ts';

/**
 * Reads all groups now and at every interval. After an error, the previous groups stay.
 * @param read reports the parts that it can't read
 */
export const poll = (
  intervalMs: Ms,
  read: (timeout: AbortSignal, report: (error: string) => void) => Promise<readonly DiscoveredGroup[]>,
  { found, failed, signal }: Pick<DiscoveryContext, 'found' | 'failed' | 'signal'>,
): void => {
  const once = async (): Promise<void> => {
    try {
      const errors: string[] = [];
      const groups = await read(
        AbortSignal.any([signal, AbortSignal.timeout(Math.max(timerMs(intervalMs), 10_000))]),
        (error) => errors.push(error),
      );
      if (!signal.aborted) found(groups, errors.sort());
    } catch (cause) {
      if (!signal.aborted) failed(messageOf(cause));
    }
    runAfter(intervalMs, () => void once(), signal);
  };
  void once();
};

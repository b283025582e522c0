import type { Ms } from '#lib/model/time.ts';

/** The pause of one loop, which others can end early. */
export const createWakeable = (pause: (ms: Ms, signal: AbortSignal) => Promise<void>) => {
  let end: (() => void) | undefined;
  return {
    pause: (ms: Ms, signal: AbortSignal): Promise<void> =>
      new Promise((resolve, reject) => {
        end = resolve;
        pause(ms, signal).then(resolve, reject);
      }),
    /** Does nothing while the loop works. */
    wake: (): void => end?.(),
  };
};

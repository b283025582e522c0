import type { Ms } from '#lib/model/time.ts';
import type { Leftovers } from '#lib/replicas/service/term.ts';
import type { HostedThread } from '#lib/runtime/host.ts';

const STOP_MS: Ms = 700;

/**
 * Restarts the threads that have read the state, for a replica's next term.
 * @param between runs before any of them starts again
 */
export const restartForTerm = async (
  threads: ReadonlyMap<string, HostedThread>,
  leftovers: () => Promise<Leftovers>,
  between: (left: Leftovers | null) => void,
): Promise<void> => {
  const resumed = Promise.withResolvers<void>();
  const end = (...names: string[]) =>
    Promise.all(names.map(async (name) => threads.get(name)?.suspend(resumed.promise)));
  try {
    await end('watch');
    const left = await leftovers().catch(() => null);
    // In good order, so that its last samples are written.
    await new Promise<void>((stopped) => {
      const wait = (): Promise<void> => {
        stopped();
        return resumed.promise;
      };
      threads
        .get('data')
        ?.whileStopped(STOP_MS, wait)
        .catch(() => stopped());
    });
    between(left);
    await end('watch', 'data', 'history', 'store'); // one that had crashed may have started meanwhile
  } finally {
    resumed.resolve();
  }
};

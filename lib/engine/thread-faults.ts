import type { Ms } from '#lib/model/time.ts';
import type { HostedThread } from '#lib/runtime/host.ts';

type Threads = ReadonlyMap<string, Pick<HostedThread, 'stalledMs' | 'deaths'>>;

const STALLED_MS: Ms = 3000;
/** Longer than two restarts take with the longest backoff. */
const CRASHING = { deaths: 3, ms: 60_000 };

/** Why the threads can't detect a failure or send its alert; null: they can. @param now by `performance.now()` */
export const threadFault = (threads: Threads, now: Ms): string | null => {
  for (const name of ['watch', 'data', 'store']) {
    const thread = threads.get(name);
    if (thread === undefined) continue;
    // Alerts go out while `store` waits for a disk or a database.
    if (name !== 'store' && thread.stalledMs() >= STALLED_MS) return `its thread ${name} hangs`;
    if (thread.deaths().filter(({ at }) => now - at < CRASHING.ms).length >= CRASHING.deaths)
      return `its thread ${name} keeps crashing`;
  }
  return null;
};

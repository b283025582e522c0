import { once } from 'node:events';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Worker } from 'node:worker_threads';

import type { Episode } from './calendar.ts';
import type { Received } from './receivers.ts';

export interface Job {
  /** The folder of the Quorate whose modules run. Absent: this one. */
  readonly checkout?: string | undefined;
  readonly seed: number;
  readonly part:
    | { readonly episodes: readonly Episode[]; readonly file: object }
    | { readonly nights: number; readonly historyDays: number };
}

/** Plays a part in its own thread, whose clock and timers it replaces. */
export const run = async (job: Job): Promise<Received> => {
  await using folder = await mkdtempDisposable(path.join(tmpdir(), 'quorate-on-call-'));
  await using thread = new Worker(new URL('play-thread.ts', import.meta.url), {
    workerData: { ...job, folder: folder.path },
  });
  const [received] = await once(thread, 'message');
  return received;
};

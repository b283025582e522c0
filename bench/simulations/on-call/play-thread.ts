import { registerHooks } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { parentPort, workerData } from 'node:worker_threads';

import type { Job } from './run.ts';

/** Plays one part of the month. Everything in `lib` comes from the job's checkout, so it is imported only after the hook. */
const { checkout, folder, seed, part } = workerData as Job & { readonly folder: string };
if (checkout !== undefined) {
  const parentURL = pathToFileURL(path.resolve(checkout, 'package.json')).href;
  registerHooks({
    resolve: (specifier, context, next) =>
      next(specifier, specifier.startsWith('#lib/') ? { ...context, parentURL } : context),
  });
}
const { playBackups, playEpisodes } = await import('./play.ts');
parentPort?.postMessage(
  await ('episodes' in part
    ? playEpisodes(folder, part.file, part.episodes, seed)
    : playBackups(folder, part.nights, part.historyDays, seed)),
);

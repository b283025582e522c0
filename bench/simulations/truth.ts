import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { Worker } from 'node:worker_threads';

import { failuresOf, reportOf } from './world/report.ts';
import { play } from './world/run.ts';
import type { Outcome } from './world/run.ts';

/**
 * Compares everything the monitor reports with the truth, in simulated worlds under random faults. Ctrl-C prints a
 * report on the worlds simulated so far, and `--first SEED` continues from there. `--observed` adds an observer. `--calm` lets
 * clusters come to rest between faults, and checks that no evaluation that is skipped would have changed a verdict.
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string' },
    first: { type: 'string' },
    threads: { type: 'string' },
    observed: { type: 'boolean', default: false },
    calm: { type: 'boolean', default: false },
  },
});
const options = { isObserved: values.observed, isCalm: values.calm };
const first = Number(values.first ?? 1);
const last = Number(positionals[0] ?? 10_000);

const playAll = async (): Promise<Outcome[]> => {
  const outcomes: Outcome[] = [];
  const next = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  next[0] = first;
  process.once('SIGINT', () => Atomics.store(next, 0, last + 1));
  const take = (outcome: Outcome): void => {
    outcomes.push(outcome);
    for (const line of failuresOf(outcome).slice(0, 1)) console.error(line);
    if (outcomes.length % 500 === 0) console.error(`${outcomes.length} of ${last - first + 1}`);
  };
  const playSome = (): Promise<void> =>
    new Promise((resolve, reject) => {
      const workerData = { next, last, ...options };
      const thread = new Worker(new URL('world/play-thread.ts', import.meta.url), { workerData });
      thread
        .on('message', take)
        .on('error', reject)
        .on('exit', () => resolve());
    });
  await Promise.all(Array.from({ length: Number(values.threads ?? availableParallelism()) }, playSome));
  return outcomes.sort((a, b) => a.seed - b.seed);
};

if (values.seed === undefined) {
  const outcomes = await playAll();
  console.log(reportOf(outcomes));
  process.exitCode = outcomes.every((outcome) => failuresOf(outcome).length === 0) ? 0 : 1;
} else {
  const outcome = await play(Number(values.seed), { ...options, write: (line) => console.log(line) });
  process.exitCode = failuresOf(outcome).length === 0 ? 0 : 1;
}

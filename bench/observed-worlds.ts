import { reportOf } from './world/report.ts';
import { play } from './world/run.ts';

/** Simulates the seeds from 1 to the argument with an observer, and without. */
const seeds = Array.from({ length: Number(process.argv[2] ?? 200) }, (_, i) => i + 1);
for (const isObserved of [true, false]) {
  console.log(isObserved ? 'With an observer' : '\nWithout');
  console.log(reportOf(await Array.fromAsync(seeds, (seed) => play(seed, { isObserved }))));
}

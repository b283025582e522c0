import { parseArgs } from 'node:util';

import { playRequests } from './world/requests/run.ts';

/**
 * Checks the four properties of the gate in simulated worlds: no harm, no false page, no false calm, and recovery. The argument
 * is the last seed, and `--first` the first. `--seed N` prints what happens in one world.
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seed: { type: 'string' }, first: { type: 'string' } },
});
const first = Number(values.seed ?? values.first ?? 1);
const last = Number(values.seed ?? positionals[0] ?? 10_000);

let violations = 0;
for (let seed = first; seed <= last; seed += 1) {
  const violation = await playRequests(seed, values.seed === undefined ? undefined : console.log);
  if (violation !== null) console.log(violation);
  if (violation !== null) violations += 1;
  if (seed % 500 === 0) console.error(`${seed} of ${last}`);
}
console.log(`${last - first + 1} worlds, ${violations} with a violation`);
process.exitCode = violations === 0 ? 0 : 1;

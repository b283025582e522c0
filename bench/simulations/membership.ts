import { parseArgs } from 'node:util';

import { operate } from './world/operations/run.ts';

/** Compares what the monitor reports with the truth while simulated clusters are resized, split and restored. */
const { values, positionals } = parseArgs({ allowPositionals: true, options: { seed: { type: 'string' } } });
const seeds =
  values.seed === undefined
    ? Array.from({ length: Number(positionals[0] ?? 500) }, (_, i) => i + 1)
    : [Number(values.seed)];

let failed = 0;
for (const seed of seeds) {
  const failures = await operate(seed, undefined, values.seed === undefined ? undefined : console.log);
  for (const line of failures) console.log(line);
  if (failures.length > 0) failed += 1;
}
console.log(`${seeds.length} worlds, ${failed} with a false claim`);
process.exitCode = failed === 0 ? 0 : 1;

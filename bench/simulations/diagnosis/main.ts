import { keyOf } from '#lib/diagnosis/inference/cause.ts';
import { infer } from '#lib/diagnosis/inference/infer.ts';
import { Evidence } from '#lib/diagnosis/testdata/evidence.ts';

import { FAULTS } from './faults.ts';
import { runCase, runQuiet } from './run.ts';
import type { Outcome } from './run.ts';

/**
 * Measures the diagnosis on unseen simulated faults: clusters of processes, hosts and directed links with their own
 * consensus, monitored by simulated probes. The weights were tuned on other seeds, all below 100,000,000.
 */
const CASES = Number(process.argv[2] ?? 6000);
const QUIET_DAYS = Number(process.argv[3] ?? 30);
const FIRST_SEED = 2_000_000_011;
const DAY_SECONDS = 86_400;
/** Just below what it reaches, so that a regression fails. */
const RIGHT_CLASS_GOAL = 0.93;
const EXACT_GOAL = 0.88;
const NODES = 50;
const DIAGNOSIS_GOAL_MS = 50;

const percent = (part: number, of: number): string => `${((100 * part) / Math.max(1, of)).toFixed(1)} %`;
const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;
const countOf = (outcomes: readonly Outcome[], is: (outcome: Outcome) => boolean): number =>
  outcomes.filter(is).length;

const kinds = Object.keys(FAULTS);
const each = Math.ceil(CASES / kinds.length);
const outcomes = kinds.flatMap((fault, k) =>
  Array.from({ length: each }, (_, i) => runCase(fault, FIRST_SEED + k * each + i)),
);
console.log(`${outcomes.length} cases, ${each} of each kind; seeds from ${FIRST_SEED}\n`);
console.log(`${'fault'.padEnd(28)}exact    class    extra    seconds until right (median)`);
for (const [fault, group] of Map.groupBy(outcomes, (outcome) => outcome.fault)) {
  const shares = [
    countOf(group, (outcome) => outcome.isExact),
    countOf(group, (outcome) => outcome.isRightClass),
    countOf(group, (outcome) => outcome.extra > 0),
  ].map((count) => percent(count, group.length).padEnd(9));
  const seconds = median(group.flatMap(({ secondsToRight }) => secondsToRight ?? []));
  console.log(`${fault.padEnd(28)}${shares.join('')}${Number.isNaN(seconds) ? '–' : seconds}`);
}
const exact = countOf(outcomes, (outcome) => outcome.isExact);
const right = countOf(outcomes, (outcome) => outcome.isRightClass);
const sure = outcomes.flatMap(({ confidence, isExact }) =>
  confidence === null ? [] : [{ confidence, isExact }],
);
const brier =
  sure.reduce((sum, { confidence, isExact }) => sum + (confidence - Number(isExact)) ** 2, 0) / sure.length;
console.log(
  `\nall: exact ${percent(exact, outcomes.length)}, right class first ${percent(right, outcomes.length)}, with a cause too many ${percent(
    countOf(outcomes, (outcome) => outcome.extra > 0),
    outcomes.length,
  )}; Brier score of the stated confidence ${brier.toFixed(3)}`,
);
for (const [name, group] of Map.groupBy(outcomes, ({ hasExporter }) => (hasExporter ? 'with' : 'without'))) {
  const [exactly, byClass] = (['isExact', 'isRightClass'] as const).map((key) =>
    percent(
      countOf(group, (outcome) => outcome[key]),
      group.length,
    ),
  );
  console.log(`${name} exporters, ${group.length} cases: exact ${exactly}, right class first ${byClass}`);
}
console.log(
  'class: nodes that no monitor reaches look the same whether they are gone or cut off; so do frozen ones where nothing shows if their host answers',
);
const wrong = outcomes.filter(({ isRightClass }) => !isRightClass);
for (const { fault, seed, truth, said } of [...Map.groupBy(wrong, (one) => one.fault).values()].flatMap(
  (group) => group.slice(0, 2),
))
  console.log(
    `  ${fault}, seed ${seed}: ${truth === null ? 'no name' : truth.map(keyOf).join(' + ') || 'nothing'}; said: ${said.map(keyOf).join(' + ') || 'nothing'}`,
  );

let incidents = 0;
for (let day = 0; day < QUIET_DAYS; day++) {
  const found = runQuiet(FIRST_SEED + outcomes.length + day, DAY_SECONDS);
  incidents += found.length;
  for (const { at, cause } of found) console.log(`  quiet day ${day + 1}, second ${at}: ${keyOf(cause)}`);
}
console.log(
  `\n${QUIET_DAYS} days of clusters in which nothing breaks, with lost probes, pauses and late answers: ${incidents} incidents`,
);

const nodes = Array.from({ length: NODES }, (_, i) => ({
  id: `n${i}`,
  host: `h${i}`,
  rack: null,
  zone: `z${i % 3}`,
}));
const scope = {
  cluster: 'C',
  nodes,
  monitors: [{ id: 'M' }],
  settled: [],
};
const ids = nodes.map(({ id }) => id);
const inZone = nodes.filter(({ zone }) => zone === 'z1').map(({ id }) => id);
const large: Readonly<Record<string, Evidence>> = {
  'nothing wrong': new Evidence(scope),
  'one node silent': new Evidence(scope).mute('n3').silence(['n3']).say('peer', 'down', ['n3']),
  'a zone silent': new Evidence(scope)
    .mute(...inZone)
    .silence(inZone)
    .say('peer', 'down', inZone),
  'a partition in halves': new Evidence(scope).cut(ids.slice(0, 25), ids.slice(25)),
  'ten nodes slow': new Evidence(scope)
    .say('http', 'slow', ids.slice(0, 10))
    .say('latency', 'outlier', ids.slice(0, 10)),
};
console.log(`\nprocessor time of one diagnosis of ${NODES} nodes, median of 30`);
let slowest = 0;
for (const [name, { atoms }] of Object.entries(large)) {
  const spent = Array.from({ length: 30 }, () => {
    const from = process.threadCpuUsage();
    infer(scope, atoms);
    return process.threadCpuUsage(from).user / 1000;
  });
  slowest = Math.max(slowest, median(spent));
  console.log(`  ${name.padEnd(24)}${median(spent).toFixed(1)} ms`);
}
const isGood =
  right >= RIGHT_CLASS_GOAL * outcomes.length &&
  exact >= EXACT_GOAL * outcomes.length &&
  incidents === 0 &&
  slowest <= DIAGNOSIS_GOAL_MS;
process.exitCode = isGood ? 0 : 1;

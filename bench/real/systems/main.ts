import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { parseArgs } from 'node:util';

import { missingFor, startCluster, versionOf } from '#bench/harness/cluster/cluster.ts';
import { startQuorate } from '#bench/harness/cluster/quorate.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { RealSystem } from '#bench/harness/cluster/system.ts';
import { enterNamespace } from '#bench/harness/namespace.ts';
import { systemOf } from '#lib/systems/registry.ts';

import { OPERATIONS_HEAD, proveOperations } from './operations-proof.ts';
import { OPERATIONS } from './operations.ts';
import { prove } from './proof.ts';
import type { Outcome } from './proof.ts';
import type { Cases, HeldOutCases } from './reported/case.ts';
import { HELD_OUT_HEAD, proveHeldOut } from './reported/held-out-proof.ts';
import { proveReported, REPORTED_HEAD } from './reported/proof.ts';

/**
 * Starts real systems, injects faults, and compares what Quorate shows every 200 ms with what their members say. Prints
 * a Markdown table. By default all systems in `bench/real/systems/plain`; `node bench/real/systems/main.ts zookeeper --faults 5` runs one
 * of them briefly, with Quorate from source.
 *
 * Then it changes the members of the clusters in `bench/real/conformance/systems`, where the writes of their own clients are the
 * judge. `--only faults` and `--only operations` run one part, and `--operation grow` one change.
 * `--only reported` stages the faults from public reports in `bench/real/systems/reported`, and `--case NAME` one of them.
 * `--only held-out` does so for those that test the search for causes: see `HeldOutOptions` for `--blind` and `--keep`.
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    only: { type: 'string' },
    operation: { type: 'string', multiple: true },
    case: { type: 'string', multiple: true },
    blind: { type: 'boolean', default: false },
    keep: { type: 'string' },
    faults: { type: 'string' },
    built: { type: 'boolean', default: false },
  },
});
const FAULTS = 27;

enterNamespace(true);

/** The modules of the chosen systems in a folder. */
const load = async <Module>(name: string, part: string): Promise<Module[]> => {
  const folder = path.join(import.meta.dirname, name);
  const files = (values.only ?? part) === part ? (await readdir(folder)).toSorted() : [];
  const chosen = files.filter(
    (file) => positionals.length === 0 || positionals.includes(path.basename(file, '.ts')),
  );
  return Promise.all(chosen.map((file) => import(path.join(folder, file)) as Promise<Module>)); // all export the same
};
const systems = await load<{ system: RealSystem }>('plain', 'faults');
const operated = await load<{ secured: Secured }>('../conformance/systems', 'operations');

const quantile = (delays: readonly number[], q: number): string =>
  delays.length === 0 ? '–' : `${delays.toSorted((a, b) => a - b)[Math.ceil(delays.length * q) - 1]} ms`;
const isRight = ({ healthy, wrong, falseAlarms, rejoined, faults }: Outcome): boolean =>
  healthy === null && wrong.length + falseAlarms.length === 0 && rejoined === sum(Object.values(faults));
const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

const HEAD = [
  'system',
  'version',
  'healthy view',
  'faults',
  'snapshots',
  'of them wrong',
  'naming no leader although one led',
  'next leader → shown, p50 / p99',
  'false critical alerts',
  'healthy again',
];
const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
const rows: string[] = [row(HEAD), row(HEAD.map(() => '---'))];
const notes: string[] = [];
let areRight = true;

for (const { system } of systems) {
  const name = systemOf(system.id)?.name ?? system.id;
  const missing = missingFor(system);
  if (missing.length > 0) {
    notes.push(`${name} was skipped: it needs ${missing.join(', ')}.`);
    continue;
  }
  const say = (line: string): void =>
    console.error(`${new Date().toISOString().slice(11, 19)} ${name} ${line}`);
  const cluster = await startCluster(system);
  try {
    const product = await startQuorate([cluster], values.built);
    try {
      const outcome = await prove(cluster, product, Number(values.faults ?? system.faults ?? FAULTS), say);
      const { faults, healthy, snapshots, blind, wrong, delays, falseAlarms, rejoined } = outcome;
      areRight &&= isRight(outcome);
      rows.push(
        row([
          name,
          versionOf(system),
          healthy === null ? 'right' : `WRONG: ${healthy}`,
          Object.entries(faults)
            .map(([fault, count]) => `${count} ${fault}`)
            .join(', '),
          String(snapshots),
          String(wrong.length),
          String(blind),
          `${quantile(delays, 0.5)} / ${quantile(delays, 0.99)}`,
          String(falseAlarms.length),
          `${rejoined} of ${sum(Object.values(faults))}`,
        ]),
      );
      for (const alarm of falseAlarms) say(`FALSE ALARM ${alarm}`);
      notes.push(...outcome.skipped.map((what) => `${name}: no ${what}.`));
    } finally {
      await product.stop();
    }
  } finally {
    await cluster.stop();
  }
}
if (systems.length > 0) console.log([...rows, '', ...notes].join('\n').trim());

if (operated.length > 0) console.log(`\n${row(OPERATIONS_HEAD)}\n${row(OPERATIONS_HEAD.map(() => '---'))}`);
const operations = OPERATIONS.filter(({ name }) => values.operation?.includes(name) ?? true);
for (const { secured } of operated)
  areRight =
    (await proveOperations(secured, operations, values.built, (cells) => console.log(row(cells)))) &&
    areRight;

const reported = (await load<Cases>('reported/cases', 'reported')).flatMap(({ secured, cases }) =>
  cases.map((fault) => ({ secured, fault })),
);
const heldOut = (await load<HeldOutCases>('reported/held-out', 'held-out')).flatMap(({ secured, cases }) =>
  cases.map((fault) => ({ secured, fault })),
);
const caseNames = [...reported, ...heldOut].map(({ fault }) => fault.name);
if (values.case?.some((name) => !caseNames.includes(name)))
  throw new Error(`--case takes ${caseNames.join(', ')}`);
if (reported.length > 0) console.log(`\n${row(REPORTED_HEAD)}\n${row(REPORTED_HEAD.map(() => '---'))}`);
for (const { secured, fault } of reported) {
  if (values.case?.includes(fault.name) === false) continue;
  const result = await proveReported(secured, fault, values.built);
  console.log(row(result.cells));
  areRight &&= result.isRight;
}
if (heldOut.length > 0) console.log(`\n${row(HELD_OUT_HEAD)}\n${row(HELD_OUT_HEAD.map(() => '---'))}`);
for (const { secured, fault } of heldOut) {
  if (values.case?.includes(fault.name) === false) continue;
  const result = await proveHeldOut(secured, fault, { isBlind: values.blind, folder: values.keep });
  console.log(row(result.cells));
  areRight &&= result.isStaged;
}
process.exit(areRight ? 0 : 1); // some clients keep trying to connect

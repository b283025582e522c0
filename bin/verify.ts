// Runs the checks and the quick tiers of tests, or with `--rest` the other tiers. A file's name says its tier.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, mkdirSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';

import { inCi } from './verify/allowed-skips.ts';
import { provideBrowser } from './verify/browser.ts';
import { readResults, record, RESULTS } from './verify/results.ts';

const CACHE = path.resolve('node_modules/.cache');
const CORES = availableParallelism();
/** Ends a process that hangs outside of a test. */
const STEP_MS = 4_200_000;
const NODE_TEST = [
  'node',
  '--test',
  '--conditions=react-server',
  '--test-timeout=300000',
  '--import=./bin/verify/exit-after-tests.ts',
  ...['spec', './bin/verify/node-reporter.ts'].flatMap((name) => [
    `--test-reporter=${name}`,
    '--test-reporter-destination=stdout',
  ]),
];

/** Runs a command, and records its exit code as a result. @returns whether it succeeded */
const step = async (name: string, [program = '', ...args]: readonly string[]): Promise<boolean> => {
  const from = performance.now();
  const [code] = await once(spawn(program, args, { stdio: 'inherit', timeout: STEP_MS }), 'exit');
  console.log(`— ${name}: ${Math.round((performance.now() - from) / 1000)} s`);
  record(code === 0 ? 'passed' : 'failed', name);
  return code === 0;
};

const script = (name: string, ...args: string[]): Promise<boolean> =>
  step(name, ['npm', 'run', '--silent', name, '--', ...args]);

const testFiles = (name: string): string[] => globSync(`{bench,demo,lib,lint}/**/${name}.test.ts`).sort();

/** Starting a process takes longer than most of these tests, so each core gets one for its share. */
const unitTests = (): Promise<boolean[]> => {
  const shares = Map.groupBy(testFiles('!(*.engine|*.real)'), (_file, i) => i % CORES);
  return Promise.all(
    shares.values().map((files) => step('unit tests', [...NODE_TEST, '--test-isolation=none', ...files])),
  );
};

/** They often wait for other programs, so more of them run than there are cores. */
const isolatedTests = (tier: 'engine' | 'real'): Promise<boolean> =>
  step(`${tier} tests`, [...NODE_TEST, `--test-concurrency=${CORES + 1}`, ...testFiles(`*.${tier}`)]);

const browserTests = async (projects: readonly string[]): Promise<void> => {
  const reporter = '--reporter=list,./bin/verify/playwright-reporter.ts';
  if (provideBrowser())
    await step('browser tests', ['playwright', 'test', reporter, '--project', ...projects]);
  else record('skipped', 'browser tests (Chromium couldn’t be installed)');
};

const staticChecks = async (): Promise<void> => {
  await script('types');
  await Promise.all([script('format', '--check'), script('lint'), script('dead')]);
};

mkdirSync(CACHE, { recursive: true });
const results = path.join(CACHE, `results-${process.pid}.jsonl`);
// The tests start hundreds of processes that all load the same modules.
Object.assign(process.env, {
  [RESULTS]: results,
  NODE_COMPILE_CACHE: path.join(CACHE, 'compile'),
  NEXT_TELEMETRY_DISABLED: '1',
});

const isRest = process.argv.includes('--rest');
if (!isRest) await staticChecks();
const [isBuilt] = await Promise.all([script('build', '--if-changed'), isRest || unitTests()]);
await isolatedTests(isRest ? 'real' : 'engine');
if (isBuilt) await browserTests(isRest ? ['rest', 'waiting'] : ['stories']);

const all = process.env.CI === undefined ? readResults() : readResults().map(inCi);
const { passed = [], failed = [], skipped = [] } = Object.groupBy(all, ({ outcome }) => outcome);
rmSync(results);
if (!isRest)
  console.log('Not run: tests with real systems, and the other browser tests (npm run verify:rest)');
for (const { name } of skipped) console.log(`Skipped: ${name}`);
for (const { name } of failed) console.log(`Failed: ${name}`);
console.log(`\n${passed.length} passed, ${failed.length} failed`);
process.exitCode = failed.length === 0 ? 0 : 1;

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync } from 'node:fs';
import { availableParallelism } from 'node:os';

import { provideBrowser } from './browser.ts';
import { record } from './results.ts';
import type { Stage } from './run-stages.ts';

const CORES = availableParallelism();
/** A command that hangs is stopped in time for the report. */
const LIMIT_MINUTES = { usual: 25, slow: 90 };
/** Each failed wait in a browser takes a minute or more. */
const MAX_BROWSER_FAILURES = 3;
const NODE_TEST = [
  'node',
  '--test',
  '--conditions=react-server',
  '--test-timeout=300000',
  '--import=./bin/verify/seed.ts',
  '--import=./bin/verify/exit-after-tests.ts',
  ...['spec', './bin/verify/node-reporter.ts'].flatMap((name) => [
    `--test-reporter=${name}`,
    '--test-reporter-destination=stdout',
  ]),
];
/** These tests often wait for other programs, so more of them run than there are cores. */
const ISOLATED_TEST = [...NODE_TEST, `--test-concurrency=${CORES + 1}`];

/** For tests that wait in real time. Others may move a fake clock with each check, so they keep short pauses. */
const LONGER_PAUSES = { QUORATE_LONGEST_PAUSE_MS: '250' };

const BUNDLED_THREADS = { QUORATE_BUNDLED_THREADS: '1' };

export const TEST_FILES: readonly string[] = globSync([
  '{bench,bin,demo,lib,lint}/**/*.test.ts',
  'e2e/*.spec.ts',
]).sort();

type Kind = 'unit' | 'engine' | 'long' | 'real' | 'kubernetes' | 'browser';

const kindOf = (file: string): Kind => {
  if (file.endsWith('.spec.ts')) return 'browser';
  return (
    (['engine', 'long', 'real', 'kubernetes'] as const).find((kind) => file.endsWith(`.${kind}.test.ts`)) ??
    'unit'
  );
};

/** Runs a command, and records its exit code as a result. */
const step = async (
  name: string,
  [program = '', ...args]: readonly string[],
  { isSlow = false, env = {} }: { isSlow?: boolean; env?: Readonly<Record<string, string>> } = {},
): Promise<void> => {
  const minutes = isSlow ? LIMIT_MINUTES.slow : LIMIT_MINUTES.usual;
  const child = spawn(program, args, {
    stdio: 'inherit',
    env: { ...process.env, ...env },
    timeout: minutes * 60_000,
    killSignal: 'SIGINT', // lets Playwright report the test that was running
  });
  const [code, signal] = await once(child, 'exit');
  if (child.killed) record('failed', `${name} (stopped after ${minutes} minutes)`);
  else if (code === 0) record('passed', name);
  else record('failed', `${name} (${signal ?? `exit code ${code}`})`);
};

const script = (name: string, ...args: string[]): Promise<void> =>
  step(name, ['npm', 'run', '--silent', name, '--', ...args]);

const staticChecks: Stage = {
  name: 'static checks',
  run: async () => {
    await script('types');
    await Promise.all([script('format', '--check'), script('lint'), script('dead')]);
  },
};

const build: Stage = { name: 'build', run: () => script('build', '--if-changed') };

/** The stages that test some files. A list is empty if none of the files is of its kind. */
const testStages = (files: readonly string[]): Record<'unit' | 'quick' | 'ci' | 'rest', readonly Stage[]> => {
  const byKind = Object.groupBy(files, kindOf);
  const stage = (
    name: string,
    kind: Kind,
    run: (name: string, own: string[]) => Promise<unknown>,
  ): Stage[] => {
    const own = byKind[kind];
    return own === undefined ? [] : [{ name, run: () => run(name, own) }];
  };
  /** @param project of `playwright.config.ts` */
  const inBrowser = (project: string, isSlow = false): Stage[] =>
    stage(`browser tests (${project})`, 'browser', async (name, own) => {
      if (!provideBrowser()) return record('skipped', `${name}: Chromium couldn’t be installed`);
      const options = [
        '--reporter=list,./bin/verify/playwright-reporter.ts',
        `--output=test-results/${project}`, // each run empties its folder
        ...(isSlow ? [] : [`--max-failures=${MAX_BROWSER_FAILURES}`]),
        `--project=${project}`,
        ...(files === TEST_FILES ? [] : ['--pass-with-no-tests', ...own]),
      ];
      return step(name, ['playwright', 'test', ...options], { isSlow, env: LONGER_PAUSES });
    });
  return {
    // Starting a process takes longer than most of these tests, so each core gets one for its share.
    unit: stage('unit tests', 'unit', (name, own) =>
      Promise.all(
        Map.groupBy(own, (_file, i) => i % CORES)
          .values()
          .map((share) => step(name, [...NODE_TEST, '--test-isolation=none', ...share])),
      ),
    ),
    quick: inBrowser('quick'),
    ci: [
      ...stage('engine tests', 'engine', (name, own) =>
        step(name, [...ISOLATED_TEST, ...own], { env: BUNDLED_THREADS }),
      ),
      ...inBrowser('ci'),
    ],
    // These take an hour, so one run should show all their failures.
    rest: [
      ...stage('long tests', 'long', (name, own) =>
        step(name, [...ISOLATED_TEST, ...own], { env: BUNDLED_THREADS }),
      ),
      ...stage('real tests', 'real', (name, own) =>
        step(name, [...ISOLATED_TEST, ...own], { isSlow: true, env: LONGER_PAUSES }),
      ),
      // A cluster takes both cores, and so does the build of its images.
      ...stage('tests on Kubernetes', 'kubernetes', (name, own) =>
        step(name, [...NODE_TEST, '--test-concurrency=1', ...own], { isSlow: true, env: LONGER_PAUSES }),
      ),
      ...['rest', 'waiting', 'builds'].flatMap((project) => inBrowser(project, true)),
    ].map((each) => ({ ...each, continuesOnFailure: true })),
  };
};

const together = (stages: readonly Stage[]): Stage => ({
  name: stages.map(({ name }) => name).join(' and '),
  run: () => Promise.all(stages.map((each) => each.run())),
});

const all = testStages(TEST_FILES);

/** Each test is in exactly one tier. */
export const TIERS: Readonly<Record<string, readonly Stage[]>> = {
  quick: [staticChecks, together([build, ...all.unit]), ...all.quick],
  ci: [build, ...all.ci],
  rest: [build, ...all.rest],
};

/** The stages that run some of `TEST_FILES` as their tiers would. */
export const stagesFor = (files: readonly string[]): readonly Stage[] => {
  const { unit, quick, ci, rest } = testStages(files);
  const afterBuild = [...quick, ...ci, ...rest];
  return afterBuild.length === 0 ? unit : [...unit, build, ...afterBuild];
};

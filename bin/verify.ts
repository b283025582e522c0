import { spawn } from 'node:child_process';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { availableParallelism, constants, setPriority } from 'node:os';
import path from 'node:path';

const root = path.join(import.meta.dirname, '..');
/** The tests start hundreds of sample cluster processes that all load the same modules. */
const COMPILE_CACHE = path.join(root, 'node_modules/.cache/compile');
/** Prefers the headless shell, which needs half the CPU time. */
const BROWSERS = [
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
];

interface Result {
  readonly code: number;
  readonly output: string;
}

interface RunOptions {
  readonly env?: NodeJS.ProcessEnv;
  readonly timeoutMs?: number;
  readonly print?: (text: string) => void;
  /** Gets only the CPU time that other processes leave. */
  readonly isBackground?: boolean;
}

/** How long output may still come after its process has ended. */
const LEFT_OPEN_MS = 2_000;

const run = (
  command: string,
  args: readonly string[],
  {
    env = process.env,
    timeoutMs,
    print = (text) => void process.stdout.write(text),
    isBackground = false,
  }: RunOptions = {},
): Promise<Result> =>
  new Promise((resolve) => {
    const child = spawn(command, [...args], {
      cwd: root,
      timeout: timeoutMs,
      stdio: ['ignore', 'pipe', 'inherit'],
      env: { ...env, NEXT_TELEMETRY_DISABLED: '1', FORCE_COLOR: '0', NODE_COMPILE_CACHE: COMPILE_CACHE },
    });
    if (isBackground && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW);
    let output = '';
    child.stdout.on('data', (chunk: Buffer) => {
      output += chunk.toString();
      print(chunk.toString());
    });
    child.once('error', (error) => resolve({ code: 1, output: String(error) }));
    child.once('exit', (code) => {
      const end = (): void => resolve({ code: code ?? 1, output });
      child.once('close', end); // its last output may still be on its way
      setTimeout(end, LEFT_OPEN_MS); // a process that it left behind may keep the output open
    });
  });

/** Real systems that tests run against. If one is missing and can't be installed, its tests are skipped. */
const PACKAGES: Readonly<Record<string, string>> = {
  '/usr/bin/etcd': 'etcd-server',
  '/usr/bin/java': 'default-jre-headless',
  '/usr/share/java/zookeeper.jar': 'libzookeeper-java',
  '/usr/bin/redis-server': 'redis-server',
  '/usr/bin/promtool': 'prometheus',
  '/usr/bin/prometheus-alertmanager': 'prometheus-alertmanager',
  '/usr/bin/firefox-esr': 'firefox-esr',
  '/usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc': 'fonts-noto-cjk',
};

/** Installs missing Debian packages for the tests, if we are root. */
const installPackages = async (): Promise<void> => {
  const missing = Object.entries(PACKAGES).flatMap(([file, name]) => (existsSync(file) ? [] : name));
  if (missing.length === 0 || process.getuid?.() !== 0 || !existsSync('/usr/bin/apt-get')) return;
  console.log(`Installing ${missing.join(', ')} …`);
  // RUNLEVEL=1 keeps packages from starting their services.
  const quiet = { ...process.env, RUNLEVEL: '1', DEBIAN_FRONTEND: 'noninteractive' };
  await run('apt-get', ['update', '-qq'], { env: quiet });
  await run('apt-get', ['install', '-y', '-qq', '--no-install-recommends', ...missing], { env: quiet });
};

/** Finds an installed browser, or installs Chromium. Null means that Playwright uses its own. */
const findBrowser = async (): Promise<string | null> => {
  const named = process.env.PLAYWRIGHT_CHROMIUM_PATH;
  if (named !== undefined && existsSync(named)) return named;
  const there = BROWSERS.find((file) => existsSync(file));
  if (there !== undefined) return there;
  if (process.getuid?.() === 0 && existsSync('/usr/bin/apt-get')) {
    console.log('Installing Chromium …');
    await run('apt-get', ['update', '-qq']);
    const install = ['install', '-y', '-qq', '--no-install-recommends'];
    await run('apt-get', [...install, 'chromium', 'fonts-noto-cjk']);
    await run('apt-get', [...install, 'chromium-headless-shell']); // not available in every release
    return BROWSERS.find((file) => existsSync(file)) ?? null;
  }
  await run(process.execPath, ['node_modules/@playwright/test/cli.js', 'install', 'chromium']);
  return null;
};

const bin = (name: string): string => path.join(root, 'node_modules', name);
const node = process.execPath;
const count = (output: string, pattern: RegExp): number =>
  [...output.matchAll(pattern)].reduce((sum, match) => sum + Number(match[1]), 0);

/** Enough for a few failed tests with their stacks. */
const MAX_DETAILS = 6_000;

let passed = 0;
let failed = 0;
/** Checks that failed, repeated at the end, where everyone looks first. */
const failures: string[] = [];
const check = async (name: string, args: readonly string[], options: RunOptions = {}): Promise<boolean> => {
  const { code, output } = await run(node, args, { ...options, print: () => undefined });
  console.log(`\n— ${name}\n${output.trimEnd()}`); // at once, because others may run at the same time
  if (code === 0) passed += 1;
  else {
    failed += 1;
    failures.push(`${name} (see above)`);
  }
  return code === 0;
};

/** Takes minutes of waiting for downloads, so the checks that need nothing of it run at the same time. */
const installed = installPackages().then(findBrowser);

await check('route types', [bin('next/dist/bin/next'), 'typegen']);
await check('types', [bin('@typescript/native/bin/tsc'), '--noEmit']);
await check('format', [bin('oxfmt/bin/oxfmt'), '--check', '.']);
await check('lint', [bin('oxlint/bin/oxlint')]);
await check('dead code', [bin('knip/bin/knip.js')]);

const browser = await installed;
if (browser !== null) process.env.PLAYWRIGHT_CHROMIUM_PATH = browser;

/** What tests need a process of their own for: other programs and threads, hooks, and what a process has only once. */
const OWN_PROCESS =
  /node:child_process|node:worker_threads|(?:api|engine|quorate|servers)\.ts'|^(?:before|after)|mock|superviseHttp|process\.|feature/im;
/** What shows that a test depends on time, and so may fail if it gets little of the CPU. */
const TIMED = /\basync\b|Promise|timeout:|performance|Date\.now|cpuUsage|CpuMs/;
const kindOf = (file: string): 'own' | 'shared' | 'untimed' => {
  const text = readFileSync(path.join(root, file), 'utf8');
  if (OWN_PROCESS.test(text)) return 'own';
  if (!TIMED.test(text)) return 'untimed';
  return file.startsWith('bench') ? 'own' : 'shared';
};
const tests = globSync(['{lib,demo,bench}/**/*.test.ts', 'lint/*.test.ts'], { cwd: root });
const { own = [], shared = [], untimed = [] } = Object.groupBy(tests, kindOf);

/** For one test, and for all tests of a file that has its own process. */
const TEST_MS = 300_000;
/** For many files. It ends a process that hangs outside of a test. */
const ALL_TESTS_MS = 1_200_000;

/** Starting a process takes longer than most tests. */
const ONE_PROCESS = '--test-isolation=none';
const EXIT = path.join(root, 'bin/exit-after-tests.ts');

/** Runs unit tests. @returns their output */
const runTests = async (files: readonly string[], how: string, options: RunOptions = {}): Promise<string> => {
  const { code, output } = await run(
    node,
    ['--test', '--conditions=react-server', `--test-timeout=${TEST_MS}`, `--import=${EXIT}`, how, ...files],
    { timeoutMs: ALL_TESTS_MS, ...options },
  );
  passed += count(output, /^ℹ pass (\d+)$/gm);
  failed += Math.max(count(output, /^ℹ fail (\d+)$/gm), code === 0 ? 0 : 1);
  const details = output.split('✖ failing tests:')[1];
  if (details !== undefined) failures.push(`unit tests:${details.slice(0, MAX_DETAILS)}`);
  else if (code !== 0) failures.push(`unit tests ended with exit code ${code}`);
  return output;
};

/** Runs while tests wait for other programs, which many do. */
const built = check('build', ['bin/build.ts'], { isBackground: true });

console.log('\n— unit tests');
const cores = availableParallelism(); // the default of `--test-concurrency` leaves one free
const outputs = await Promise.all(
  Array.from({ length: cores }, (_, core) =>
    runTests(
      shared.filter((_file, i) => i % cores === core),
      ONE_PROCESS,
    ),
  ),
);
outputs.push(await runTests(own, `--test-concurrency=${cores + 1}`));

const isBuilt = await built;
/** Runs while the browser tests wait. */
const rest = runTests(untimed, ONE_PROCESS, {
  isBackground: true,
  timeoutMs: 3 * ALL_TESTS_MS,
  print: () => undefined,
});

if (isBuilt) {
  console.log('\n— end to end');
  const e2e = await run(node, [bin('@playwright/test/cli.js'), 'test', '--grep-invert=@long']);
  const won = count(e2e.output, /^\s*(\d+) passed/gm);
  const lost = count(e2e.output, /^\s*(\d+) failed/gm);
  const late = count(e2e.output, /^\s*(\d+) flaky/gm);
  if (late > 0) console.log(`\n${late} of the tests passed only at the second try: see "flaky" above`);
  passed += won + late;
  failed += Math.max(lost, e2e.code === 0 ? 0 : 1);
}

outputs.push(await rest);
console.log(`\n— unit tests that don't depend on time\n${outputs.at(-1)}`);

const skipped = [...outputs.join('').matchAll(/^\s*﹣ (.+?) \([\d.]+ms\) # (.+)$/gm)];
for (const [, test, reason] of skipped) console.log(`Skipped: ${test} (${reason})`);
for (const failure of failures) console.log(`\nFailed: ${failure}`);
console.log(`\n${passed} passed, ${failed} failed`);
process.exit(failed === 0 ? 0 : 1);

import { defineConfig } from '@playwright/test';

const executablePath = process.env.PLAYWRIGHT_CHROMIUM_PATH;

/** The tests of `npm run verify`, by file or tag: viewing a cluster, writing a rule, and embedding a panel. */
const QUICK = / (start|leader-dies|rule)\.story\.spec\.ts|@quick/;
/** What `.ci/run` adds. */
const CI = /\.story\.spec\.ts| (accounts|etcd|teams|write-check)\.spec\.ts|@ci/;
const SLOW = { grepInvert: [QUICK, CI], workers: 1 };

/** These install or build the package, which would starve a test beside them. */
const BUILDS = ['package.spec.ts', 'sub-path.spec.ts'];

/** These mostly wait for timeouts or restarts, so two of them can run at once. */
const WAITING = [
  'checks',
  'durability',
  'full-disk',
  'kinds',
  'moving-over',
  'observers',
  'prometheus-setup',
  'proxy-login',
  'risks',
  'rule-builder',
  'service',
  'silent-routes',
  'sites',
  'watchdogs',
].map((name) => `${name}.spec.ts`);

export default defineConfig({
  testDir: 'e2e',
  timeout: 300_000,
  expect: { timeout: 60_000 }, // only what fails waits so long
  workers: 2,
  fullyParallel: false,
  // A page, the product and its sample cluster keep two cores busy: two such tests at once would starve each other.
  projects: [
    { name: 'quick', grep: QUICK, workers: 1 },
    { name: 'ci', grep: CI, grepInvert: QUICK, workers: 1 },
    { name: 'waiting', testMatch: WAITING, ...SLOW, workers: 2 },
    { name: 'rest', testIgnore: [...WAITING, ...BUILDS], ...SLOW },
    { name: 'builds', testMatch: BUILDS, ...SLOW },
  ],
  reporter: [['list']],
  outputDir: 'test-results',
  use: {
    actionTimeout: 60_000,
    navigationTimeout: 120_000,
    viewport: { width: 1440, height: 900 },
    ...(executablePath === undefined ? {} : { launchOptions: { executablePath } }),
  },
});

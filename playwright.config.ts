import { defineConfig } from '@playwright/test';

const executablePath = process.env.PLAYWRIGHT_CHROMIUM_PATH;

export default defineConfig({
  testDir: 'e2e',
  timeout: 300_000,
  globalTimeout: 4_200_000,
  expect: { timeout: 60_000 }, // only what fails waits so long
  // A page, the product and its sample cluster keep two cores busy: two tests at once take as long, and starve each other.
  workers: 1,
  fullyParallel: false,
  projects: [
    { name: 'stories', testMatch: '*.story.spec.ts' },
    { name: 'rest', testMatch: '*.spec.ts', testIgnore: '*.story.spec.ts' },
  ],
  reporter: [['list']],
  outputDir: 'test-results',
  use: {
    actionTimeout: 60_000,
    viewport: { width: 1440, height: 900 },
    ...(executablePath === undefined ? {} : { launchOptions: { executablePath } }),
  },
});

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

/** The headless shell comes first, because it needs half the CPU time. */
const BROWSERS = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];

const installed = (): string | undefined =>
  [process.env.PLAYWRIGHT_CHROMIUM_PATH ?? '', ...BROWSERS.map((name) => `/usr/bin/${name}`)].find(
    existsSync,
  );

const succeeds = (program: string, ...args: string[]): boolean =>
  spawnSync(program, args, { stdio: 'inherit' }).status === 0;

/** Points Playwright to a browser, and installs one if there is none. @returns whether there is one now */
export const provideBrowser = (): boolean => {
  if (installed() === undefined && process.getuid?.() === 0 && succeeds('apt-get', 'update', '-qq'))
    // One by one, because not every release has the headless shell.
    for (const name of ['chromium', 'chromium-headless-shell', 'fonts-noto-cjk'])
      succeeds('apt-get', 'install', '-y', '-qq', '--no-install-recommends', name);
  const browser = installed();
  if (browser === undefined) return succeeds('playwright', 'install', 'chromium');
  process.env.PLAYWRIGHT_CHROMIUM_PATH = browser;
  return true;
};

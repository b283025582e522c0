import { chromium } from '@playwright/test';
import type { Browser } from '@playwright/test';

import { openPage } from '../../../e2e/open-page.ts';

/** Keeps a page open in a browser until `running` ends. */
export const keepOpen = async (url: string, running: AsyncDisposableStack): Promise<Browser> => {
  const browser = running.use(
    await chromium.launch({ executablePath: process.env.PLAYWRIGHT_CHROMIUM_PATH ?? '/usr/bin/chromium' }),
  );
  // Without a GPU, animations would take the CPU from the servers.
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });
  page.setDefaultTimeout(600_000);
  const response = await openPage(page, url);
  if (response?.ok() !== true) throw new Error(`${url} responded with ${response?.status()}`);
  return browser;
};

import type { Page } from '@playwright/test';

/** With `QUORATE_SCREENSHOTS=FOLDER`, saves the page there to look at. */
export const saveScreenshot = async (page: Page, name: string): Promise<void> => {
  const folder = process.env.QUORATE_SCREENSHOTS;
  if (folder) await page.screenshot({ path: `${folder}/${name} ${page.viewportSize()?.width}.png` });
};

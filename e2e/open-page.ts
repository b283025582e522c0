import type { Page, Response } from '@playwright/test';

/** Waits until the page responds to keys and clicks, and shows all its parts. Earlier input is lost. */
export const untilAlive = (page: Page): Promise<void> =>
  page.locator('body[data-alive]:not(:has([data-opening]))').waitFor({ state: 'attached' });

/** Opens a page and waits until it is interactive, as a user would. */
export const openPage = async (page: Page, address: string): Promise<Response | null> => {
  const response = await page.goto(address);
  await untilAlive(page);
  return response;
};

/** Makes each tab open its own stream, so that the test can control it. */
export const leaveWorkerOut = (page: Page) =>
  page.addInitScript(() => Reflect.deleteProperty(globalThis, 'SharedWorker'));

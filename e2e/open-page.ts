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

/** Chooses a tab of the page, and waits until it is shown. */
export const openTab = async (page: Page, name: string): Promise<void> => {
  const tab = page.getByRole('main').getByRole('navigation').getByRole('link', { name, exact: true });
  await tab.click();
  await tab.and(page.locator('[aria-current]')).waitFor();
};

/** Chooses one of the actions under "⋯" beside the headline. */
export const chooseAction = async (page: Page, name: string | RegExp): Promise<void> => {
  await page.getByRole('button', { name: 'More actions' }).click();
  await page.getByRole('button', { name, exact: true }).click();
};

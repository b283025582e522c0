import type { Page } from '@playwright/test';

/** Opens the folded parts of a form that have these titles, unless they are open. */
export const unfold = async (page: Page, ...titles: string[]): Promise<void> => {
  for (const title of titles) {
    const summary = page.locator('summary', { hasText: title });
    if ((await summary.locator('..').getAttribute('open')) === null) await summary.click();
  }
};

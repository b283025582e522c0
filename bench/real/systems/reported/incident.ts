import { chromium } from '@playwright/test';

import type { Product } from '#bench/harness/product.ts';
import type { IncidentPageDto, IncidentsDto } from '#lib/incidents/api/schema.ts';

/** An incident as the API returns it, and the text that its page shows without a click. */
export interface ShownIncident {
  readonly incident: IncidentPageDto;
  readonly page: string;
}

/** The ids of all incidents so far. */
export const incidentIds = async (product: Product): Promise<string[]> =>
  (await product.get<IncidentsDto>('/api/incidents')).incidents.map(({ id }) => id);

export const readIncident = async (product: Product, id: string): Promise<ShownIncident> => {
  const incident = await product.get<IncidentPageDto>(`/api/incidents/${id}`);
  const executablePath = process.env.PLAYWRIGHT_CHROMIUM_PATH;
  await using browser = await chromium.launch(executablePath === undefined ? {} : { executablePath });
  const page = await browser.newPage({ viewport: { width: 1400, height: 2000 } });
  await page.goto(`${product.url}/incidents/${id}`);
  await page.getByRole('heading', { level: 1 }).waitFor();
  // The page keeps a stream open, so the network is never idle.
  await page.waitForTimeout(4000);
  return { incident, page: await page.locator('main').innerText() };
};

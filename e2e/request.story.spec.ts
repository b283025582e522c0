import { eventually } from '#bench/harness/wait.ts';
import type { LogLinesDto } from '#lib/logs/api/schema.ts';

import { openPage } from './open-page.ts';
import { expect, test } from './sample.ts';
import { unfold } from './unfold.ts';

test('two clicks lead from the headline to a failed request, the hop where it failed, and that node’s log then', async ({
  page,
  sample,
}) => {
  const { leader } = await sample.healthy();
  const dead = leader?.node ?? '';
  await eventually('the log of the leader has arrived', async () => {
    const { lines } = await sample.get<LogLinesDto>(`/api/logs?q=node:${dead}`);
    return lines.length > 0;
  });
  await openPage(page, sample.url);
  await sample.fault({ kind: 'slow', node: 'web-2' });
  await sample.fault({ kind: 'kill', node: dead });
  const verdict = page.getByTestId('verdict');
  await expect(page.getByTestId('lede')).toContainText(new RegExp(`${dead} (is|has been) down`));
  await page
    .getByRole('link', { name: /^Incident \d+$/ })
    .first()
    .click();
  await unfold(page, 'Requests, logs');
  const requests = page.getByTestId('failed-requests').filter({ hasText: dead });
  await requests.getByRole('link').first().click();

  await expect(page).toHaveURL(/\/traces\/[0-9a-f]{32}/);
  await expect(verdict).toContainText(dead);
  const moment = page.getByTestId('node-moment');
  await expect(moment.getByTestId('node-then')).toContainText(dead);
  await expect(moment).toContainText(/committed|became leader|ECONNREFUSED/);
  await moment
    .getByRole('link', { name: /committed|became leader|ECONNREFUSED/ })
    .first()
    .click();

  await expect(page).toHaveURL(/\/logs\?/);
  await expect(page.getByTestId('log-line').getByRole('link', { name: 'Open trace' })).toBeVisible();
  await expect(page.getByTestId('log-volume').locator('[data-mark="leader.elected"]')).not.toHaveCount(0);
});

import { openPage } from './open-page.ts';
import { expect, startSample, test } from './sample.ts';

test('a cause that is only in a log is named, quoted, and kept after the repair', async ({ page }) => {
  // In the shared sample, it would join the incident of the last minute.
  const sample = await startSample({ config: '' });
  try {
    await sample.healthy();
    await openPage(page, sample.url);
    await page.getByRole('button', { name: 'Break something' }).click();
    await page.getByRole('button', { name: 'Damage the data of kv-5' }).click();
    await page.getByRole('link', { name: 'See its incident' }).click();
    await page.locator('main a[href$="/incidents/1"]').first().click();

    await expect(page.getByTestId('summary')).toContainText(
      'The log of kv-5 says that a data file is damaged.',
    );
    await expect(page.getByTestId('summary')).toContainText('A restart won’t help.');
    const quotes = page.getByTestId('quotes');
    await expect(quotes).toContainText('checksum mismatch');
    await page.getByRole('button', { name: 'Look again' }).click();
    await expect(page.getByTestId('found').getByRole('status')).toHaveText(/just asked|Asking/);

    await page.getByRole('button', { name: 'Break something' }).click();
    await page.getByRole('button', { name: 'Undo all' }).click();
    await page.keyboard.press('Escape');
    await expect(page.getByTestId('summary')).toContainText('A data file of kv-5 was damaged.');
    await expect(quotes).toContainText('checksum mismatch');
    await expect(page.getByRole('button', { name: 'Look again' })).toBeHidden();
    await page.getByTestId('incident-actions').getByRole('button', { name: 'Export' }).click();
    await expect(page.getByTestId('markdown')).toHaveValue(/## Evidence[^]*kv-5: checksum mismatch/);
  } finally {
    await sample.stop();
  }
});

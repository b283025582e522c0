import { openPage } from './open-page.ts';
import { expect, test } from './sample.ts';

test('an address that doesn’t exist shows a page that says so', async ({ page, sample }) => {
  for (const [path, said] of [
    ['/nodes/%25zz', 'No node named %zz found.'],
    ['/clusters/constructor', 'No cluster named constructor found.'],
    ['/rules/__proto__', 'Rule not found.'],
  ] as const) {
    await openPage(page, sample.url + path);
    await expect(page.getByRole('main').getByRole('alert')).toContainText(said);
  }
});

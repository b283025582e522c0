import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { openPage, untilAlive } from './open-page.ts';

const PASSWORD = 'correct horse battery';

// The first test makes the account that the others use.
test.describe.configure({ mode: 'serial' });

let product: Product;
test.beforeAll(async () => {
  product = await startProduct({ config: 'auth: { accounts: true }\n' });
});
test.afterAll(() => product.stop());

/** Opens a link from an administrator or the output, and chooses a password by keyboard. */
const accept = async (page: Page, link: string, name: string | null): Promise<void> => {
  await openPage(page, link);
  await expect(page.getByRole('textbox', { name: name === null ? /New password/ : 'Name' })).toBeFocused();
  if (name !== null) {
    await page.keyboard.type(name);
    await page.keyboard.press('Tab');
  }
  await page.keyboard.type(PASSWORD);
  await page.keyboard.press('Enter');
  await page.waitForURL(`${product.url}/`);
};

const logIn = async (page: Page, url: string): Promise<void> => {
  await openPage(page, `${url}/login`);
  await page.getByRole('textbox', { name: 'Name' }).fill('Anna');
  await page.getByRole('textbox', { name: 'Password' }).fill(PASSWORD);
  await page.keyboard.press('Enter');
  await page.waitForURL(`${url}/`);
};

test('the link in the output makes an administrator, who invites a reader and ends the reader’s session', async ({
  page,
  browser,
}) => {
  const link = /http\S+\/login#\S+/.exec(product.output())?.[0] ?? '';
  await accept(page, link, 'Anna');
  await openPage(page, link);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('This link is no longer valid.');

  // Browsers accept names only, not IP addresses.
  const named = product.url.replace('127.0.0.1', 'localhost');
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('WebAuthn.enable');
  await devtools.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2',
      transport: 'internal',
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
    },
  });
  await logIn(page, named);
  await openPage(page, `${named}/settings/accounts`);
  await page.getByRole('button', { name: 'Add a passkey' }).press('Enter');
  await expect(page.locator('[data-passkey]')).toHaveCount(1);
  await page.getByRole('button', { name: 'Log out' }).press('Enter');
  await page.getByRole('button', { name: 'Log in with a passkey' }).press('Enter');
  await page.waitForURL(`${named}/`);

  await openPage(page, `${product.url}/settings/accounts`);
  await page.getByRole('textbox', { name: 'Name' }).fill('Ben');
  await page.keyboard.press('Enter');
  const invitation = await page.getByRole('status', { name: 'Link' }).textContent();
  expect(await seriousFaultsOf(page, 'main')).toEqual([]);

  const other = await browser.newContext();
  const reader = await other.newPage();
  await accept(reader, invitation ?? '', null);
  const refused = await other.request.post(`${product.url}/api/dashboards`, { data: { name: 'x' } });
  expect([refused.status(), await refused.text()]).toEqual([403, expect.stringContaining('"Ben')]);

  await page.reload();
  await untilAlive(page);
  await page.getByRole('button', { name: /^End Ben/ }).click();
  await expect(page.getByRole('button', { name: /^End Ben/ })).toHaveCount(0);
  await reader.goto(`${product.url}/alerts`);
  await expect(reader).toHaveURL(`${product.url}/login?to=%2Falerts`);
  // Next renders the 404 page there without asking who may open it.
  const missing = await other.request.get(`${product.url}/_next/static/missing`);
  expect(await missing.text()).not.toContain('waitingFor');
  await other.close();
});

test('in Chinese and in the dark, a wrong password is reported, and the right one leads to the page that was opened', async ({
  browser,
}) => {
  const context = await browser.newContext({ locale: 'zh-CN', colorScheme: 'dark' });
  const page = await context.newPage();
  await openPage(page, `${product.url}/rules`);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('登录');
  await expect(page.getByRole('textbox', { name: '名称' })).toBeFocused();
  await page.keyboard.type('anna');
  await page.keyboard.press('Tab');
  await page.keyboard.type('wrong');
  await page.keyboard.press('Enter');
  await expect(page.getByText('名称或密码错误。')).toBeVisible();
  expect(await seriousFaultsOf(page, 'main')).toEqual([]);
  await page.getByRole('textbox', { name: '密码' }).fill(PASSWORD);
  await page.keyboard.press('Enter');
  await page.waitForURL(`${product.url}/rules`);
  await context.close();
});

test('a logout doesn’t lead back to its page, even if a background read notices it first', async ({
  page,
}) => {
  await logIn(page, product.url);
  await openPage(page, `${product.url}/settings/accounts`);
  // The server ends the session, but the page never gets the answer. The test passes the logout on itself:
  // a route handler would also pass on the login page's reads, which may outlive the test and fail a later one.
  await page.route('**/api/session', () => undefined);
  const logout = page.waitForRequest((request) => request.method() === 'DELETE');
  await page.getByRole('button', { name: 'Log out' }).click();
  await expect(await page.request.fetch(await logout)).toBeOK();
  await page.waitForURL(/\/login/);
  expect(page.url()).toBe(`${product.url}/login`);
});

import { readFileSync } from 'node:fs';
import path from 'node:path';

import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';

import { noNginx, startNginx } from '#bench/harness/nginx.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import { startProvider } from '#lib/accounts/testdata/provider.ts';
import { EMBED_PANELS } from '#lib/embeds/api/schema.ts';
import { serve, startRaft } from '#lib/engine/testdata/servers.ts';
import { RUNBOOKS } from '#lib/model/alerts/runbooks.ts';
import { ROOT } from '#lib/runtime/installation.ts';

import { PROXIES, PROXY_USER } from './login-proxy.ts';
import { openPage, untilAlive } from './open-page.ts';
import { saveScreenshot } from './screenshot.ts';
import { startSite } from './servers.ts';

const PASSWORD = 'correct horse battery';
const TOKEN = 'administer-0123456789';

test.skip(noNginx !== null, noNginx ?? '');

const running: { stop(): Promise<unknown> }[] = [];
test.afterEach(() => Promise.all(running.splice(0).map((each) => each.stop())));
const kept = <T extends { stop(): Promise<unknown> }>(started: T): T => {
  running.push(started);
  return started;
};

/** Quorate with accounts, a cluster and a check, for a proxy on `port`. */
const startCompany = async (auth = '') => {
  const port = await freePort();
  const url = `http://127.0.0.1:${port}`;
  const site = await startSite();
  kept({ stop: site.close });
  const raft = kept(await startRaft('kv', ['kv-1', 'kv-2', 'kv-3'], '1'));
  const shop = kept(await serve((_request, response) => response.end('ok')));
  const receiver = kept(await startReceiver());
  const provider = kept(
    await startProvider({
      quorate: url,
      asks: true,
      person: () => ({ sub: 'u1', preferred_username: 'ben' }),
    }),
  );
  const product = kept(
    await startProduct({
      config: `
self: { external_url: "${url}" }
embed: { allowed_origins: ["${site.sameSite}", "${site.crossSite}"] }
auth:
  accounts: true
  ${auth}
  tokens: [{ name: test, token: ${TOKEN}, scope: administer }]
  oidc: { name: Company, issuer: "${provider.issuer}", client_id: quorate, client_secret: not-so-secret, post_logout_redirect_uri: "${url}/login" }
clusters: [${raft.config}]
heartbeats: [{ name: shop, static_configs: [{ targets: ["${shop.address}"] }] }]
notify:
  route: { receiver: pager, group_by: [alertname], group_wait: 0s, group_interval: 1s }
  receivers: [{ name: pager, webhook_configs: [{ url: "${receiver.url}" }] }]
`,
    }),
  );
  const api = async <T = Record<string, string>>(line: string, body?: object): Promise<T> => {
    const [method = '', address = ''] = line.split(' ');
    const headers = { authorization: `Bearer ${TOKEN}`, 'content-type': 'application/json' };
    const response = await fetch(product.url + address, {
      method,
      headers,
      ...(body && { body: JSON.stringify(body) }),
    });
    const text = await response.text();
    expect(response.ok, text).toBe(true);
    return JSON.parse(text || '{}');
  };
  const secret = /\/login#(\S+)/.exec(product.output())?.[1];
  await api('POST /api/invitations/accept', { secret, name: 'anna', password: PASSWORD });
  const endSessions = async (): Promise<void> => {
    const { users } = await api<{ users: { id: string; name: string }[] }>('GET /api/users');
    for (const { id } of users.filter(({ name }) => name === 'ben')) await api(`DELETE /api/users/${id}`);
  };
  await eventually('all nodes are up', async () => {
    const { nodes } = await api<{ nodes: { state: string }[] }>('GET /api/nodes');
    return nodes.filter(({ state }) => state === 'up').length === 4;
  });
  return { port, url, site, raft, shop, receiver, product, api, endSessions };
};

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const withProvider = (page: Page) => page.getByRole('link', { name: 'Log in with Company' }).click();
const WAYS = {
  provider: async (page: Page) => {
    await withProvider(page);
    await button(page, 'Continue').click();
  },
  password: async (page: Page) => {
    await page.getByRole('textbox', { name: 'Name' }).fill('anna');
    await page.getByRole('textbox', { name: 'Password' }).fill(PASSWORD);
    await page.keyboard.press('Enter');
  },
};

/** A frame and a web component of one panel. */
const snippetsOf = (url: string, panel: string): string => {
  const attributes = [...new URL(panel, url).searchParams]
    .map(([name, value]) => `${name}="${value}"`)
    .join(' ');
  return `<iframe src="${url}${panel}&refresh=5s" width="640" height="240"></iframe>
    <script src="${url}/quorate-panel.js"></script><quorate-panel panel="cluster" refresh="5s" ${attributes}></quorate-panel>`;
};
const expectInFrames = async (page: Page, id: string, text: string | RegExp): Promise<void> => {
  for (const place of [0, 1])
    await expect(page.locator('iframe').nth(place).contentFrame().getByTestId(id)).toContainText(text);
};

test('each link of a delivered alert arrives at its place, with each way to log in', async ({ browser }) => {
  const { port, url, raft, shop, receiver, product } = await startCompany();
  kept(await PROXIES.nothing(port, product.url));
  await Promise.all([raft.kill('kv-3'), shop.stop()]);
  const sent = await eventually('both deaths are sent', () => {
    const text = JSON.stringify(receiver.received);
    return text.includes('"node":"kv-3"') && text.includes('check_url') && text;
  });
  const links = new Set([
    ...(sent.match(new RegExp(`${url}[^"\\\\ ]*`, 'g')) ?? []),
    `${url}/?range=1h#main`,
    `${url}/checks/shop`,
  ]);
  const kinds = new Set([...links].map((link) => new URL(link).pathname.split('/')[1]));
  expect([...kinds]).toEqual(expect.arrayContaining(['', 'respond', 'rules', 'runbooks']));
  for (const [way, logIn] of Object.entries(WAYS))
    for (const link of links) {
      const context = await browser.newContext();
      const page = await context.newPage();
      await page.goto(link);
      if (link.includes('/respond/')) await expect(page.getByText('NodeDown').first()).toBeVisible();
      else {
        await untilAlive(page);
        await logIn(page);
        await expect(page, way).toHaveURL(new URL(link).href);
        await expect(page.getByTestId('snapshot-age')).toContainText(' ago');
        if (link.includes('#NodeDown')) await expect(page.locator('#NodeDown:target')).toBeInViewport();
      }
      await saveScreenshot(page, `link ${new URL(link).pathname.split('/')[1]}`);
      await context.close();
    }
});

test('a link to a graph of Prometheus leads through the login to Explore', async ({ page }) => {
  const { port, url, product } = await startCompany();
  kept(await PROXIES.nothing(port, product.url));
  await openPage(page, `${url}/graph?g0.expr=up+%3D%3D+0&g0.tab=1`);
  await WAYS.provider(page);
  await expect(page.getByRole('textbox', { name: 'Expression' }).first()).toHaveText('up == 0');
});

test('several tabs log in at once, also from another address and after the session has ended', async ({
  context,
}) => {
  const { port, url, product, endSessions } = await startCompany();
  kept(await PROXIES.nothing(port, product.url));
  const wanted = [`/runbooks#${RUNBOOKS.at(-1)}`, '/nodes?state=up', '/runbooks#NoLeader'];
  const [first, second, waiting] = await Promise.all([
    context.newPage(),
    context.newPage(),
    context.newPage(),
  ]);
  const tabs = [first, second, waiting];
  const expectArrival = async (): Promise<void> => {
    for (const [i, tab] of tabs.entries()) await expect(tab).toHaveURL(url + wanted[i]);
    for (const tab of tabs) await expect(tab.getByTestId('snapshot-age')).toContainText(' ago');
    await expect(first.locator(':target')).toBeInViewport();
  };
  await openPage(first, url + wanted[0]);
  await openPage(second, product.url.replace('127.0.0.1', 'localhost') + wanted[1]);
  await openPage(waiting, url + wanted[2]);
  for (const tab of [first, second]) await withProvider(tab);
  for (const tab of [first, second]) await expect(button(tab, 'Continue')).toBeVisible();
  for (const tab of [first, second]) {
    await button(tab, 'Continue').click();
    await tab.waitForURL(`${url}/**`);
  }
  await expectArrival();

  await endSessions();
  for (const tab of tabs) await expect(tab).toHaveURL(/\/login\?to=/);
  await untilAlive(second);
  await withProvider(second);
  await expectArrival();

  await test.step('a logout ends the session at the provider, too', async () => {
    await openPage(first, `${url}/settings/accounts`);
    await button(first, 'Log out').click();
    await button(first, 'End session').click();
    await expect(first).toHaveURL(`${url}/login`);
    await withProvider(first);
    await expect(button(first, 'Continue')).toBeVisible();
  });

  await test.step('a login that Quorate has forgotten still leads to its page', async () => {
    await openPage(waiting, url + wanted[2]);
    await withProvider(waiting);
    await expect(button(waiting, 'Continue')).toBeVisible();
    await openPage(waiting, `${url}/login/callback?state=forgotten&code=x`);
    await expect(waiting.getByText('This login was interrupted.')).toBeVisible();
    await saveScreenshot(waiting, 'login interrupted');
    await WAYS.password(waiting);
    await expect(waiting).toHaveURL(url + wanted[2]);
  });

  await test.step('the login page doesn’t lead a user who is logged in to the API', async () => {
    await waiting.goto(`${url}/login?to=/api/nodes`);
    await expect(waiting).toHaveURL(`${url}/`);
  });
});

/** Opens an address through the proxy's login. The browser gets a password once, as from a user who isn't asked again. */
const enter = async (page: Page, kind: string, address: string): Promise<void> => {
  if (kind === 'password') await page.goto(Object.assign(new URL('/icon.svg', address), PROXY_USER).href);
  await page.goto(address);
  if (kind === 'cookie') await button(page, 'Sign in').click();
};

for (const kind of ['cookie', 'password'] as const) {
  test(`behind a proxy that asks for a ${kind}, anonymous readers get pages, panels and status pages`, async ({
    page,
    context,
  }) => {
    const { port, url, site, raft, product, api } = await startCompany('anonymous_reading: true');
    const proxy = kept(await PROXIES[kind](port, product.url));
    const panel = (await api('POST /api/embeds', { panel: 'cluster', cluster: 'kv' })).path ?? '';
    await api('POST /api/status-pages', {
      slug: 'all',
      title: 'All',
      isPublished: true,
      components: [{ cluster: 'kv', name: 'Store' }],
    });
    await enter(page, kind, `${url}/nodes?state=down`);
    await untilAlive(page);
    const [wiki, status] = await Promise.all([context.newPage(), context.newPage()]);
    site.put('/', snippetsOf(url, panel));
    await wiki.goto(site.sameSite);
    await expectInFrames(wiki, 'snapshot-age', ' ago');
    await status.goto(`${url}/status/all`);
    await expect(status.locator('#state')).toContainText('operational');

    await Promise.all([raft.kill('kv-2'), raft.kill('kv-3')]);
    await expect(
      page.getByRole('main').getByRole('link', { name: 'kv-3', exact: true }).first(),
    ).toBeVisible();
    await expectInFrames(wiki, 'sentence', /lost (its )?quorum/i);
    await saveScreenshot(wiki, `panels by ${kind}`);
    await expect(status.locator('#state')).toContainText(/outage/i);

    if (proxy.expire === undefined) return;
    await proxy.expire();
    await expectInFrames(wiki, 'sentence', 'asks for a login');
    await saveScreenshot(wiki, 'panels after the login has ended');
    await button(page, 'Sign in').click();
    await expect(page).toHaveURL(`${url}/nodes?state=down`);
    await expectInFrames(wiki, 'snapshot-age', ' ago');

    await test.step('a status page leads to the login, and a page with an open dialog offers it', async () => {
      await openPage(page, `${url}/nodes?state=down`);
      await expect(page.getByTestId('snapshot-age')).toContainText(' ago');
      await page.keyboard.press('?');
      await expect(page.getByRole('dialog')).toBeVisible();
      await status.goto(`${url}/status/all`);
      await proxy.expire?.();
      await expect(page.getByTestId('connection-lost')).toContainText('The proxy asks you to log in again.');
      await saveScreenshot(page, 'page after the login has ended');
      await expect(button(status, 'Sign in')).toBeVisible();
      await expect(page.getByRole('dialog')).toBeVisible();
    });
  });

  test(`behind a proxy that asks for a ${kind}, an ended session leads to the login and back`, async ({
    page,
  }) => {
    const { port, url, product, endSessions } = await startCompany();
    kept(await PROXIES[kind](port, product.url));
    const wanted = `${url}/runbooks?alert=NoLeader#NoLeader`;
    await enter(page, kind, wanted);
    await untilAlive(page);
    await WAYS.provider(page);
    await expect(page.getByTestId('snapshot-age')).toContainText(' ago');
    await expect(page.locator('#NoLeader:target')).toBeInViewport();
    await endSessions();
    await expect(page).toHaveURL(/\/login\?to=/);
    await untilAlive(page);
    await page.getByRole('textbox', { name: 'Name' }).fill('anna');
    await page.getByRole('textbox', { name: 'Password' }).fill('wrong');
    await page.keyboard.press('Enter');
    await expect(page.getByText(/name or (the )?password/i)).toBeVisible();
    await WAYS.password(page);
    await expect(page).toHaveURL(wanted);
    await expect(page.getByTestId('snapshot-age')).toContainText(' ago');
  });
}

test('the paths that the manual lists are enough for all embeds, and open nothing else', async ({
  page,
  request,
}) => {
  const { port, url, site, raft, product, api } = await startCompany();
  const manual = readFileSync(path.join(ROOT, 'docs/proxies.md'), 'utf8');
  const locations = /## Publish only embeds[^]*?```nginx\n([^]*?)```/.exec(manual)?.[1] ?? '';
  const nginx = await startNginx(port, locations.replaceAll('http://127.0.0.1:9320', product.url));
  kept(nginx);
  const failures: string[] = [];
  page.on('response', (response) => response.status() >= 400 && failures.push(response.url()));
  const panels = [{ kind: 'quorum', title: '', width: 12, cluster: 'kv' }];
  const { id: dashboard } = await api('POST /api/dashboards', { name: 'Embedded', panels });
  const contents: Record<string, object> = { chart: { query: 'up' }, overview: {}, dashboard: { dashboard } };
  for (const panel of EMBED_PANELS) {
    const address = (await api('POST /api/embeds', { panel, ...(contents[panel] ?? { cluster: 'kv' }) }))
      .path;
    site.put('/', `<iframe src="${url}${address}" width="800" height="600"></iframe>`);
    await page.goto(site.crossSite);
    await expect(page.locator('iframe').contentFrame().getByTestId('snapshot-age').first()).toContainText(
      ' ago',
    );
  }
  const panel = (await api('POST /api/embeds', { panel: 'cluster', cluster: 'kv' })).path ?? '';
  site.put('/', snippetsOf(url, panel));
  await page.goto(site.crossSite);
  await expectInFrames(page, 'snapshot-age', ' ago');
  await raft.kill('kv-3');
  await expectInFrames(page, 'sentence', 'kv-3');
  await saveScreenshot(page, 'published panels');
  expect(failures).toEqual([]);
  for (const format of ['image', 'badge'])
    await expect(await request.get(url + panel.replace('?', `/${format}?`))).toBeOK();
  for (const address of ['/', '/login', '/api/status', '/metrics'])
    expect((await request.get(url + address)).status()).toBe(404);

  await test.step('a panel without its files says that it is frozen', async () => {
    await page.route('**/_next/static/**', (route) => route.fulfill({ status: 404 }));
    await page.goto(url + panel);
    await expect(page.getByText(/can’t load its files.* UTC/)).toBeVisible();
    await saveScreenshot(page, 'panel without files');
  });
});

test('a token opens only its panel, also with the session of an administrator', async ({ page }) => {
  const { product, api } = await startCompany();
  await openPage(page, `${product.url}/alerts`);
  await WAYS.password(page);
  await page.waitForURL(`${product.url}/alerts`);
  const token = new URL(
    (await api('POST /api/embeds', { panel: 'cluster', cluster: 'kv' })).path ?? '',
    product.url,
  ).searchParams.get('token');
  const statusOf = async (address: string) => (await page.request.get(product.url + address)).status();
  for (const format of ['', '/data', '/image', '/badge']) {
    expect(await statusOf(`/embed/cluster${format}?cluster=kv&token=${token}`), format).toBe(200);
    expect(await statusOf(`/embed/cluster${format}?cluster=shop&token=${token}`), format).toBe(403);
    expect(await statusOf(`/embed/cluster${format}?cluster=kv`), format).toBe(403);
  }
  expect(await statusOf(`/embed/chart/data?query=up&token=${token}`)).toBe(403);
});

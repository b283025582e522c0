import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { connect } from 'node:net';
import { after, test } from 'node:test';
import type { TestContext } from 'node:test';

import { Agent, fetch } from 'undici';

import { createSecrets } from '#bench/harness/cluster/secrets.ts';
import { createAccessReader } from '#lib/config/access.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { authConfig, authKeys } from '../config/keys.ts';
import { startProvider, visitProvider } from '../testdata/provider.ts';
import type { ProviderOptions } from '../testdata/provider.ts';
import { createOidc, LOGIN_MS } from './logins.ts';

const QUORATE = 'http://127.0.0.1:9320';
const ADA = { sub: 'u1', preferred_username: 'ada', groups: ['sre'] };

const secrets = createSecrets();
secrets.issue([], 86_400_000);
const browser = new Agent({ connect: { ca: readFileSync(secrets.ca) } });
after(() => browser.destroy().then(() => rmSync(secrets.folder, { recursive: true })));

const setUp = async (t: TestContext, options: Partial<ProviderOptions> = {}) => {
  const provider = await startProvider({ quorate: QUORATE, person: () => ADA, ...options });
  t.after(provider.stop);
  const clock = { now: 0 };
  const start = async (keys: object = {}) => {
    const given = {
      issuer: provider.issuer,
      client_id: 'quorate',
      client_secret: 'not-so-secret',
      roles: { editor: ['sre'] },
      ...keys,
    };
    const { oidc: settings } = authConfig(
      authKeys.parse({ oidc: given }),
      createAccessReader(null, (_at, message) => assert.fail(message)),
    );
    const oidc = createOidc(
      createConnector(),
      () => settings,
      () => clock.now,
    );
    const { url, state } = await oidc.start(`${QUORATE}/login/callback`, '/');
    const callback = await visitProvider(url, (next, cookie) =>
      fetch(next, { redirect: 'manual', headers: { cookie }, dispatcher: browser }),
    );
    return { login: oidc.take(state) ?? assert.fail(), callback };
  };
  const logIn = (keys?: object) => start(keys).then(({ login, callback }) => login.finish(callback));
  return { provider, clock, start, logIn };
};

const answering = (path: string, answer: (response: ServerResponse) => void): Partial<ProviderOptions> => ({
  intercept: (request, response) => {
    if (request.url?.endsWith(path) === true) answer(response);
    return response.writableEnded;
  },
});
const json = (body: object) => (response: ServerResponse) =>
  response.setHeader('content-type', 'application/json').end(JSON.stringify(body));
const REFUSING_USER_INFO = answering('/me', (response) =>
  response
    .writeHead(401, {
      'www-authenticate': 'Bearer error="invalid_token", error_description="wrong audience"',
    })
    .end(),
);

test('UserInfo is needed only for what the ID token lacks, and its error is reported', async (t) => {
  const full = await setUp(t, { ...REFUSING_USER_INFO, isTokenFull: true });
  assert.partialDeepStrictEqual(await full.logIn(), { user: { name: 'ada', role: 'editor' }, warning: null });
  const short = await setUp(t, REFUSING_USER_INFO);
  const reason = /UserInfo request failed at .*\/me: it answered 401 "invalid_token: wrong audience"/;
  await assert.rejects(short.logIn(), reason);
  assert.match((await short.logIn({ roles: undefined })).warning ?? '', reason);
});

test('what UserInfo says about another user is ignored', async (t) => {
  const { logIn } = await setUp(t, answering('/me', json({ ...ADA, sub: 'other' })));
  await assert.rejects(logIn(), /role of u1 is unknown.*its sub is "other" instead of "u1"/);
});

test('a provider with a private authority is reached through a proxy', async (t) => {
  const tls = { cert: readFileSync(secrets.cert), key: readFileSync(secrets.key) };
  const { provider, logIn } = await setUp(t, { tls });
  await assert.rejects(
    logIn(),
    /discovery failed at https:.*name its authority in auth.oidc.tls_config.ca_file/,
  );
  const tunnels: string[] = [];
  const proxy = await serve((_request, response) => response.writeHead(405).end());
  t.after(proxy.stop);
  proxy.server.on('connect', async ({ url = '', headers }, client) => {
    if (headers['proxy-authorization'] !== `Basic ${btoa('q:hush')}`)
      return client.end('HTTP/1.1 407 No\r\n\r\n');
    tunnels.push(url);
    const onward = connect(Number(new URL(provider.issuer).port), '127.0.0.1').on('error', () =>
      client.destroy(),
    );
    await once(onward, 'connect');
    client.on('error', () => onward.destroy()).write('HTTP/1.1 200 OK\r\n\r\n');
    return client.pipe(onward).pipe(client);
  });
  const through = (login: string) => ({
    tls_config: { ca_file: secrets.ca },
    proxy_url: `http://${login}@${proxy.address}`,
  });
  await assert.rejects(logIn(through('q:wrong')), ({ message }: Error) => {
    assert.match(message, new RegExp(`through the proxy ${proxy.address}: .*407`));
    return !message.includes('wrong');
  });
  assert.equal((await logIn(through('q:hush'))).user.role, 'editor');
  assert.deepEqual(tunnels, Array(4).fill(provider.address), 'discovery, token, keys and UserInfo');
});

test('each failure names its request and its reason', async (t) => {
  const { provider, logIn, start } = await setUp(t);
  await assert.rejects(
    logIn({ client_secret: 'old' }),
    /token request failed at .*401 "invalid_client: .*check client_id/,
  );
  await assert.rejects(
    logIn({ issuer: `${provider.issuer}/realm` }),
    /discovery failed at .*\/realm: it answered 404/,
  );
  await assert.rejects(
    logIn({ issuer: provider.issuer.replace('127.0.0.1', 'localhost') }),
    new RegExp(`its issuer is "${provider.issuer}" instead of "http://localhost`),
  );
  const { login, callback } = await start();
  callback.searchParams.set('error', 'access_denied');
  callback.searchParams.set('error_description', 'not assigned\nforged line');
  await assert.rejects(
    login.finish(callback),
    /authorization failed: it answered "access_denied: not assigned\\nforged/,
  );

  const shared = await setUp(
    t,
    answering('configuration', json({ issuer: 'https://login.example/{tenantid}/v2.0' })),
  );
  await assert.rejects(shared.logIn(), /put the ID of your tenant/);
  const keyless = await setUp(t, answering('/jwks', json({ keys: [] })));
  await assert.rejects(keyless.logIn(), /signature check failed at .*\/jwks/);
});

test('a wrong clock is named as such', async (t) => {
  const { logIn } = await setUp(t, {
    intercept: ({ url }, response) => {
      if (url === '/token') response.on('finish', () => t.mock.timers.setTime(Date.now() + 7_200_000));
      return false;
    },
  });
  t.mock.timers.enable({ apis: ['Date'], now: Date.now() });
  await assert.rejects(logIn(), /Quorate’s clock is 7200 s ahead of the provider’s/);
});

test('a login expires', async (t) => {
  const { clock, start } = await setUp(t);
  const { login } = await start();
  assert.equal(login.isExpired(), false);
  clock.now += LOGIN_MS;
  assert.equal(login.isExpired(), true);
});

test('the address of the logout has the ID token, and what is configured', async (t) => {
  const { logIn } = await setUp(t);
  const queryOf = async (keys: object) =>
    Object.fromEntries(new URL((await logIn(keys)).logoutUrl ?? '').searchParams);
  assert.deepEqual(Object.keys(await queryOf({})), ['client_id', 'id_token_hint']);
  const back = { post_logout_redirect_uri: `${QUORATE}/login` };
  assert.partialDeepStrictEqual(await queryOf(back), back);
  assert.equal((await logIn({ end_session: false })).logoutUrl, null);
});

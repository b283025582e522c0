import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createSecureServer } from 'node:http2';
import type { SecureServerOptions } from 'node:http2';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { createScrapeClient } from './scrape-client.ts';

/** A key and its certificate, valid for two days. */
const selfSigned = (): string =>
  execFileSync(
    'openssl',
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - -days 2 -subj /CN=a -addext subjectAltName=IP:127.0.0.1'.split(
      ' ',
    ),
    { encoding: 'utf8', stdio: 'pipe' },
  );
const [OWN, FOREIGN] = [selfSigned(), selfSigned()];
/** Longer than a TLS record, and than the buffer for reads. */
const BODY = Array.from({ length: 20_000 }, (_, i) => `a${i} 1\n`).join('');
const SCRAPED = 'whole, valid for 2 days';
const TRUSTING = {
  ca: OWN,
  cert: null,
  key: null,
  serverName: null,
  minVersion: null,
  maxVersion: null,
  insecure: false,
};

const setUp = async (t: TestContext, options: SecureServerOptions = {}, tls: Partial<Access['tls']> = {}) => {
  const seen = { requests: 0, connections: 0 };
  const server = createSecureServer({ cert: OWN, key: OWN, allowHTTP1: true, ...options }, (_, response) => {
    seen.requests += 1;
    response.end(BODY);
  }).on('connection', () => (seen.connections += 1));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = server.address();
  const url = new URL(`https://127.0.0.1:${typeof address === 'object' ? address?.port : 0}/metrics`);
  const clock = { now: 0 };
  const client = createScrapeClient(
    url.origin,
    { ...OPEN_ACCESS, tls: { ...TRUSTING, ...tls } },
    createConnector(),
    () => clock.now,
  );
  t.after(() => {
    client.close();
    server.close();
  });
  const scrape = (): Promise<string> =>
    new Promise((resolve) => {
      client.get({ url, headers: {}, maxBytes: 1e6 }, (result) => {
        if (!result.ok) return resolve(result.error);
        const days = Math.round(((result.expiries?.server ?? NaN) - Date.now()) / 86_400_000);
        resolve(
          `${Buffer.from(result.body).toString() === BODY ? 'whole' : 'altered'}, valid for ${days} days`,
        );
      });
    });
  return { server, seen, clock, scrape };
};

test('a TLS connection is kept for a minute, and then a bad certificate gets no request', async (t) => {
  const { server, seen, clock, scrape } = await setUp(t);
  assert.equal(await scrape(), SCRAPED);
  server.setSecureContext({ cert: FOREIGN, key: FOREIGN });
  clock.now = 59_000;
  assert.equal(await scrape(), SCRAPED);
  clock.now = 60_000;
  assert.match(await scrape(), /^connect to .*self-signed certificate/);
  assert.deepEqual(seen, { requests: 2, connections: 2 });
});

test('the certificate of a target must have its name, unless it isn’t verified', async (t) => {
  assert.match(await (await setUp(t, {}, { serverName: 'b' })).scrape(), /does not match/);
  assert.equal(await (await setUp(t, {}, { ca: FOREIGN, insecure: true })).scrape(), SCRAPED);
});

test('a target that wants a client certificate gets it, or the error says so', async (t) => {
  const strict = { requestCert: true, ca: FOREIGN };
  assert.equal(await (await setUp(t, strict, { cert: FOREIGN, key: FOREIGN })).scrape(), SCRAPED);
  assert.match(await (await setUp(t, strict)).scrape(), /certificate required/);
});

test('a target that only speaks HTTP/2 is scraped', async (t) => {
  const { scrape, seen } = await setUp(t, { allowHTTP1: false });
  assert.deepEqual([await scrape(), await scrape(), seen.connections], [SCRAPED, SCRAPED, 2]);
});

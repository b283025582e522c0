import assert from 'node:assert/strict';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { after, test } from 'node:test';

import { jwtVerify } from 'jose';

import type { Access, HttpOptions } from '#lib/model/targets/access.ts';

import { createConnector } from './connector.ts';
import { proxyFor } from './proxy.ts';

type Respond = (request: IncomingMessage, response: ServerResponse) => void;

const listen = async (server: Server): Promise<string> => {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
};
const serve = (respond: Respond): Promise<string> => listen(createServer(respond));

const DEFAULTS: HttpOptions = { followRedirects: true, headers: {}, proxy: null, oauth2: null };
const accessOf = (http: Partial<HttpOptions>, authorization: string | null = null): Access => ({
  authorization,
  tls: null,
  http: { ...DEFAULTS, ...http },
});

/** Sends a request as a scrape does. @returns status and body */
const get = async (url: string, access: Access, connector = createConnector()): Promise<string> => {
  const { origin, pathname } = new URL(url);
  const client = connector.client(origin, access, { keepAliveTimeout: 1000 });
  try {
    const headers = { ...(await connector.headers(access)) };
    const { statusCode, body } = await client.request({ origin, path: pathname, method: 'GET', headers });
    return `${statusCode} ${await body.text()}`;
  } finally {
    await client.destroy();
  }
};

test('redirects are followed, and other servers get none of our secrets', async () => {
  const seen = ({ headers }: IncomingMessage): string => `${headers.authorization} ${headers['x-tenant']}`;
  const other = await serve((request, response) => void response.end(seen(request)));
  const first = await serve((request, response) => {
    if (request.url === '/here') response.end(seen(request));
    else response.writeHead(302, { location: request.url === '/to-here' ? '/here' : `${other}/x` }).end();
  });
  const access = accessOf({ headers: { 'X-Tenant': 'a' } }, 'Bearer t');
  assert.equal(await get(`${first}/to-here`, access), '200 Bearer t a');
  assert.equal(await get(`${first}/away`, access), '200 undefined undefined');
  assert.equal(await get(`${first}/away`, accessOf({ followRedirects: false })), '302 ');
});

test('a server that redirects for ever ends in an error', async () => {
  const loop = await serve((_request, response) => void response.writeHead(302, { location: '/' }).end());
  await assert.rejects(get(loop, accessOf({})), /redirect/i);
});

test('a redirect can’t lead to a blocked address', async () => {
  const location = 'http://0.0.0.0:1/latest/meta-data';
  const server = await serve((_request, response) => void response.writeHead(302, { location }).end());
  await assert.rejects(get(server, accessOf({})), /0\.0\.0\.0 is a blocked address/);
});

test('requests go through the proxy, those for https in a tunnel', async () => {
  const tunnels: string[] = [];
  const proxy = createServer((request, response) => void response.end(`via proxy: ${request.url}`));
  proxy.on('connect', (request, socket) => {
    tunnels.push(`${request.url} ${request.headers['x-zone']}`);
    socket.end('HTTP/1.1 502 Bad Gateway\r\n\r\n');
  });
  const url = await listen(proxy);
  const through = accessOf({ proxy: { http: url, https: url, except: null, headers: { 'x-zone': 'b' } } });
  assert.equal(
    await get('http://db.invalid:9100/metrics', through),
    '200 via proxy: http://db.invalid:9100/metrics',
  );
  await assert.rejects(get('https://db.invalid/metrics', through));
  assert.deepEqual(tunnels, ['db.invalid:443 b']);
});

test('no_proxy decides as in Go', () => {
  const except = 'db.example, .internal:9100, 10.0.0.0/8, [fd00::1], *.cdn.example';
  const proxy = { http: 'http://p:1', https: null, except, headers: {} };
  const isDirect = (url: string): boolean => proxyFor(new URL(url), proxy) === null;
  assert.deepEqual(
    [
      'http://db.example/',
      'http://a.db.example:81/',
      'http://x.internal:9100/',
      'http://10.2.3.4:9100/',
      'http://[fd00::1]:9100/',
      'http://a.cdn.example/',
      'http://localhost:9100/',
      'http://127.0.0.9/',
    ].filter((url) => !isDirect(url)),
    [],
  );
  assert.deepEqual(
    ['http://mydb.example/', 'http://x.internal/', 'http://internal:9100/', 'http://11.0.0.1/'].filter(
      isDirect,
    ),
    [],
  );
  assert.equal(proxyFor(new URL('http://localhost/'), { ...proxy, except: null }), 'http://p:1');
});

test('client credentials are exchanged for one token until it expires', async () => {
  const requests: string[] = [];
  const tokenUrl = await serve((request, response) => {
    void text(request).then((body) => {
      requests.push(`${request.headers.authorization ?? 'in the body'} ${body}`);
      const isAllowed = body.includes('client_secret=s3cret');
      response
        .writeHead(isAllowed ? 200 : 401, {
          'content-type': 'application/json',
          'www-authenticate': 'Basic realm="login"',
        })
        .end(
          isAllowed
            ? `{"access_token":"t${requests.length}","token_type":"Bearer","expires_in":3600}`
            : '{"error":"invalid_client"}',
        );
    });
  });
  const target = await serve((request, response) => void response.end(request.headers.authorization));
  const oauth2 = {
    clientId: 'q',
    clientSecret: 's3cret',
    assertion: null,
    tokenUrl: `${tokenUrl}/token`,
    scopes: ['metrics', 'read'],
    parameters: { audience: 'node' },
    access: accessOf({}),
  };
  const connector = createConnector();
  const scrapes = [1, 2].map(() => get(target, accessOf({ oauth2 }), connector));
  assert.deepEqual(await Promise.all(scrapes), ['200 Bearer t2', '200 Bearer t2']);
  assert.equal(requests.length, 2); // this server only accepts the second way to send the secret
  assert.match(requests[0] ?? '', /^Basic .*grant_type=client_credentials/);
  assert.match(requests[1] ?? '', /scope=metrics\+read.*audience=node|audience=node.*scope=metrics\+read/);

  const wrong = { ...oauth2, clientSecret: 'other' };
  await assert.rejects(
    get(target, accessOf({ oauth2: wrong }), connector),
    /no access token from .*invalid_client/,
  );
  await assert.rejects(
    get(target, accessOf({ oauth2: { ...oauth2, tokenUrl: 'http://127.0.0.1:1/' } }), connector),
  );
});

test('a client that signs who it is gets a token without a secret', async () => {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const tokenServer = await serve((request, response) => {
    void text(request).then(async (body) => {
      const form = new URLSearchParams(body);
      const { payload, protectedHeader } = await jwtVerify(form.get('assertion') ?? '', publicKey, {
        audience: 'login',
        issuer: 'monitor',
        subject: 'q',
      });
      const seen = [form.get('grant_type'), form.get('scope'), payload.scope, payload.team];
      response.writeHead(200, { 'content-type': 'application/json' }).end(
        JSON.stringify({
          access_token: [...seen, protectedHeader.alg, protectedHeader.kid].join(),
          token_type: 'Bearer',
        }),
      );
    });
  });
  const target = await serve((request, response) => void response.end(request.headers.authorization));
  const oauth2 = {
    clientId: 'q',
    clientSecret: '',
    assertion: {
      key: String(privateKey.export({ type: 'pkcs1', format: 'pem' })),
      keyId: 'k1',
      algorithm: 'RS384',
      issuer: 'monitor',
      audience: 'login',
      claims: { team: 'a' },
    },
    tokenUrl: tokenServer,
    scopes: ['metrics'],
    parameters: {},
    access: accessOf({}),
  } as const;
  assert.equal(
    await get(target, accessOf({ oauth2 })),
    '200 Bearer urn:ietf:params:oauth:grant-type:jwt-bearer,metrics,metrics,a,RS384,k1',
  );
});

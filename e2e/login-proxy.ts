import { hash } from 'node:crypto';
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { startNginx } from '#bench/harness/nginx.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { ROOT } from '#lib/runtime/installation.ts';

/** The login at a proxy that asks for a password. */
export const PROXY_USER = { username: 'door', password: 'open-sesame' };

/** Half a token with many groups. A parameter of nginx can't be longer. */
const PART = 'x'.repeat(3500);

/** Like most login forms, it drops the anchor of the address. */
const FORM = '<form method="post" action="#"><button>Sign in</button></form>';

/** The shipped `location`, at the root, with more directives. */
const locationOf = (quorate: string, more: string): string =>
  readFileSync(path.join(ROOT, 'deploy/nginx.conf'), 'utf8')
    .replace(/^location .*\{$/m, `location ~ ^/ { ${more}`)
    .replace('http://127.0.0.1:9320', quorate);

export interface LoginProxy {
  /** Ends everybody's login at the proxy, and their open streams. A password doesn't expire. */
  expire?(): Promise<void>;
  stop(): Promise<void>;
}

/** Its login page sets a cookie, and it passes a token of its own on to Quorate, as oauth2-proxy can. */
const byCookie = async (port: number, quorate: string): Promise<LoginProxy> => {
  let session = 1;
  const sso = await serve(({ url = '', method, headers }, response) => {
    if (url === '/check')
      response.writeHead(headers.cookie?.includes(`sso=${session}.`) === true ? 204 : 401).end();
    else if (method === 'GET') response.setHeader('content-type', 'text/html').end(FORM);
    else
      response
        .writeHead(303, {
          'set-cookie': `sso=${session}.; Path=/; HttpOnly; SameSite=Lax`,
          location: `http://127.0.0.1:${port}${url.slice('/form'.length)}`,
        })
        .end();
  });
  const start = () =>
    startNginx(
      port,
      `location = /check { internal; proxy_pass http://${sso.address}; proxy_pass_request_body off; proxy_set_header Content-Length ""; }
    location @login { return 302 http://${sso.address}/form$request_uri; }
    set $part "${PART}";
    ${locationOf(
      quorate,
      `auth_request /check; error_page 401 = @login; proxy_set_header Authorization "Bearer $part$part";
      proxy_set_header X-Access-Token "$part$part"; proxy_set_header X-Groups "$part";`,
    )}`,
    );
  let nginx = await start();
  return {
    expire: async () => {
      session += 1;
      await nginx.stop();
      nginx = await start();
    },
    stop: () => nginx.stop().then(sso.stop),
  };
};

const byPassword = async (port: number, quorate: string): Promise<LoginProxy> => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-passwords-'));
  chmodSync(folder, 0o755); // nginx's workers run as nobody
  const file = path.join(folder, 'passwords');
  writeFileSync(file, `${PROXY_USER.username}:{SHA}${hash('sha1', PROXY_USER.password, 'base64')}\n`);
  const nginx = await startNginx(
    port,
    locationOf(quorate, `auth_basic Company; auth_basic_user_file ${file};`),
  );
  return {
    stop: () => nginx.stop().then(() => rmSync(folder, { recursive: true })),
  };
};

const byNothing = (port: number, quorate: string): Promise<LoginProxy> =>
  startNginx(port, locationOf(quorate, ''));

/** Starts nginx in front of Quorate, by how it asks for a login. */
export const PROXIES = { cookie: byCookie, password: byPassword, nothing: byNothing };

import { once } from 'node:events';
import { globSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:http2';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import { openAccounts } from '#lib/accounts/accounts.ts';
import { openEmbeds } from '#lib/embeds/embeds.ts';
import { routes } from '#lib/engine/api/routes.ts';
import { checkPanelTokens } from '#lib/engine/testdata/panel-tokens.ts';
import { changeOf, isTaken, pathFor, sendWith, startTwoClusters } from '#lib/engine/testdata/two-clusters.ts';
import type { Send } from '#lib/engine/testdata/two-clusters.ts';
import { accessOf } from '#lib/http/route.ts';
import type { Route } from '#lib/http/route.ts';
import type { Role, Scope } from '#lib/model/rights/role.ts';
import { openObjects } from '#lib/storage/objects.ts';

/**
 * Sends each route, page and push port a request of each kind of sender, on the built product with accounts, and prints
 * the answers. The rows come from the list of routes and from the files in `app`. Fails if an answer isn't what the
 * sender's role promises.
 */

/** What a row needs: the access of a route, or something narrower that is enough for it. */
type Need = ReturnType<typeof accessOf> | 'read orders' | 'edit orders' | 'read pages';

interface Sender {
  readonly column: string;
  readonly meaning: string;
  /** What it is promised, besides `open`. */
  readonly may: readonly Need[];
  readonly headers: Readonly<Record<string, string>>;
  /** The token of a panel. It is sent in the URL, and as a bearer token. */
  readonly token?: string;
}

const READER: readonly Need[] = ['read', 'read orders', 'read pages'];
const EDITOR: readonly Need[] = [...READER, 'edit orders', 'write', 'loopback', 'ingest'];
const ADMINISTRATOR: readonly Need[] = [...EDITOR, 'administer'];
const YEAR_MS = 365 * 86_400_000;
const PUSH_TOKEN = 'token-of-the-push-job';

const dataDir = await mkdtemp(path.join(tmpdir(), 'quorate-access-'));
const [port, httpPort, grpcPort] = [await freePort(), await freePort(), await freePort()];
const cookie = `quorate_${port}`;
const bearer = (token: string) => ({ authorization: `Bearer ${token}` });

/** Stores accounts and tokens before Quorate starts, because no request can create one that has expired. */
const createSenders = async (): Promise<Sender[]> => {
  const objects = await openObjects(dataDir);
  let agoMs = 0;
  const accounts = openAccounts(
    objects,
    () => Date.now() - agoMs,
    () => ({
      isRequired: true,
      isAnonymousReader: false,
      tokens: [],
    }),
  );
  const session = async (name: string, role: Role, editorOf: string[] = []) => ({
    cookie: `${cookie}=${accounts.sessions.open(await accounts.users.create(name, role, editorOf), { browser: '', address: '' })}`,
  });
  let count = 0;
  const token = async (
    scope: Scope,
    more: { cluster?: string; editorOf?: string[]; expiresAt?: number } = {},
  ) =>
    bearer(
      (
        await accounts.tokens.create({
          name: `token ${(count += 1)}`,
          scope,
          cluster: null,
          expiresAt: null,
          createdBy: '',
          ...more,
        })
      ).secret,
    );
  const revokedSession = await session('revoked', 'administrator');
  await accounts.sessions.revoke(accounts.sessions.list()[0]?.id ?? '');
  const revokedToken = await token('administer');
  await accounts.tokens.revoke(accounts.tokens.list()[0]?.id ?? '');
  const embeds = openEmbeds(objects, Date.now);
  const panel = async (name: string, cluster: string, expiresAt: number | null = null) => {
    const created = await embeds.create(
      { panel: name, cluster, node: null, query: null, at: null, range: null },
      expiresAt,
    );
    return { token: created.token, headers: bearer(created.token) };
  };
  const revokedPanel = await panel('cluster', 'orders');
  await embeds.revoke(embeds.list()[0]?.id ?? '');
  const expiredSession = { cookie: '' };
  const row = (
    column: string,
    meaning: string,
    may: readonly Need[],
    headers: Sender['headers'],
  ): Sender => ({ column, meaning, may, headers });
  const senders: Sender[] = [
    row('none', 'no account and no token', [], {}),
    row('anon', 'the same, with `anonymous_reading`', READER, {}),
    row('view', 'viewer', [...READER, 'user'], await session('viewer', 'viewer')),
    row(
      'ed o',
      'viewer, and editor of `orders`',
      [...READER, 'user', 'edit orders'],
      await session('o', 'viewer', ['orders']),
    ),
    row(
      'ed b',
      'viewer, and editor of `billing`',
      [...READER, 'user'],
      await session('b', 'viewer', ['billing']),
    ),
    row('edit', 'editor', [...EDITOR, 'user'], await session('editor', 'editor')),
    row(
      'admin',
      'administrator',
      [...ADMINISTRATOR, 'user'],
      await session('administrator', 'administrator'),
    ),
    row('S exp', 'an administrator’s session that has expired', [], expiredSession),
    row('S rev', 'an administrator’s session that was ended', [], revokedSession),
    row('T read', 'API token to read', READER, await token('read')),
    row(
      'T rd o',
      'API token to read only `orders`',
      ['read orders'],
      await token('read', { cluster: 'orders' }),
    ),
    row(
      'T ed o',
      'API token to read, and editor of `orders`',
      [...READER, 'edit orders'],
      await token('read', { editorOf: ['orders'] }),
    ),
    row(
      'T ed b',
      'API token to read, and editor of `billing`',
      READER,
      await token('read', { editorOf: ['billing'] }),
    ),
    row('T ingest', 'API token to send data', ['ingest'], await token('ingest')),
    row('T write', 'API token to read and write', EDITOR, await token('write')),
    row('T admin', 'API token for everything', ADMINISTRATOR, await token('administer')),
    row('T exp', 'the same, expired', [], await token('administer', { expiresAt: Date.now() - 1 })),
    row('T rev', 'the same, revoked', [], revokedToken),
    {
      ...row('P own', 'token of the requested panel, `cluster` of `orders`', ['embed'], {}),
      ...(await panel('cluster', 'orders')),
    },
    { ...row('P panel', 'token of another panel of `orders`', [], {}), ...(await panel('uptime', 'orders')) },
    {
      ...row('P var', 'token of the same panel of `billing`', [], {}),
      ...(await panel('cluster', 'billing')),
    },
    {
      ...row('P exp', 'token of the requested panel, expired', [], {}),
      ...(await panel('cluster', 'orders', Date.now() - 1)),
    },
    { ...row('P rev', 'token of the requested panel, revoked', [], {}), ...revokedPanel },
    row('job', 'token of a push job for heartbeats', ['push'], bearer(PUSH_TOKEN)),
  ];
  // Last, because the store drops an expired session with its next change.
  agoMs = YEAR_MS;
  Object.assign(expiredSession, await session('expired', 'administrator'));
  await objects.flush();
  return senders;
};

const senders = await createSenders();
const clusters = await startTwoClusters();
await writeFile(path.join(dataDir, 'push-token'), PUSH_TOKEN);
const configWith = (isAnonymousReader: boolean): string => `
${clusters.config}
heartbeats: [{ name: edge, push: { token_file: push-token } }]
listen_push: { http: ['127.0.0.1:${httpPort}'], grpc: ['127.0.0.1:${grpcPort}'] }
auth: { accounts: true, anonymous_reading: ${isAnonymousReader} }
`;
const product = await startProduct({ dataDir, port, config: configWith(false) });

const send: Send = (line, { body, version, headers, signal = null } = {}) => {
  const [method = '', address = ''] = line.split(' ', 2);
  const isForm = body instanceof URLSearchParams;
  return fetch(product.url + address, {
    method,
    redirect: 'manual',
    signal,
    headers: {
      ...(isForm ? {} : { 'content-type': 'application/json' }),
      ...(version === undefined ? {} : { 'if-match': '*' }),
      ...headers,
    },
    ...(body === undefined ? {} : { body: isForm ? body : JSON.stringify(body) }),
  });
};
const root = sendWith(send, senders.find(({ column }) => column === 'T admin')?.headers ?? {});

interface Answer {
  readonly status: number;
  readonly isRefused: boolean;
}
interface Row {
  readonly table: string;
  readonly name: string;
  readonly need: Need;
  readonly ask: (sender: Sender) => Promise<Answer>;
}

const queryOf = ({ token }: Sender): string =>
  `?cluster=orders${token === undefined ? '' : `&token=${token}`}`;

/** Handlers of open routes, and features that are turned off, also answer 401 or 403. That isn't about the sender's role. */
const ABOUT_THE_REQUEST = /"code":"(?:not-enabled|wrong-password|invalid-token)"/;

const routeRow = (route: Route): Row => {
  const access = accessOf(route);
  const need =
    route.isForClusterEditors === true ? 'edit orders' : route.isByCluster === true ? 'read orders' : access;
  const ask = async (sender: Sender): Promise<Answer> => {
    const plain = async () =>
      `${route.method.toUpperCase()} ${await pathFor(root, route.path.replace('{panel}', 'cluster'), 'orders')}`;
    // Other changes get a body that no route accepts, so that they change nothing.
    const [line, sent] =
      need === 'edit orders'
        ? await changeOf(root, route, 'orders')
        : [await plain(), route.method === 'get' ? {} : { body: 'invalid' }];
    const response = await send(line + queryOf(sender), { ...sent, headers: sender.headers });
    const { status } = response;
    if (status !== 401 && status !== 403) {
      await response.body?.cancel();
      if (need === 'edit orders' && !isTaken(route, response))
        throw new Error(`${line}: ${status}; \`changeOf\` needs a valid request for this route`);
      return { status, isRefused: false };
    }
    return { status, isRefused: !ABOUT_THE_REQUEST.test(await response.text()) || access === 'embed' };
  };
  return {
    table: access === 'embed' ? 'Embeds' : 'API',
    name: `${route.method.toUpperCase()} ${route.path}`,
    need,
    ask,
  };
};

/** The paths of all pages and public files, as in `/nodes/{node}`. */
const PAGES = [
  ...globSync('app/**/page.tsx').map((file) =>
    `/${file
      .split('/')
      .slice(1, -1)
      .filter((part) => !part.startsWith('('))
      .join('/')}`.replaceAll(/\[+(?:\.\.\.)?(\w+)\]+/g, '{$1}'),
  ),
  ...globSync('public/*').map((file) => file.slice('public'.length)),
].sort();
const OPEN_PAGES = ['/login', '/respond/{token}', '/quorate-panel.js', '/push-worker.js'];

const pageRow = (page: string): Row => {
  const isEmbed = page.startsWith('/embed/');
  const ask = async (sender: Sender): Promise<Answer> => {
    const address = await pathFor(root, page.replace('{panel}', 'cluster'), 'orders');
    const response = await send(`GET ${address}${queryOf(sender)}`, { headers: sender.headers });
    await response.arrayBuffer();
    const isToLogin = response.headers.get('location')?.includes('/login') ?? false;
    return { status: response.status, isRefused: isToLogin || response.status === 403 };
  };
  return {
    table: isEmbed ? 'Embeds' : 'Pages',
    name: `GET ${page}`,
    need: isEmbed ? 'embed' : OPEN_PAGES.includes(page) ? 'open' : 'read pages',
    ask,
  };
};

/** The ports of `listen_push` take API tokens only: browsers can't send to them. */
const portRow = (name: string, push: (headers: Sender['headers']) => Promise<Answer>): Row => ({
  table: 'Ports of `listen_push`',
  name,
  need: 'ingest',
  ask: ({ headers }) => push(headers),
});

const httpRow = ({ path: at }: Route): Row =>
  portRow(`HTTP ${at}`, async (headers) => {
    const response = await fetch(`http://127.0.0.1:${httpPort}${at}`, {
      method: 'POST',
      headers,
      body: 'invalid',
    });
    await response.arrayBuffer();
    return { status: response.status, isRefused: response.status === 401 || response.status === 403 };
  });

const GRPC_REFUSALS = [7, 16];
const grpcRow = (method: string): Row =>
  portRow(`gRPC ${method.split('.').at(-1)}`, async (headers) => {
    const session = connect(`http://127.0.0.1:${grpcPort}`);
    const call = session.request({
      ':method': 'POST',
      ':path': method,
      'content-type': 'application/grpc',
      ...headers,
    });
    let status = -1;
    for (const event of ['response', 'trailers'])
      call.on(event, (fields: Record<string, string>) => (status = Number(fields['grpc-status'] ?? status)));
    await once(call.end(Buffer.alloc(5)).resume(), 'end');
    session.destroy();
    return { status, isRefused: GRPC_REFUSALS.includes(status) };
  });

/** Logging out ends the sender's session. */
const isLogout = ({ name }: Row): boolean => name === 'DELETE /api/session';
const rows = [
  ...routes.map(routeRow),
  ...PAGES.map(pageRow),
  ...routes.filter((route) => accessOf(route) === 'ingest').map(httpRow),
  ...[
    '/opentelemetry.proto.collector.trace.v1.TraceService/Export',
    '/opentelemetry.proto.collector.logs.v1.LogsService/Export',
    '/zipkin.proto3.SpanService/Report',
  ].map(grpcRow),
];

const isPromised = ({ need, table }: Row, { may, headers }: Sender): boolean =>
  need === 'open' || (may.includes(need) && !(table.includes('listen_push') && 'cookie' in headers));

const setAnonymousReading = async (isOn: boolean): Promise<void> => {
  await writeFile(path.join(dataDir, 'quorate.yml'), configWith(isOn));
  await root('POST /-/reload');
  await eventually('the configuration is used', async () => (await send('GET /api/nodes')).ok === isOn);
};

const tableOf = (head: readonly string[], lines: readonly (readonly string[])[]): string =>
  [head, head.map(() => '-'), ...lines].map((cells) => `|${cells.join('|')}|`).join('\n');

try {
  await clusters.breakBoth(root);
  const cells = new Map(rows.map((row): [Row, string[]] => [row, []]));
  const wrong: string[] = [];
  for (const sender of senders) {
    await setAnonymousReading(sender.column === 'anon');
    for (const row of rows.toSorted((a, b) => Number(isLogout(a)) - Number(isLogout(b)))) {
      const { status, isRefused } = await row.ask(sender);
      if (isRefused === isPromised(row, sender))
        wrong.push(`- ${row.name} answers ${status} to ${sender.meaning}`);
      cells.get(row)?.push(isRefused ? String(status) : `✓${status}`);
    }
  }
  const tally = await checkPanelTokens(
    { editor: root, nobody: send, cookie },
    { each: 50, embed: 2000 },
    PAGES,
  );
  const tables = [...Map.groupBy(rows, ({ table }) => table)].map(
    ([title, own]) =>
      `## ${title}\n\n${tableOf(
        ['request', 'needs', ...senders.map(({ column }) => column)],
        own.map((row) => [`\`${row.name}\``, row.need, ...(cells.get(row) ?? [])]),
      )}`,
  );
  console.log(`${routes.length} routes, ${PAGES.length} pages and files, and ${rows.length - routes.length - PAGES.length} requests to push ports, each from ${senders.length} senders: **${rows.length * senders.length} answers, ${wrong.length} of them not as promised.**
${wrong.map((line) => `${line}\n`).join('')}
**The token of panel A never read data of panel B** in ${tally.requests} random requests to ${tally.routes.size} routes and pages. They vary the panel, its
parameters, their duplicates and encodings, and where the token is put. ${tally.served} of them were valid, and got A’s own data. The nodes, alerts and series of B’s
cluster contain a marker, which no response may have.

## How to read the tables

Quorate runs with accounts and the clusters \`orders\` and \`billing\`. Requests are about \`orders\`. Each cell is the status of a real response:

- \`✓\`: the sender got through. Changes that need \`edit orders\` are valid and are made. Other requests lack parameters or have an invalid body, so many get
  400 or 404 from their handler. ✓401 and ✓403 are about a wrong password or link, or a feature that is turned off. The admin API
  is turned off, and says so with 500, as Prometheus does.
- Without \`✓\`: the sender was rejected. 307 leads to the login page. gRPC has its own codes: 0 is OK, 7 permission denied, 16 unauthenticated.

Syslog and Kafka carry no tokens, and aren’t listed. The ports of \`listen_push\` ignore sessions, and answer ✓404 for data that only Quorate’s own address takes.

${tableOf(
  ['column', 'sender'],
  senders.map(({ column, meaning }) => [column, meaning]),
)}

${tables.join('\n\n')}`);
  process.exitCode = wrong.length === 0 ? 0 : 1;
} finally {
  await product.stop();
  await clusters.stop();
  await rm(dataDir, { recursive: true, force: true });
}

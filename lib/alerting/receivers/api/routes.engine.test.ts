import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import {
  answer,
  assertRejected,
  eventually,
  read,
  send,
  startQuorate,
} from '#lib/engine/testdata/quorate.ts';
import { serveWebhook } from '#lib/engine/testdata/servers.ts';

import { ReceiverPreviewSchema, ReceiverSchema, ReceiversSchema, ReceiverTestSchema } from './schema.ts';
import type { ReceiverDto } from './schema.ts';

const webhook = await serveWebhook(() => 503);
const other = await serveWebhook();
const quorate = await startQuorate({
  config: `
notify:
  route: { receiver: ops }
  receivers: [{ name: ops, webhook_configs: [{ url: "http://hook:hush@${webhook.address}/ops?sig=hush" }] }]
`,
});
after(async () => {
  await quorate.stop();
  await Promise.all([webhook.stop(), other.stop()]);
});

const SECRET_URL = `http://pager:hush@${webhook.address}/services/hush?sig=hush`;
const SHOWN_URL = `http://${webhook.address}/<secret>`;
const draft = { name: 'pager', url: SECRET_URL };
const create = (body: object): Promise<ReceiverDto> => read(ReceiverSchema, 'POST /api/receivers', { body });
const byName = async (name: string, query = ''): Promise<ReceiverDto | undefined> =>
  (await read(ReceiversSchema, `GET /api/receivers${query}`)).receivers.find(
    (receiver) => receiver.name === name,
  );

test('a receiver shows only the host of its URL; sending that back keeps the secret, and other hosts never get it', async () => {
  const { id, ...created } = await create(draft);
  assert.partialDeepStrictEqual(created, { url: SHOWN_URL, version: 1 });
  const renamed = await read(ReceiverSchema, `PUT /api/receivers/${id}`, {
    version: 1,
    body: { name: 'night', url: SHOWN_URL },
  });
  assert.partialDeepStrictEqual(renamed, { name: 'night', url: SHOWN_URL, version: 2 });

  for (const body of [{}, { draft: { ...draft, url: SHOWN_URL } }]) {
    const tested = await read(ReceiverTestSchema, `POST /api/receivers/${id}/test`, { body });
    assert.partialDeepStrictEqual(tested, { ok: false, status: 503 });
    const { url: used, authorization } = webhook.received.at(-1) ?? {};
    assert.deepEqual([used, authorization], ['/services/hush?sig=hush', `Basic ${btoa('pager:hush')}`]);
  }
  const elsewhere = { name: 'thief', url: `http://${other.address}/<secret>` };
  await assertRejected([
    [`PUT /api/receivers/${id}`, 400, 'bad-request', 'enter the whole URL', { version: 2, body: elsewhere }],
    [
      `POST /api/receivers/${id}/test`,
      400,
      'bad-request',
      'enter the whole URL',
      { body: { draft: elsewhere } },
    ],
    ['POST /api/receivers/test', 400, 'bad-request', 'enter the whole URL', { body: elsewhere }],
    ['POST /api/receivers', 400, 'bad-request', 'enter the whole URL', { body: elsewhere }],
  ]);
  assert.deepEqual(other.received, []);
  for (const path of [
    '/api/receivers',
    '/api/events?limit=1000',
    `/api/receivers?at=${new Date().toISOString()}`,
  ]) {
    const text = await (await send(`GET ${path}`)).text();
    assert.ok(!text.includes('hush'), path);
  }
});

test('the message of each type can be seen before it is sent, without secrets', async () => {
  const url = SECRET_URL;
  for (const [settings, to, content] of [
    [{ url }, SHOWN_URL, '"alertname": "QuorateTest"'],
    [
      { kind: 'slack', api_url: url },
      SHOWN_URL,
      '"title": "🔵 Info: Test notification from Quorate. This receiver works"',
    ],
    [{ kind: 'telegram', bot_token: 'hush', chat_id: '7' }, 'bot<secret>/sendMessage', '"chat_id": "7"'],
    [{ kind: 'pagerduty', routing_key: 'hush' }, 'events.pagerduty.com', '"routing_key": "<secret>"'],
    [
      {
        kind: 'email',
        to: 'a@h.example',
        from: 'b@h.example',
        smarthost: 'h.example:25',
        auth_password: 'hush',
      },
      'a@h.example',
      'Subject: 🔵 Info: Test notification from Quorate',
    ],
  ] as const) {
    const body = { name: 'x', ...settings };
    const preview = await read(ReceiverPreviewSchema, 'POST /api/receivers/preview', { body });
    assert.ok(preview.to.includes(to), preview.to);
    assert.ok(preview.content.includes(content), preview.content);
    assert.ok(!JSON.stringify(preview).includes('hush'));
  }
});

test('an edit that is based on an older version is rejected, and nothing is lost', async () => {
  const { id } = await create({ ...draft, name: 'shared' });
  const path = `/api/receivers/${id}`;
  const rename = (name: string) => ({ body: { ...draft, name } });
  assert.equal((await answer(`PUT ${path}`, { ...rename('mine'), version: 1 })).status, 200);
  await assertRejected([
    [`PUT ${path}`, 412, 'version-mismatch', 'at version 2, not 1', { ...rename('yours'), version: 1 }],
    [`PUT ${path}`, 428, 'version-missing', 'If-Match: "3"', rename('yours')],
    [
      `PUT ${path}`,
      400,
      'bad-request',
      'If-Match: ',
      { ...rename('yours'), headers: { 'if-match': 'latest' } },
    ],
    [`DELETE ${path}`, 412, 'version-mismatch', 'read it again', { version: 1 }],
  ]);
  assert.equal((await byName('mine'))?.version, 2);
  const at = new Date().toISOString();
  await eventually('the deletion is later', async () => Date.now() > Date.parse(at));
  assert.equal((await answer(`DELETE ${path}`, { version: 2 })).status, 204);
  assert.equal(await byName('mine'), undefined);
  assert.equal((await byName('mine', `?at=${at}`))?.url, SHOWN_URL, 'it is still there at a past time');
  await assertRejected([
    [`DELETE ${path}`, 404, 'not-found', `no receiver has the id "${id}"`, { version: 2 }],
  ]);
});

test('a receiver from the configuration file is listed, can be tested, and is changed there', async () => {
  const ops = await byName('ops');
  assert.deepEqual([ops?.source, ops?.url], ['file', SHOWN_URL]);
  const tested = await read(ReceiverTestSchema, `POST /api/receivers/${ops?.id}/test`, { body: {} });
  assert.equal(tested.status, 503);
  assert.equal(webhook.received.at(-1)?.url, '/ops?sig=hush');
  await assertRejected([
    [`PUT /api/receivers/${ops?.id}`, 409, 'read-only', 'configuration file', { version: 1, body: draft }],
    [`DELETE /api/receivers/${ops?.id}`, 409, 'read-only', 'configuration file', { version: 1 }],
  ]);
});

test('what is wrong with a receiver is named, with the field and how to correct it', () =>
  assertRejected([
    ['POST /api/receivers', 400, 'bad-request', /^name: /, { body: { url: SECRET_URL } }],
    [
      'POST /api/receivers',
      400,
      'bad-request',
      /^name: it must not contain the control character U\+200F/,
      { body: { ...draft, name: 'a\u200f' } },
    ],
    ['POST /api/receivers', 400, 'bad-request', /^url: /, { body: { ...draft, url: 'ftp://x' } }],
    ['POST /api/receivers', 400, 'bad-matcher', 'severity', { body: { ...draft, matchers: ['severity'] } }],
    [
      'POST /api/receivers',
      400,
      'bad-request',
      /^groupIntervalMs: /,
      { body: { ...draft, groupIntervalMs: 1 } },
    ],
    ['POST /api/receivers/nobody/test', 404, 'not-found', 'no receiver has the id "nobody"', { body: {} }],
    [
      'PUT /api/receivers/nobody',
      404,
      'not-found',
      'no receiver has the id "nobody"',
      { version: 1, body: draft },
    ],
  ]));

test('a blocked address gets no message', async () => {
  const body = { name: 'metadata', url: 'http://0.0.0.0:1/latest' };
  const tested = await read(ReceiverTestSchema, 'POST /api/receivers/test', { body });
  assert.deepEqual([tested.ok, tested.status], [false, null]);
  assert.match(tested.error ?? '', /is a blocked address/);
});

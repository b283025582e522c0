import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { test } from 'node:test';

import { resolved, startVendor } from './testdata/vendor.ts';

const TITLE = '🔴 Critical: kv-1 is down <1 min & counting (+1 more)';
const PAGE = 'https://monitor.example/alerts';
const SECOND = '🔴 Critical: Disk *full* on [kv-2]';
const LINKS = ['🔴 Critical: Disk \\*full\\* on \\[kv-2\\]', `[Details](${PAGE})`];

/** The requests as the documentation of each service describes them. */
const CASES: readonly (readonly [kind: string, settings: object, answer: string, body: object])[] = [
  [
    'mattermost',
    { webhook_url: '', channel: 'ops' },
    'ok',
    {
      channel: 'ops',
      text: `**[🔴 Critical: kv-1 is down \\<1 min & counting \\(+1 more\\)](${PAGE})**\n- ${LINKS.join('\n- ')}`,
    },
  ],
  [
    'googlechat',
    { webhook_url: '' },
    '{}',
    {
      text: `*${TITLE.replace('<', ' ')}*\n${SECOND}\n<${PAGE}|Details>`,
    },
  ],
  [
    'wecom',
    { url: '' },
    '{"errcode":0,"errmsg":"ok"}',
    { msgtype: 'markdown', markdown: { content: `**${TITLE}**\n${LINKS.join('\n')}` } },
  ],
  [
    'dingtalk',
    { url: '' },
    '{"errcode":0,"errmsg":"ok"}',
    {
      msgtype: 'markdown',
      markdown: { title: TITLE, text: `**Quorate ${TITLE}**\n- ${LINKS.join('\n- ')}` },
    },
  ],
  [
    'feishu',
    { url: '' },
    '{"code":0,"msg":"success"}',
    {
      msg_type: 'post',
      content: {
        post: {
          zh_cn: {
            title: `Quorate ${TITLE}`,
            content: [[{ tag: 'text', text: SECOND }], [{ tag: 'a', text: 'Details', href: PAGE }]],
          },
        },
      },
    },
  ],
];

for (const [kind, settings, answer, body] of CASES)
  test(`${kind}: the message is in the service's format`, async (t) => {
    const vendor = await startVendor(t, { status: 200, body: answer });
    const [name = ''] = Object.keys(settings);
    const sent = await vendor.send(kind, { ...settings, [name]: `${vendor.url}/hook?key=k` });
    assert.equal(sent.posted.error, null);
    assert.equal(sent.path, '/hook?key=k');
    assert.deepEqual(sent.body, body);
  });

for (const [kind, answer, says, isTemporary] of [
  ['wecom', '{"errcode":93000,"errmsg":"invalid webhook url"}', 'error 93000, check the webhook URL', false],
  ['wecom', '{"errcode":45009,"errmsg":"api freq out of limit"}', 'error 45009', true],
  ['wecom', '<html>', 'check the URL', false],
  ['dingtalk', '{"errcode":310000,"errmsg":"keywords not in content"}', 'keyword', false],
  ['dingtalk', '{"errcode":130101,"errmsg":"send too fast"}', 'error 130101', true],
  ['feishu', '{"code":19024,"msg":"Key Words Not Found"}', 'keyword', false],
  ['feishu', '{"code":11232,"msg":"frequency limited"}', 'error 11232', true],
  ['slack', '{"ok":false,"error":"not_in_channel"}', 'not_in_channel', false],
  ['slack', '{"ok":false,"error":"ratelimited"}', 'ratelimited', true],
] as const)
  test(`${kind}: an error with status 200 is an error: ${says}`, async (t) => {
    const vendor = await startVendor(t, { status: 200, body: answer });
    const { posted } = await vendor.send(kind, { url: `${vendor.url}/hook`, api_url: vendor.url });
    assert.match(String(posted.error), new RegExp(`rejected the message: .*${says}`));
    assert.equal(posted.isTemporary, isTemporary);
  });

/** As the documentation of DingTalk and Feishu computes them. */
const signatureOf = (key: string, text: string): string =>
  createHmac('sha256', key).update(text).digest('base64');

test('dingtalk: the address has a signature of the current time', async (t) => {
  const vendor = await startVendor(t, { status: 200, body: '{"errcode":0}' });
  const { path = '' } = await vendor.send('dingtalk', {
    url: `${vendor.url}/hook?access_token=k`,
    secret: 'SEC1',
  });
  const query = new URL(path, vendor.url).searchParams;
  const at = query.get('timestamp') ?? '';
  assert.match(at, /^\d{13}$/);
  assert.deepEqual([query.get('access_token'), query.get('sign')], ['k', signatureOf('SEC1', `${at}\nSEC1`)]);
});

test('feishu: the message has a signature of the current time', async (t) => {
  const vendor = await startVendor(t, { status: 200, body: '{"code":0}' });
  const { body } = await vendor.send('feishu', { url: `${vendor.url}/hook`, secret: 'S' });
  const { timestamp, sign } = body as { readonly timestamp: string; readonly sign: string };
  assert.match(timestamp, /^\d{10}$/);
  assert.equal(sign, signatureOf(`${timestamp}\nS`, ''));
});

test('gotify: the token is in the header, and the priority falls when all is over', async (t) => {
  const vendor = await startVendor(t);
  const settings = { url: `${vendor.url}/push/`, token: 'secret' };
  const { path, headers, body } = await vendor.send('gotify', settings);
  assert.deepEqual([path, headers?.authorization], ['/push/message', 'Bearer secret']);
  assert.partialDeepStrictEqual(body, { title: TITLE, message: LINKS.join('  \n'), priority: 8 });
  assert.partialDeepStrictEqual((await vendor.send('gotify', settings, resolved)).body, { priority: 4 });
});

test('opsgenie: a group of alerts is one alert, which ends with them', async (t) => {
  const vendor = await startVendor(t, { status: 202, body: '{}' });
  const settings = { api_key: 'k', api_url: `${vendor.url}/`, tags: 'db, night' };
  const made = await vendor.send('opsgenie', settings);
  assert.deepEqual([made.path, made.headers?.authorization], ['/v2/alerts', 'GenieKey k']);
  assert.partialDeepStrictEqual(made.body, {
    message: TITLE.replace('🔴 ', ''),
    priority: 'P1',
    tags: ['db', 'night'],
    details: { severity: 'critical' },
  });
  const { alias } = made.body as { readonly alias: string };
  const closed = await vendor.send('opsgenie', settings, resolved);
  assert.equal(closed.path, `/v2/alerts/${alias}/close?identifierType=alias`);
});

test('pushover: firing alerts repeat until somebody confirms them', async (t) => {
  const vendor = await startVendor(t, { status: 200, body: '{"status":1}' });
  const settings = { user_key: 'u', token: 't', api_url: `${vendor.url}/1/messages.json`, retry: '2m' };
  const { body } = await vendor.send('pushover', settings);
  assert.partialDeepStrictEqual(body, {
    user: 'u',
    token: 't',
    title: TITLE,
    priority: 2,
    retry: 120,
    expire: 3600,
  });
  const over = await vendor.send('pushover', settings, resolved);
  assert.partialDeepStrictEqual(over.body, { priority: 0 });
  assert.ok(!('retry' in (over.body as object)));
});

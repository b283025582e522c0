import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { after, test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

import type { WebhookPayload } from '../notify/payload.ts';
import { isPassing } from '../notify/service/delivery.ts';
import { createNotificationSender } from '../notify/service/notification-sender.ts';
import { previewOf } from './service/receiver-preview.ts';
import { startDestinations } from './testdata/destinations.ts';
import { firing, flood, resolved, startVendor } from './testdata/vendor.ts';

const { http, https, requests, mails, mailServer, stop } = await startDestinations();
const sender = createNotificationSender();
after(stop);
after(sender.close);

const integrationOf = (type: string, entry: object, global = {}) => {
  const notify = {
    global,
    route: { receiver: 'ops' },
    receivers: [{ name: 'ops', [`${type}_configs`]: [entry] }],
  };
  const loaded = loadConfig(JSON.stringify({ notify }), null);
  assert.ok(loaded.ok, JSON.stringify(loaded));
  return loaded.config.notify?.receivers[0]?.integrations[0] ?? assert.fail();
};

/** Sends a message with an entry of the configuration file. @returns the outcome, and what arrived */
const send = async (type: string, entry: object, message: WebhookPayload = firing, global = {}) => {
  const delivery = { ...integrationOf(type, entry, global), message, key: 'k' };
  const posted = await sender.send(delivery, new AbortController().signal);
  const [request] = requests.splice(0);
  const body: Record<string, unknown> = JSON.parse(request?.body ?? '{}');
  return { posted, request, body, to: mails.splice(0).flatMap(({ to }) => to) };
};

const MAIL = { from: 'quorate@example.com', to: 'a@example.com', require_tls: false };
const SEVERITY = '{{ .CommonLabels.severity }}';

for (const responseCode of [450, 550])
  test(`one recipient refused with ${responseCode} is a failure, and the next attempt is only for that one`, async () => {
    let refused = 'b@example.com';
    const smarthost = await mailServer({
      onRcptTo: ({ address }, _session, done) =>
        done(address === refused ? Object.assign(new Error('no'), { responseCode }) : undefined),
    });
    const entry = { ...MAIL, smarthost, to: 'a@example.com, b@example.com' };
    const { posted, to } = await send('email', entry);
    assert.match(String(posted.error), /b@example.com was refused: \d50 no/);
    assert.deepEqual([isPassing(posted), to], [responseCode === 450, ['a@example.com']]);
    assert.equal((await send('email', entry)).posted.error, posted.error);
    refused = '';
    const second = await send('email', entry);
    assert.deepEqual([second.posted.error, second.to], [null, ['b@example.com']]);
    assert.equal((await send('email', entry)).to.length, 2, 'a repetition is for all');
  });

test('a destination that a template leaves empty is a final failure that names the setting', async () => {
  const missing = '{{ .CommonLabels.team }}';
  for (const [type, entry, name, value] of [
    ['email', { ...MAIL, smarthost: await mailServer({}) }, 'to', `${missing}@example.com`],
    ['pagerduty', { url: http }, 'routing_key', missing],
    ['opsgenie', { api_url: http }, 'api_key', missing],
    ['pushover', { api_url: http, token: 't' }, 'user_key', missing],
    ['webhook', {}, 'url', `${http}/{{ .Nope }}`],
  ] as const) {
    const { posted, request, to } = await send(type, { ...entry, [name]: value });
    assert.deepEqual(
      [posted.error?.split(':')[0], isPassing(posted), request, to],
      [name, false, undefined, []],
    );
  }
});

test('an unknown certificate is refused where TLS is required, and broken TLS is skipped where it isn’t', async () => {
  const mail = await send('email', { ...MAIL, smarthost: await mailServer({}), require_tls: true });
  assert.match(String(mail.posted.error), /self-signed/);
  assert.match(String((await send('webhook', { url: https })).posted.error), /self-signed/);
  const entry = {
    ...MAIL,
    smarthost: await mailServer({ maxVersion: 'TLSv1.2' }),
    tls_config: { min_version: 'TLS13' },
  };
  assert.deepEqual((await send('email', entry)).to, ['a@example.com']);
  assert.deepEqual((await send('email', { ...entry, auth_username: 'u', auth_password: 'p' })).to, []);
});

test('only redirects that keep the message are followed, and other origins get no credentials', async () => {
  const own = {
    bearer_token: 't',
    http_headers: { 'X-Key': { secrets: ['k'] } },
    tls_config: { insecure_skip_verify: true },
  };
  const { request, body } = await send('webhook', {
    url: `${http}/moved/308?to=${https}/b`,
    http_config: own,
  });
  assert.deepEqual(
    [body.status, request?.headers.authorization, request?.headers['x-key']],
    ['firing', undefined, undefined],
  );
  for (const entry of [
    { url: `${http}/moved/302?to=/b` },
    { url: `${http}/moved/307?to=` },
    { url: `${https}/moved/307?to=${http}`, http_config: own },
    { url: `${http}/moved/307?to=/b`, http_config: { follow_redirects: false } },
  ])
    assert.match(String((await send('webhook', entry)).posted.error), /a redirect to/, entry.url);
});

test('a proxy that never answers is given up, and isn’t bypassed', async (t) => {
  const server = createServer((socket) => socket.on('error', () => undefined).resume()).listen(
    0,
    '127.0.0.1',
  );
  await once(server, 'listening');
  t.after(() => server.close());
  const proxy = { proxy_url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
  for (const url of [http, https]) {
    const { posted, request } = await send('webhook', { url, timeout: '100ms', http_config: proxy });
    assert.deepEqual([posted.error, request], ['no answer within 0.1 s', undefined]);
  }
});

test('PagerDuty: a service key uses version 1 of the API', async () => {
  const { request, body } = await send('pagerduty', { service_key: SEVERITY, url: `${http}/v2/enqueue` });
  assert.equal(request?.line, 'POST /generic/2010-04-15/create_event.json');
  assert.partialDeepStrictEqual(body, {
    service_key: 'critical',
    event_type: 'trigger',
    details: { labels: firing.commonLabels },
  });
});

test('Pushover: keys are templates, and durations become seconds', async () => {
  const entry = {
    api_url: http,
    user_key: SEVERITY,
    token: SEVERITY,
    retry: '1.5m',
    ttl: '2h',
    monospace: true,
  };
  assert.partialDeepStrictEqual((await send('pushover', entry)).body, {
    user: 'critical',
    token: 'critical',
    retry: 90,
    expire: 3600,
    ttl: 7200,
    monospace: 1,
  });
});

test('Slack: the global token is only for entries without an address of their own', async () => {
  const global = { slack_app_token: 'bot', slack_app_url: http };
  assert.equal((await send('slack', {}, firing, global)).request?.headers.authorization, 'Bearer bot');
  const { request } = await send('slack', { api_url: `${http}/own` }, firing, global);
  assert.deepEqual([request?.line, request?.headers.authorization], ['POST /own', undefined]);
});

test('the query of an address stays', async () => {
  const url = `${http}/ops?auth=abc`;
  for (const [type, entry, path] of [
    ['ntfy', { url }, '/'],
    ['gotify', { url, token: 't' }, '/ops/message'],
    ['alertmanager', { url }, '/ops/api/v2/alerts'],
    ['opsgenie', { api_url: url, api_key: 'k' }, '/ops/v2/alerts'],
  ] as const)
    assert.equal((await send(type, entry)).request?.line, `POST ${path}?auth=abc`);
});

test('Telegram: markup that is too long or refused gives way to the default text', async (t) => {
  const message = '{{ range .Alerts }}<b>Disk of {{ .Labels.instance }}</b>{{ end }}';
  const entry = { api_url: http, bot_token: '1:A', chat_id: 1, message };
  assert.match(String((await send('telegram', entry, flood('x'))).body.text), /^<b>🔴 Critical: x/);
  const vendor = await startVendor(t, { status: 400, body: 'can’t parse entities' });
  await vendor.send('telegram', { ...entry, api_url: vendor.url });
  assert.deepEqual(
    vendor.requests.map(({ body }) => JSON.stringify(body).includes('Critical')),
    [false, true],
  );
});

test('Telegram: an edit that changes nothing is no new message', async (t) => {
  const answer = { status: 200, body: '{"result":{"message_id":7}}' };
  const vendor = await startVendor(t, answer);
  const integration = integrationOf('telegram', {
    api_url: vendor.url,
    bot_token: '1:A',
    chat_id: 1,
    message: 'same',
  });
  const post = (postId: string | null) =>
    sender.send({ ...integration, message: firing, key: 'k', incident: { postId } }, t.signal);
  const id = (await post(null)).post?.id ?? null;
  Object.assign(answer, { status: 400, body: '{"description":"Bad Request: message is not modified"}' });
  assert.partialDeepStrictEqual(await post(id), { error: null, post: { id, isUpdate: true } });
  assert.deepEqual(
    vendor.requests.map(({ path }) => path),
    ['/bot1:A/sendMessage', '/bot1:A/editMessageText'],
  );
});

test('a preview shows no secret of the file', () => {
  for (const [type, entry] of [
    ['pagerduty', { url: http, service_key: 'hush' }],
    ['slack', { app_url: http, app_token: 'hush' }],
    ['webhook', { url: `${http}/hush/${SEVERITY}`, payload: { token: 'hush' } }],
    ['webhook', { url: http, payload: '{"token": "hush", "status": "{{ .Status }}"}' }],
    ['ntfy', { url: `${http}/ops?auth=hush` }],
  ] as const)
    assert.doesNotMatch(
      JSON.stringify(previewOf({ name: 'ops' }, integrationOf(type, entry), 0, http)),
      /hush/,
    );
});

test('VictorOps: an unknown message type pages, and the end recovers the same entity', async () => {
  const entry = { api_url: http, api_key: 'k', routing_key: `${SEVERITY}/a`, message_type: 'RECOVERY' };
  const { request, body } = await send('victorops', entry);
  assert.match(String(request?.line), /\/k\/critical%2Fa$/);
  assert.equal(body.message_type, 'CRITICAL');
  const warning = { ...entry, message_type: 'WARNING' };
  assert.equal((await send('victorops', warning)).body.message_type, 'WARNING');
  assert.partialDeepStrictEqual((await send('victorops', warning, resolved)).body, {
    message_type: 'RECOVERY',
    entity_id: body.entity_id,
  });
});

test('Webex: a long text is cut between characters', async () => {
  const { request, body } = await send('webex', {
    api_url: http,
    room_id: 'r',
    bot_token: 't',
    message: '满'.repeat(3000),
  });
  assert.deepEqual([request?.headers.authorization, body.markdown], ['Bearer t', `${'满'.repeat(2478)}…`]);
});

test('Rocket.Chat and Teams connectors can refuse a message with status 200', async (t) => {
  const chat = await startVendor(t, { status: 200, body: '{"success":false}' });
  const entry = { api_url: chat.url, token_id: 'u', token: 't', channel: '#a' };
  const { posted, headers } = await chat.send('rocketchat', entry);
  assert.partialDeepStrictEqual(headers, { 'x-user-id': 'u', 'x-auth-token': 't' });
  assert.match(String(posted.error), /rejected the message/);
  assert.equal((await send('rocketchat', { ...entry, api_url: http })).posted.error, null);
  const teams = await startVendor(t, {
    status: 200,
    body: 'Microsoft Teams endpoint returned HTTP error 429',
  });
  assert.partialDeepStrictEqual((await send('msteams', { webhook_url: teams.url })).posted, {
    isTemporary: true,
  });
});

import assert from 'node:assert/strict';
import { test } from 'node:test';

import * as fc from 'fast-check';

import { shorten } from '#lib/model/strings/shorten.ts';

import { noticeIn } from '../notice/notice.ts';
import { mayRepeat } from '../notify/payload.ts';
import type { WebhookPayload } from '../notify/payload.ts';
import { importedTitle } from './imported-title.ts';
import { MARKDOWN } from './markup.ts';
import { RECEIVER_TYPES, receiverTypeOf } from './registry.ts';
import { firing, flood, resolved } from './testdata/vendor.ts';
import { textsOf } from './text.ts';

/** Settings of each type that are valid. */
const SETTINGS: Readonly<Record<string, object>> = {
  webhook: { url: 'http://h.example/' },
  slack: { api_url: 'http://h.example/' },
  discord: { webhook_url: 'http://h.example/' },
  msteams: { webhook_url: 'http://h.example/' },
  telegram: { bot_token: '1:A', chat_id: '1' },
  pagerduty: { routing_key: 'k' },
  ntfy: { url: 'http://h.example/topic' },
  email: { to: 'a@h.example', from: 'b@h.example', smarthost: 'h.example:25' },
  opsgenie: { api_key: 'k' },
  pushover: { user_key: 'u', token: 't' },
  mattermost: { webhook_url: 'http://h.example/' },
  googlechat: { webhook_url: 'http://h.example/' },
  gotify: { url: 'http://h.example/', token: 't' },
  wecom: { url: 'http://h.example/' },
  dingtalk: { url: 'http://h.example/' },
  feishu: { url: 'http://h.example/' },
  alertmanager: { url: 'http://h.example/' },
  webpush: { endpoint: 'http://h.example/', p256dh: 'k'.repeat(87), auth: 'a'.repeat(22) },
  webex: { api_url: 'http://h.example/', room_id: 'r' },
  victorops: { api_url: 'http://h.example/', api_key: 'k', routing_key: 'r' },
  rocketchat: { api_url: 'http://h.example/', token_id: 'u', token: 't', channel: '#a' },
  incidentio: { url: 'http://h.example/' },
  teamsconnector: { webhook_url: 'http://h.example/' },
};

const requestOf = (kind: string, message: WebhookPayload, notice = noticeIn(message)): object => {
  const request = receiverTypeOf(kind).request(SETTINGS[kind], message, 0, { notice });
  if ('mail' in request) return request.mail;
  const { atSending, body } = { ...request, ...request.withButton };
  return atSending?.(0, () => '').body ?? body;
};

const bytesOf = (value: unknown): number =>
  Buffer.byteLength(typeof value === 'string' ? value : JSON.stringify(value));

/** The texts with a name, wherever they are in a request. */
const textsIn = (value: unknown, name: string): string[] => {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, part]) =>
    key === name && typeof part === 'string' ? [part] : textsIn(part, name),
  );
};

/** What the services reject, by their documentation: the longest texts with a name, in characters or bytes. */
const LIMITS: readonly (readonly [kind: string, name: string | null, size: number, isBytes: boolean])[] = [
  ['discord', 'title', 256, false],
  ['discord', 'description', 4096, false],
  ['msteams', null, 28_000, true],
  ['telegram', 'text', 4096, false],
  ['pagerduty', 'summary', 1024, false],
  ['pagerduty', null, 512_000, true],
  ['ntfy', 'message', 4096, true],
  ['opsgenie', 'message', 130, false],
  ['opsgenie', 'description', 15_000, false],
  ['pushover', 'title', 250, false],
  ['pushover', 'message', 1024, false],
  ['googlechat', null, 32_000, true],
  ['wecom', 'content', 4096, true],
  ['feishu', null, 20_000, true],
  ['dingtalk', null, 20_000, true],
  ['mattermost', 'text', 16_383, false],
  ['webpush', null, 3993, true],
  ['webex', 'markdown', 7439, true],
  ['victorops', 'state_message', 20_480, false],
  ['incidentio', null, 524_288, true],
  ['teamsconnector', null, 28_000, true],
];

const alertOf = (name: string, summary: string, generatorURL: string): WebhookPayload['alerts'][number] => ({
  status: 'firing',
  labels: { alertname: name },
  annotations: { summary },
  startsAt: '2026-03-01T10:00:00.000Z',
  endsAt: '0001-01-01T00:00:00Z',
  generatorURL,
  fingerprint: '0',
});

const text = fc.oneof(
  fc.string({ unit: fc.constantFrom('磁', '盘', 'é', '🦊', 'a', '*', '<', '"', '\n'), maxLength: 400 }),
  fc.constant('满'.repeat(5000)),
  fc.constant('x'),
);
const messages = fc
  .record({
    names: fc.array(text, { minLength: 1, maxLength: 5 }),
    summaries: fc.array(text, { minLength: 1, maxLength: 5 }),
    url: fc.constantFrom('', 'http://h.example/r', `http://h.example/rules/${'r'.repeat(80)}`),
    annotations: fc.record(
      { description: text, runbook_url: fc.constant('http://h.example/b') },
      { requiredKeys: [] },
    ),
    place: fc.record({ cluster: text, node: text }, { requiredKeys: [] }),
    count: fc.constantFrom(1, 20, 500),
    link: fc.constantFrom({}, { acknowledgeURL: `http://h.example/respond/${'t'.repeat(90)}` }),
  })
  .map(({ names, summaries, url, count, link, annotations, place }): WebhookPayload => ({
    ...firing,
    ...link,
    alerts: Array.from({ length: count }, (_, i) =>
      alertOf(names[i % names.length] ?? '', summaries[i % summaries.length] ?? '', url),
    ).map((alert) => ({
      ...alert,
      labels: { ...alert.labels, ...place },
      annotations: { ...alert.annotations, ...annotations },
    })),
    commonLabels: place,
    truncatedAlerts: count === 500 ? 3 : 0,
  }));

test('without an address of Quorate, no receiver gets a link, nor what is left of one', () => {
  const message = {
    ...firing,
    alerts: firing.alerts.map((alert) => ({ ...alert, generatorURL: '' })),
    externalURL: '',
    acknowledgeToken: 'a.b.c',
  };
  for (const { kind } of RECEIVER_TYPES) {
    const request = JSON.stringify(requestOf(kind, message));
    assert.match(request, /kv-1 is down/, kind);
    assert.doesNotMatch(
      request,
      /\/alerts|\/respond|\]\(\)|<\||href=|OpenUrl|"(?:url|source|click)":""/,
      kind,
    );
  }
  assert.deepEqual(textsIn(requestOf('webpush', message), 'token'), ['a.b.c']);
  assert.deepEqual(textsIn(requestOf('alertmanager', message), 'endsAt')[0], '1970-01-02T00:00:00.000Z');
});

test('no message is longer than its service accepts, however many alerts there are and whatever they say', async () => {
  await fc.assert(
    fc.property(messages, (message) => {
      const notice = noticeIn(message);
      for (const [kind, name, limit, isBytes] of LIMITS) {
        const request = requestOf(kind, message, notice);
        const parts = name === null ? [request] : textsIn(request, name);
        assert.ok(parts.length > 0, `${kind} has ${name}`);
        for (const part of parts) {
          const size = isBytes ? bytesOf(part) : [...String(part)].length;
          assert.ok(size <= limit, `${kind}: ${name ?? 'request'} of ${size}`);
        }
      }
    }),
    { numRuns: 40 },
  );
});

test('every type of receiver says what fires, and says when they are over', () => {
  assert.deepEqual(
    Object.keys(SETTINGS),
    RECEIVER_TYPES.map(({ kind }) => kind),
  );
  for (const { kind } of RECEIVER_TYPES) {
    const sent = JSON.stringify(requestOf(kind, firing));
    assert.match(sent, /kv-1 is down/, kind);
    assert.match(sent, /Disk .*full/, kind);
    if (kind !== 'opsgenie' && kind !== 'alertmanager')
      assert.match(JSON.stringify(requestOf(kind, resolved)), /resolve/i, kind);
  }
});

test('every type of receiver keeps the token that acknowledges or silences, however many alerts there are', () => {
  for (const { kind } of RECEIVER_TYPES)
    assert.match(JSON.stringify(requestOf(kind, flood('满'))), /t{90}/, kind);
});

test('names and links of alerts can’t mention everybody in a chat', () => {
  const mentions = '<!channel><users/all>';
  const message = { ...firing, alerts: [alertOf(mentions, mentions, `http://h.example/>${mentions}`)] };
  for (const kind of ['slack', 'googlechat'])
    assert.doesNotMatch(JSON.stringify(requestOf(kind, message)), /<!channel|<users/, kind);
  const card = requestOf('feishu', { ...message, acknowledgeURL: 'http://h.example/respond/t' });
  assert.doesNotMatch(textsIn(card, 'content').at(1) ?? '<', /</);
});

test('an alert of another program that has no page of its own links to the alerts of Quorate', () => {
  const message = { ...firing, alerts: [alertOf('Backup', 'Backup failed', '')] };
  const url = 'https://monitor.example/alerts';
  const expected: Readonly<Record<string, string>> = {
    slack: `<${url}|Details>`,
    googlechat: `<${url}|Details>`,
    discord: `[Details](${url})`,
    telegram: `<a href="${url}">Details</a>`,
    pagerduty: `Details ${url}`,
  };
  for (const [kind, line] of Object.entries(expected))
    assert.ok(JSON.stringify(requestOf(kind, message)).includes(JSON.stringify(line).slice(1, -1)), kind);
});

test('Feishu: the line that counts the other alerts is no link', () => {
  const alerts = Array.from({ length: 400 }, (_, i) =>
    alertOf('A', `Disk ${i} is full`, `http://h.example/${i}`),
  );
  const body = requestOf('feishu', { ...firing, alerts, truncatedAlerts: 7 });
  const hrefs = textsIn(body, 'href');
  const lines = textsIn(body, 'text');
  assert.equal(lines.length, hrefs.length + 1);
  assert.equal(lines.at(-2), `… and ${407 - hrefs.length} more`);
  assert.deepEqual(
    hrefs,
    hrefs.map((_, i) => `http://h.example/${(i + 1) % hrefs.length}`),
  );
});

test('an alert is described by its summary, its description or its labels, and says if it is over', () => {
  const of = (annotations: Record<string, string>, status: 'firing' | 'resolved' = 'firing') => ({
    ...alertOf('A', '', 'u'),
    labels: { alertname: 'A', node: 'n1', job: 'j' },
    endsAt: '2026-03-01T10:01:00.000Z',
    annotations,
    status,
  });
  const alerts = [
    of({ summary: 's', description: 'd' }),
    of({ description: 'd' }),
    of({}),
    of({}, 'resolved'),
  ];
  const message = { ...firing, alerts };
  const texts = textsOf(noticeIn(message), message);
  assert.deepEqual(
    [texts.title, ...texts.plain(1000).split('\n')],
    [
      '🔴 Alert: s (n1) (+2 more)',
      'd',
      '🔴 Alert: A (n1)',
      '🔴 Alert: A (n1) · job=j',
      '✅ Resolved after 1 min: A (n1)',
    ],
  );
});

test('the title for an alertmanager.yml names three kinds of alerts, and counts those that fire', () => {
  const named = (...names: readonly string[]) => names.map((name) => alertOf(name, '', ''));
  const titles = [
    { alerts: named('A', 'A', 'B') },
    { alerts: named('A', 'B', 'C', 'D', 'E') },
    { alerts: named('A'), truncatedAlerts: 2 },
    { alerts: named('A'), status: 'resolved' as const },
    { alerts: named('x'.repeat(500)) },
    { alerts: [{ ...alertOf('', '', ''), labels: {} }] },
  ].map((part) => importedTitle({ ...firing, ...part }));
  assert.deepEqual(titles, [
    '[FIRING:3] A, B',
    '[FIRING:5] A, B, C and 2 more',
    '[FIRING:1+] A',
    '[RESOLVED] A',
    `[FIRING:1] ${'x'.repeat(99)}…`,
    '[FIRING:1] alert',
  ]);
});

test('a text is shortened to whole characters, and a link keeps its text and address apart', () => {
  assert.equal(shorten('🦊🦊🦊', 3), '🦊🦊🦊');
  assert.equal(shorten('🦊🦊🦊🦊', 3), '🦊🦊…');
  assert.equal(MARKDOWN.link('a](b) `c`', 'http://h/x(1)'), '[a\\]\\(b\\) \\`c\\`](http://h/x(1%29)');
});

test('every type of receiver says where the worst alert is, why it fires and what to do', () => {
  const labels = { alertname: 'NodeDown', severity: 'critical', cluster: 'orders', node: 'db7' };
  const annotations = {
    summary: 'A member is down.',
    description: 'Connection refused. One more failure loses the quorum.',
    runbook_url: 'https://wiki.example/node_down',
  };
  const others = Array.from({ length: 400 }, () => alertOf('Slow', 'It is slow.', ''));
  for (const url of ['', `http://h.example/${'q'.repeat(5000)}`])
    for (const { kind } of RECEIVER_TYPES) {
      const alerts = [...others, { ...alertOf('', '', url), labels, annotations }];
      const sent = JSON.stringify(requestOf(kind, { ...firing, alerts }));
      for (const part of [
        'orders',
        'db7',
        'A member is down',
        annotations.description,
        annotations.runbook_url,
      ])
        assert.ok(sent.includes(part), `${kind}: ${part}`);
    }
  const alone = {
    ...firing,
    alerts: [{ ...alertOf('NodeDown', '', ''), labels, annotations }],
    commonLabels: labels,
    commonAnnotations: annotations,
  };
  assert.deepEqual(textsIn(requestOf('pagerduty', alone), 'summary'), [
    'Critical: A member is down (orders, db7)',
  ]);
});

test('Discord: the summary stands beside its link, and a URL in it stays whole', () => {
  const alerts = [
    alertOf('A', 'First', ''),
    alertOf('A', 'Disk > 90% (db_1) http://h.example/a_b', 'http://h.example/r'),
  ];
  assert.deepEqual(textsIn(requestOf('discord', { ...firing, alerts }), 'description'), [
    '🔴 Alert: Disk > 90% (db\\_1) http://h.example/a_b [→](http://h.example/r)\n[Details](https://monitor.example/alerts)',
  ]);
});

test('every type says when a message may repeat, and only then', () => {
  for (const { kind } of RECEIVER_TYPES) {
    assert.match(JSON.stringify(requestOf(kind, mayRepeat(firing))), /may repeat/, kind);
    assert.doesNotMatch(JSON.stringify(requestOf(kind, firing)), /may repeat/, kind);
  }
});

const requestWith = (kind: string, settings: object, severity: string, notice = {}) => {
  const message = {
    ...firing,
    alerts: firing.alerts.slice(0, 1).map((alert) => ({ ...alert, labels: { ...alert.labels, severity } })),
  };
  const context = { notice: { ...noticeIn(message), ...notice } };
  return JSON.stringify(
    receiverTypeOf(kind).request({ ...SETTINGS[kind], ...settings }, message, 0, context),
  );
};

test('a warning has another color or type than an outage', () => {
  const marks = {
    slack: /"color":"(.*?)"/,
    discord: /"color":(\d+)/,
    msteams: /"color":"(.*?)"/,
    rocketchat: /"color":"(.*?)"/,
    teamsconnector: /"themeColor":"(.*?)"/,
    email: /border-top:4px solid (#\w+)/,
    victorops: /"message_type":"(.*?)"/,
    webpush: /"urgency":"(.*?)"/,
  };
  for (const [kind, mark] of Object.entries(marks)) {
    const [critical, warning] = ['critical', 'warning'].map(
      (each) => mark.exec(requestWith(kind, {}, each))?.[1],
    );
    assert.notEqual(critical ?? assert.fail(kind), warning ?? assert.fail(kind), kind);
  }
});

test('with a title of the user, or one like Alertmanager’s, the text still says what happened', () => {
  assert.match(
    requestWith('slack', { title: 'Look' }, 'critical'),
    /"title":"Look".*"text":"🔴 Critical: kv-1 is down/,
  );
  const imported = { isImported: true };
  assert.match(
    requestWith('slack', {}, 'critical', imported),
    /"title":"\[FIRING:1\] NodeDown".*"text":"🔴 Critical: kv-1/,
  );
  assert.match(requestWith('victorops', {}, 'warning', imported), /"message_type":"CRITICAL"/);
});

test('what alerts say is text in a mail, and only web addresses become links', () => {
  const alert = {
    ...alertOf('A', '<img src=x>', 'javascript:alert(1)'),
    annotations: { summary: '<img src=x>', description: '</p><script>', runbook_url: 'javascript:1' },
  };
  const [html = ''] = textsIn(
    requestOf('email', { ...firing, receiver: '<b>', alerts: [alert, alert] }),
    'html',
  );
  assert.match(html, /&lt;img src=x&gt;/);
  assert.doesNotMatch(html, /<img|<script|<b>|javascript:/);
});

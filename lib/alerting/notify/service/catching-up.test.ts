import assert from 'node:assert/strict';
import { json } from 'node:stream/consumers';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { followFailingReceivers } from '#lib/alerting/receivers/service/failing-receivers.ts';
import { configOf, freshFolder, start } from '#lib/detection/service/testdata/monitor.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import type { Ms } from '#lib/model/time.ts';

import type { WebhookPayload } from '../payload.ts';

const MINUTE: Ms = 60_000;
const named = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${prefix}${i}`);

/** A monitor with one group for each node. Its webhook notes messages as `a b!`, where `!` marks a resolution. */
const open = async (t: TestContext, isChat = false) => {
  const warnings = t.mock.method(console, 'warn', () => undefined);
  const accepted: string[] = [];
  /** `answer` returns 0 to close the connection without a response. */
  const hook = { requests: 0, summary: '', answer: (_text: string): number => 200 };
  const server = await serve(async (request, response) => {
    const body = (await json(request)) as Partial<WebhookPayload>;
    const { alerts = [] } = body;
    const text = isChat
      ? JSON.stringify(body)
      : alerts.map(({ labels, status }) => `${labels.node}${status === 'resolved' ? '!' : ''}`).join(' ');
    hook.requests += 1;
    hook.summary = alerts[0]?.annotations.summary ?? '';
    const status = hook.answer(text);
    if (status === 200) accepted.push(text);
    if (status === 0) response.destroy();
    else response.writeHead(status).end();
  });
  t.after(server.stop);
  const url = `http://${server.address}/`;
  const integration = isChat
    ? { slack_configs: [{ api_url: url, send_resolved: true }] }
    : { webhook_configs: [{ url }] };
  const notify = {
    route: { receiver: 'ops', group_by: ['node'], group_wait: '5s' },
    receivers: [{ name: 'ops', ...integration }],
  };
  const monitor = await start(freshFolder(), configOf(JSON.stringify({ notify })));
  t.after(monitor.stop);
  const { alerting, clock } = monitor;
  const post = (severity: string, nodes: readonly string[], forMs: Ms, summary = ''): Promise<void> =>
    alerting.alerts.post(
      nodes.map((node) => ({
        labels: { alertname: 'Down', node, severity },
        annotations: { summary },
        startsAt: clock.now,
        endsAt: clock.now + forMs,
        generatorUrl: '',
      })),
    );
  const failing = followFailingReceivers();
  const troubles = new Set<string>();
  return {
    ...monitor,
    hook,
    warnings,
    troubles,
    fire: (severity: string, nodes: readonly string[], summary?: string) =>
      post(severity, nodes, 600 * MINUTE, summary),
    resolve: (severity: string, nodes: readonly string[]) => post(severity, nodes, 0),
    /** @returns what the webhook has accepted since the last call */
    heardWithin: async (ms: Ms): Promise<string[]> => {
      for (let left = ms; left > 0; left -= 1000) {
        await monitor.advance(1000);
        for (let before = -1; before !== hook.requests; await alerting.replica.idle()) before = hook.requests;
        for (const { reason } of failing(alerting.receivers.list(), clock.now)) troubles.add(reason);
      }
      return accepted.splice(0);
    },
  };
};

test('a receiver that is away gets few attempts, and everything soon after its return, the worst first', async (t) => {
  const { hook, fire, heardWithin, reader, warnings, troubles } = await open(t);
  hook.answer = () => 503;
  await fire('warning', named('w', 60));
  await heardWithin(MINUTE);
  await fire('critical', ['page']);
  hook.requests = 0;
  await heardWithin(6 * MINUTE);
  assert.ok(hook.requests >= 18 && hook.requests <= 38, `${hook.requests} attempts`);
  const events = (await reader.eventsAfter('0', 10_000)).filter(({ kind }) => kind === 'notification.failed');
  assert.deepEqual([events.length, warnings.mock.callCount(), [...troubles]], [2, 2, ['answered 503']]);
  hook.answer = () => 200;
  const heard = await heardWithin(25_000);
  assert.deepEqual([heard[0], heard.length], ['page', 61]);
});

test('messages on which a receiver keeps failing hold up no others', async (t) => {
  const { hook, fire, heardWithin } = await open(t);
  hook.answer = (text) => (text.startsWith('bad') ? 500 : 200);
  await fire('critical', ['bad1']);
  await heardWithin(MINUTE);
  await fire('warning', ['a']);
  assert.deepEqual(await heardWithin(7000), ['a']);
  await fire('critical', ['bad2']);
  await heardWithin(MINUTE);
  await fire('warning', ['b']);
  assert.deepEqual(await heardWithin(28_000), ['b']);
});

test('what ended or was silenced while the receiver was away doesn’t go out as firing', async (t) => {
  const { hook, fire, resolve, heardWithin, alerting, clock, reader } = await open(t);
  hook.answer = () => 503;
  await fire('critical', ['over', 'lasting', 'silenced'], 'the first cause');
  await fire('warning', ['minor']);
  await heardWithin(MINUTE);
  await resolve('critical', ['over']);
  await resolve('warning', ['minor']);
  await fire('critical', ['lasting'], 'the present cause');
  const matchers = [{ name: 'node', op: '=', value: 'silenced' }] as const;
  const draft = {
    matchers,
    startsAt: clock.now,
    endsAt: clock.now + 60 * MINUTE,
    createdBy: 'ann',
    comment: 'known',
  };
  await alerting.alerts.silence({ id: null, draft, expected: null, actor: 'ann' });
  await heardWithin(MINUTE);
  hook.answer = (text) => {
    if (text === 'lasting') assert.equal(hook.summary, 'the present cause');
    return 200;
  };
  assert.deepEqual(await heardWithin(25_000), ['lasting', 'over!']);
  assert.deepEqual(await heardWithin(6 * MINUTE), []);
  assert.equal((await reader.alerts()).length, 2);
});

test('a receiver that is back isn’t told that it can’t be notified', async (t) => {
  const { hook, fire, heardWithin, alerting, clock } = await open(t);
  const labels = { alertname: 'ReceiverFailing', node: 'itself', severity: 'critical' };
  hook.answer = () => 503;
  await fire('warning', ['a']);
  await heardWithin(MINUTE);
  const [startsAt, endsAt] = [clock.now, clock.now + 90_000];
  await alerting.alerts.post(
    ['ops', 'other'].map((subject) => ({
      labels: { ...labels, subject },
      annotations: {},
      startsAt,
      endsAt,
      generatorUrl: '',
    })),
  );
  await heardWithin(MINUTE);
  hook.answer = () => 200;
  assert.deepEqual(await heardWithin(2 * MINUTE), ['a', 'itself! itself!']);
});

test('a chat gets the outages that it has missed in one message, after what still fires', async (t) => {
  const { hook, fire, resolve, heardWithin, reader } = await open(t, true);
  hook.answer = () => 503;
  await fire('critical', [...named('over', 6), 'lasting']);
  await heardWithin(MINUTE);
  await resolve('critical', named('over', 6));
  await heardWithin(2000);
  hook.answer = () => 200;
  const heard = (await heardWithin(6 * MINUTE)).map((text) =>
    [...new Set(text.match(/lasting|over\d/g))].sort(),
  );
  assert.deepEqual(heard, [['lasting'], named('over', 6)]);
  assert.equal((await reader.alerts()).length, 1);
});

test('a warning that may have arrived without an answer gets its end', async (t) => {
  const { hook, fire, resolve, heardWithin } = await open(t);
  hook.answer = () => 0;
  await fire('warning', ['a']);
  await heardWithin(10_000);
  hook.answer = () => 503;
  await resolve('warning', ['a']);
  await heardWithin(MINUTE);
  hook.answer = () => 200;
  assert.deepEqual(await heardWithin(25_000), ['a!']);
});

test('a rate limit is a failure only when it lets nothing through for minutes', async (t) => {
  const { hook, fire, heardWithin, clock, troubles } = await open(t);
  let nextAt = 0;
  hook.answer = () => {
    if (clock.now < nextAt) return 429;
    nextAt = clock.now + MINUTE;
    return 200;
  };
  await fire('critical', named('n', 12));
  assert.ok((await heardWithin(7 * MINUTE)).length >= 5);
  assert.deepEqual([...troubles], []);
  nextAt = Infinity;
  await heardWithin(7 * MINUTE);
  assert.deepEqual([...troubles], ['answered 429']);
});

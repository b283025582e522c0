import assert from 'node:assert/strict';
import { json } from 'node:stream/consumers';
import { after, test } from 'node:test';

import { parseMatchers } from '#lib/alerting/notify/matcher.ts';
import type { WebhookPayload } from '#lib/alerting/notify/payload.ts';
import { ALL_ACTIVE } from '#lib/alerting/testdata/all-active.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { createMonitor } from '#lib/detection/monitor.ts';
import { configOf, eventually, freshFolder, start } from '#lib/detection/service/testdata/monitor.ts';

type Running = Awaited<ReturnType<typeof start>>;

const messages: WebhookPayload[] = [];
const webhook = await serve((request, response) => {
  void json(request).then((body) => {
    messages.push(body as WebhookPayload); // what Quorate sends
    response.end();
  });
});
after(() => webhook.stop());

const configWith = (matchers: string, inhibition = '') =>
  configOf(`
global: { external_labels: { region: eu } }
heartbeats:
  - { name: a, push: {}, static_configs: [{ targets: ["a:1"], labels: { node: one } }, { targets: [shared] }] }
  - { name: b, push: {}, static_configs: [{ targets: [two, shared] }] }
notify:
  route: { receiver: rest, group_by: [cluster], group_wait: 0s, group_interval: 1s, routes: [{ receiver: team, matchers: ['${matchers}'] }] }
  inhibit_rules: [${inhibition}]
  receivers: [${['rest', 'team'].map((name) => `{ name: ${name}, webhook_configs: [{ url: "http://${webhook.address}" }] }`).join()}]
`);
const CONFIG = configWith('cluster="a"');

/** Stores the events with which detection announces the nodes and their groups. */
const announce = async ({ clock, append }: Running): Promise<void> => {
  const { step } = createMonitor({ name: 'm', boot: 'watch' });
  const at = { wall: clock.now, mono: 1000 };
  await append(step({ kind: 'configured', config: CONFIG, discovered: new Map() }, at).events);
  await append(step({ kind: 'tick', loopCounters: {} }, at).events);
};
const post = ({ alerting }: Running, labels: Record<string, string>) =>
  alerting.alerts.post([{ labels, annotations: {}, startsAt: null, endsAt: null, generatorUrl: '' }]);
const silence = ({ alerting, clock }: Running, text: string) =>
  alerting.alerts.silence({
    id: null,
    expected: null,
    actor: 'me',
    draft: {
      matchers: parseMatchers(text),
      startsAt: clock.now,
      endsAt: clock.now + 60_000,
      createdBy: 'me',
      comment: '',
    },
  });
const subjects = (alerts: readonly { labels: Readonly<Record<string, string>> }[]): string =>
  alerts
    .map(({ labels }) => labels.node ?? labels.instance ?? '')
    .sort()
    .join(' ');

test('an alert stored without clusters keeps its route and labels; the next one goes by its cluster', async () => {
  const folder = freshFolder();
  const change = async (monitor: Running, value: number, count: number): Promise<void> => {
    monitor.down('one', value);
    await eventually('the message is sent', async () => {
      await monitor.advance(500);
      return (await monitor.reader.outbox('sent', 10)).length >= count;
    });
  };
  const first = await start(folder, CONFIG);
  await change(first, 1, 1);
  await announce(first);
  await first.stop();
  const second = await start(folder, CONFIG, first.clock.now + 1);
  second.down('one', 1);
  await second.advance(15_000);
  const id = await silence(second, 'cluster="a"');
  assert.deepEqual(second.states(), ['NodeDown suppressed']);
  await second.alerting.alerts.expire({ id, expected: null, actor: 'me' });
  await change(second, 1, 2); // the end of its silence sends it again
  await change(second, 0, 3);
  await change(second, 1, 4);
  await change(second, 0, 5);
  await second.stop();
  assert.deepEqual(
    messages.map(({ receiver, status, commonLabels }) => [receiver, status, commonLabels.cluster]),
    [
      ['rest', 'firing', undefined],
      ['rest', 'firing', undefined],
      ['rest', 'resolved', undefined],
      ['team', 'firing', 'a'],
      ['team', 'resolved', 'a'],
    ],
  );
  for (const { commonAnnotations } of messages.slice(3)) {
    assert.equal(commonAnnotations.summary, 'one is down. Waiting for the first heartbeat from a.');
    assert.equal(commonAnnotations.runbook_url, 'http://127.0.0.1:9320/runbooks?alert=NodeDown#NodeDown');
  }
});

test('a matcher selects the same alerts in filter, preview, silence, route and inhibition', async () => {
  const monitor = await start(freshFolder(), CONFIG);
  const { alerts, configure } = monitor.alerting;
  await announce(monitor);
  for (const node of ['one', 'two', 'shared', 'stray']) monitor.down(node, 1);
  await post(monitor, { alertname: 'Disk', instance: 'a:1', region: 'us' });
  await post(monitor, { alertname: 'Source', cluster: 'b' });
  await monitor.advance(5000);
  await eventually('all fire', () => monitor.states().length === 6);
  for (const [terms, expected] of [
    ['cluster="a"', 'a:1 one shared'],
    ['cluster="b"', 'shared two'],
    ['cluster!="a"', 'stray two'],
    ['cluster=~"a|b"', 'a:1 one shared two'],
    ['cluster!~".+"', 'stray'],
    ['cluster=""', 'stray'],
    ['cluster="", node="one"', 'one'],
    ['state="down", region="eu", cluster="a"', 'one shared'],
    ['state="firing", cluster="a"', 'a:1 one shared'],
  ]) {
    const filter = `alertname!="Source", ${terms}`;
    await configure(CONFIG);
    await eventually('none is suppressed', () => monitor.states().every((state) => state.endsWith('firing')));
    const listed = await alerts.list(monitor.clock.now, [], {
      ...ALL_ACTIVE,
      filter,
      externalLabels: CONFIG.externalLabels,
    });
    const previewed = await alerts.selected(parseMatchers(filter));
    await configure(
      configWith(filter, `{ source_matchers: [alertname=Source], target_matchers: ['${filter}'] }`),
    );
    const id = await silence(monitor, filter);
    await monitor.advance(500);
    const routed = (await alerts.routed()).alerts;
    const found = [
      listed.alerts.map(({ status }) => status),
      previewed,
      routed.filter(({ silencedBy }) => silencedBy.includes(id)),
      routed.filter(({ groups }) => groups[0]?.receiver === 'team'),
      routed.filter(({ inhibitedBy }) => inhibitedBy !== null),
    ];
    assert.deepEqual(
      found.map(subjects),
      found.map(() => expected),
    );
    await alerts.expire({ id, expected: null, actor: 'me' });
    await monitor.advance(500);
  }
  await configure(
    configWith(
      'a=b',
      '{ source_matchers: [alertname=Source], target_matchers: [alertname=NodeDown], equal: [cluster] }',
    ),
  );
  assert.equal(
    subjects((await alerts.routed()).alerts.filter(({ inhibitedBy }) => inhibitedBy !== null)),
    'shared two',
  );
  await monitor.stop();
});

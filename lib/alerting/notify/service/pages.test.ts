import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { z } from 'zod';

import { startVendor } from '#lib/alerting/receivers/testdata/vendor.ts';
import { eventually, freshFolder, START } from '#lib/detection/service/testdata/monitor.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { startIncidentMonitor } from '../testdata/incident-monitor.ts';

const down = (node: string): Labels => ({ alertname: 'NodeDown', node, severity: 'critical' });
const AT_RISK = { alertname: 'QuorumAtRisk', node: 'a', severity: 'warning' };
const SLOW = { alertname: 'NodeDegraded', node: 'c', severity: 'warning' };
const LOST = { alertname: 'QuorumLost', node: 'a', severity: 'critical' };

const sentFields = z.object({
  dedup_key: z.string().optional(),
  incident_key: z.string().optional(),
  alias: z.string().optional(),
  entity_id: z.string().optional(),
  event_action: z.string().optional(),
  event_type: z.string().optional(),
  message_type: z.string().optional(),
  priority: z.coerce.string().optional(),
  payload: z.object({ severity: z.string() }).optional(),
});

/** What these services do: a key that is open notifies nobody again, and keeps its priority. */
const pagerAfter = (requests: readonly { path: string; body: unknown }[]) => {
  const open = new Set<string | undefined>();
  const calls: string[] = [];
  for (const { path, body } of requests) {
    const sent = sentFields.parse(body);
    const closed = /(\w+)\/close/.exec(path)?.[1];
    const key = closed ?? sent.dedup_key ?? sent.incident_key ?? sent.alias ?? sent.entity_id;
    const action = sent.event_action ?? sent.event_type ?? sent.message_type;
    if (closed !== undefined || action === 'resolve' || action === 'RECOVERY') open.delete(key);
    else if (!open.has(key)) {
      open.add(key);
      calls.push(sent.payload?.severity ?? sent.priority ?? action ?? '');
    }
  }
  return { calls, open: open.size };
};

const PAGERS = {
  PagerDuty: (url: string) => ({ pagerduty_configs: [{ routing_key: 'k', url }] }),
  'version 1 of PagerDuty': (url: string) => ({ pagerduty_configs: [{ service_key: 'k', url }] }),
  Opsgenie: (url: string) => ({ opsgenie_configs: [{ api_key: 'k', api_url: url }] }),
  Pushover: (url: string) => ({ pushover_configs: [{ user_key: 'u', token: 't', api_url: url }] }),
  VictorOps: (url: string) => ({ victorops_configs: [{ api_key: 'k', routing_key: 'r', api_url: url }] }),
};

const BY_INCIDENT = { group_by_incident: true };

/** Starts Quorate with a route to a pager, and an incident about the nodes a, b and c. */
const start = async (t: TestContext, pager: keyof typeof PAGERS, grouping: object) => {
  const answer = { status: 202, body: '{}' };
  const [vendor, folder] = [await startVendor(t, answer), freshFolder()];
  const open = (keys: object, at: number) => {
    const route = { receiver: 'ops', group_wait: '2s', group_interval: '2s', ...keys };
    const receivers = [{ name: 'ops', ...PAGERS[pager](vendor.url) }];
    return startIncidentMonitor({ route, receivers }, folder, at, ['a', 'b', 'c']);
  };
  let monitor = await open(grouping, START);
  t.after(() => monitor.stop());
  await monitor.openIncident();
  const sent = async (): Promise<number> =>
    (await monitor.reader.eventsAfter('0', 500)).filter(({ kind }) => kind === 'notification.sent').length;
  const post = async (alerts: readonly Labels[], forMs: number, messages: number) => {
    const [before, now] = [await sent(), monitor.clock.now];
    await monitor.alerting.alerts.post(
      alerts.map((labels) => ({
        labels,
        annotations: {},
        startsAt: now,
        endsAt: now + forMs,
        generatorUrl: '',
      })),
    );
    await monitor.advance(2000);
    await eventually('the messages', async () => (await sent()) >= before + messages);
    return pagerAfter(vendor.requests);
  };
  return {
    priorities: () => vendor.requests.map(({ body }) => sentFields.parse(body).priority),
    fire: (alerts: readonly Labels[], messages = 1) => post(alerts, 600_000, messages),
    resolve: (alerts: readonly Labels[], messages = 1) => post(alerts, 0, messages),
    restart: async (keys = grouping): Promise<void> => {
      await monitor.stop();
      monitor = await open(keys, monitor.clock.now);
    },
  };
};

for (const [pager, critical] of [
  ['PagerDuty', 'critical'],
  ['version 1 of PagerDuty', 'trigger'],
  ['Opsgenie', 'P1'],
  ['VictorOps', 'CRITICAL'],
] as const)
  test(`${pager} calls again for a lost quorum after a dead follower, and all is closed after a restart`, async (t) => {
    const { fire, resolve, restart } = await start(t, pager, BY_INCIDENT);
    await fire([down('a')]);
    assert.deepEqual(await fire([AT_RISK]), { calls: [critical], open: 1 });
    await restart();
    assert.deepEqual(await fire([down('b'), LOST]), { calls: [critical, critical], open: 2 });
    assert.deepEqual(await fire([SLOW, down('c')]), { calls: [critical, critical], open: 2 });
    await restart();
    const all = [down('a'), down('b'), down('c'), AT_RISK, SLOW, LOST];
    assert.deepEqual(await resolve(all), { calls: [critical, critical], open: 0 });
  });

test('a quorum that returns closes its own page and calls nobody, and its next loss calls again', async (t) => {
  const { fire, resolve } = await start(t, 'Opsgenie', BY_INCIDENT);
  await fire([down('a'), AT_RISK]);
  await fire([down('b'), LOST]);
  assert.deepEqual(await resolve([down('b'), LOST]), { calls: ['P1', 'P1'], open: 1 });
  assert.deepEqual(await fire([down('b'), LOST]), { calls: ['P1', 'P1', 'P1'], open: 2 });
  assert.deepEqual(await resolve([down('a')]), { calls: ['P1', 'P1', 'P1'], open: 2 });
  assert.equal((await resolve([down('b'), LOST, AT_RISK])).open, 0);
});

test('a critical alert calls after a warning, and another warning doesn’t', async (t) => {
  const { fire } = await start(t, 'Opsgenie', BY_INCIDENT);
  await fire([AT_RISK]);
  assert.deepEqual((await fire([SLOW])).calls, ['P3']);
  assert.deepEqual((await fire([LOST])).calls, ['P3', 'P1']);
});

test('the alerts of other programs keep the one key of a group that group_by defines', async (t) => {
  const { fire } = await start(t, 'PagerDuty', { group_by: ['node'] });
  await fire([AT_RISK]);
  assert.deepEqual(await fire([LOST]), { calls: ['warning'], open: 1 });
});

test('a route to a pager that says nothing about groups gives an unrelated outage its own page', async (t) => {
  const { fire, resolve } = await start(t, 'PagerDuty', {});
  await fire([down('a'), down('b')]);
  assert.equal((await fire([down('elsewhere')])).open, 2);
  assert.equal((await resolve([down('a'), down('b')])).open, 1);
});

test('a page is closed although its route has come to group in another way', async (t) => {
  const { fire, resolve, restart } = await start(t, 'PagerDuty', { group_by: [] });
  assert.equal((await fire([down('a'), down('elsewhere')])).open, 1);
  await restart({});
  await fire([], 2);
  assert.equal((await resolve([down('a'), down('elsewhere')], 3)).open, 0);
});

test('Pushover gets an emergency for what is critical and new, and none for a warning or a recovery beside it', async (t) => {
  const { fire, resolve, priorities } = await start(t, 'Pushover', BY_INCIDENT);
  for (const alert of [down('a'), AT_RISK, LOST]) await fire([alert]);
  await resolve([LOST]);
  assert.deepEqual(priorities(), ['2', '1', '2', '1']);
});

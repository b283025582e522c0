import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';

import { startProduct } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';

import { pushFleet } from '../../../e2e/pushed-fleet.ts';
import { startHub, timeUntil } from './hub.ts';
import type { Link } from './link.ts';

const QUIET_SECONDS = 60;

/** A real site of 1,000 nodes: first quiet, then cut off while a rack fails and the hub is killed. */
export const measureCut = async (link: Link, cutMs: number): Promise<void> => {
  const [hub, receiver] = await Promise.all([startHub(link), startReceiver()]);
  const site = await startProduct({
    config: `${await hub.addSite('edge')}
heartbeats: [{ name: workers, push: { interval: 1s } }]
notify:
  route: { receiver: local, group_by: [alertname], group_wait: 1s }
  receivers: [{ name: local, webhook_configs: [{ url: "${receiver.url}" }] }]`,
  });
  const fleet = pushFleet(site, { nodes: 1000, perRack: 25, racksPerZone: 10 });
  const shown = async () => (await hub.sites()).worst ?? assert.fail();
  await eventually('all nodes are up', async () => (await shown()).counts.nodes.up === 1000);

  const before = link.bytes();
  await pause(QUIET_SECONDS * 1000);
  const rate = (way: keyof typeof before): number =>
    Math.round((link.bytes()[way] - before[way]) / QUIET_SECONDS);
  console.log(`a quiet site sends ${rate('sent')} B/s and receives ${rate('received')} B/s`);
  assert.ok(rate('sent') <= 1000);

  console.log(`the link is cut for ${cutMs / 1000} s, and 25 nodes fail`);
  link.setCut(true);
  const over = pause(cutMs);
  fleet.silence(fleet.rack(1));
  const hasPaged = (name: string): boolean =>
    receiver.received.some(({ body }) => body.alerts.some(({ labels }) => labels.alertname === name));
  await Promise.all([
    timeUntil('the site pages NodeDown', () => hasPaged('NodeDown')),
    timeUntil('the site pages HubUnreachable', () => hasPaged('HubUnreachable')),
    timeUntil('the hub shows it as unknown', async () => (await shown()).level === 'unknown'),
    timeUntil('the hub fires SiteSilent', async () => (await hub.alerts()).includes('SiteSilent firing')),
  ]);
  await hub.restart();
  await over;
  assert.deepEqual([(await shown()).state, await hub.alerts()], ['silent', ['SiteSilent firing']]);
  console.log('the hub was killed and started again, and its alert went on; the link is back');

  link.setCut(false);
  const [seconds] = await Promise.all([
    timeUntil('the hub has the 25 nodes, their alerts and the incident', async () => {
      const { nodes, alerts, incidents } = (await shown()).counts;
      return nodes.down === 25 && nodes.up === 975 && alerts.critical >= 25 && incidents > 0;
    }),
    timeUntil('SiteSilent resolves', async () => !(await hub.alerts()).includes('SiteSilent firing')),
  ]);
  // It matters at which point of an attempt the link returns.
  for (const ms of [13_500, 14_500, 15_500, 16_500, 17_500]) {
    link.setCut(true);
    await pause(ms);
    link.setCut(false);
    const isCurrent = async (): Promise<boolean> => (await shown()).state === 'current';
    assert.ok((await timeUntil(`after a cut of ${ms / 1000} s, it is current`, isCurrent)) <= 10);
  }
  await fleet.stop();
  await Promise.all([site.stop(), hub.stop(), receiver.stop()]);
  assert.ok(seconds <= 10);
};

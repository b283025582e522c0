import assert from 'node:assert/strict';
import { test } from 'node:test';

import { missingFor } from '#bench/harness/cluster/cluster.ts';
import { eventually } from '#bench/harness/wait.ts';
import { AlertsSchema } from '#lib/alerting/api/schema.ts';
import { IncidentsSchema } from '#lib/incidents/api/schema.ts';
import { MaintenancesSchema, StopAnswerSchema } from '#lib/maintenance/api/schema.ts';

import { system as etcd } from '../systems/plain/etcd.ts';
import { startScript, WORK } from './script.ts';
import { createSite } from './site.ts';
import type { Site } from './site.ts';

const TURN_MS = 600_000;

const awaitYes = (site: Site, address: string) =>
  eventually(`${address} may stop`, async () => {
    const found = StopAnswerSchema.parse(await site.get(`/api/ok-to-stop?host=${address}`));
    assert.ok(found.answer === 'yes' && found.clusters.length === 1, JSON.stringify(found));
    return true;
  });

/** Asserts that only this host is in maintenance, and waits until the alerts of its nodes are withheld. */
const awaitWithheld = async (site: Site, address: string) => {
  const { maintenances } = MaintenancesSchema.parse(await site.get('/api/maintenance'));
  assert.deepEqual(
    maintenances.map((each) => each.host),
    [[address]],
  );
  await eventually('the alerts of its nodes are withheld', async () => {
    const { alerts } = AlertsSchema.parse(await site.get('/api/alerts'));
    const down = alerts.filter(({ rule, state }) => rule === 'NodeDown' && state === 'suppressed');
    const missing = maintenances[0]?.nodes.filter((node) => down.every(({ labels }) => labels.node !== node));
    assert.deepEqual(missing, []);
    return true;
  });
};

void test('three scripts restart etcd one member at a time, across a kill of Quorate, and page nobody', async (t) => {
  const missing = missingFor(etcd);
  if (missing.length > 0) return t.skip(`it needs ${missing.join(', ')}`);
  const site = await createSite();
  t.after(() => site.end());
  for (const host of site.hosts) await site.boot(host);
  await site.awaitWrite();
  await site.restartQuorate();
  for (const { address } of site.hosts) await awaitYes(site, address);

  let turn = 0;
  await Promise.all(
    site.hosts.map(async (host) => {
      const script = startScript(
        site.url,
        `maintenance run --host ${host.address} --wait 10m --for 5m`,
        ...WORK,
      );
      t.after(() => script.child.kill());
      await script.says(/^working/, TURN_MS);
      await host.signal('SIGTERM');
      if ((turn += 1) === 2) await site.restartQuorate();
      await site.awaitWrite();
      await awaitWithheld(site, host.address);
      await site.boot(host);
      script.finish();
      assert.equal(await script.exited, 0, script.output.stderr);
    }),
  );
  // On a busy machine, Quorate rightly alerts about itself.
  assert.deepEqual(
    site.paged().filter((name) => !name.startsWith('Monitor')),
    [],
  );
  assert.deepEqual(IncidentsSchema.parse(await site.get('/api/incidents')).incidents, []);
});

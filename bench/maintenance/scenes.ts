import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';

import { AlertsSchema } from '#lib/alerting/api/schema.ts';
import { MaintenancesSchema, StopAnswerSchema } from '#lib/maintenance/api/schema.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Host } from '../harness/hosts.ts';
import { eventually } from '../harness/wait.ts';

import { startScript, WORK } from './script.ts';
import type { Script } from './script.ts';
import type { Site } from './site.ts';
import type { UsedSystem } from './systems.ts';

const TURN_MS: Ms = 600_000;

interface Job {
  readonly host: Host;
  readonly script: Script;
}

const startFor = ({ url }: Site, host: Host): Job => {
  const script = startScript(url, `maintenance run --host ${host.address} --wait 10m --for 5m`, ...WORK);
  process.once('exit', () => script.child.kill());
  return { host, script };
};

/** Waits until each host has a member of every system, and may stop. */
export const awaitWhole = async (site: Site): Promise<void> => {
  for (const { address } of site.hosts)
    await eventually(`${address} may stop`, async () => {
      const found = StopAnswerSchema.parse(await site.get(`/api/ok-to-stop?host=${address}`));
      assert.ok(
        found.answer === 'yes' && found.clusters.length === site.systems.length,
        JSON.stringify(found),
      );
      return true;
    });
};

/** Does the work of a script when its turn comes. Its host stays down until all clients have written without it. */
const reboot = async (
  site: Site,
  { host, script }: Job,
  whileDown: () => Promise<unknown>,
): Promise<void> => {
  await script.says(/^working/, TURN_MS);
  await host.signal('SIGTERM');
  await whileDown();
  await site.awaitWrites();
  const { maintenances } = MaintenancesSchema.parse(await site.get('/api/maintenance'));
  assert.deepEqual(
    maintenances.map((each) => each.host),
    [[host.address]],
  );
  await eventually('the alerts of its nodes are withheld', async () => {
    const { alerts } = AlertsSchema.parse(await site.get('/api/alerts'));
    const down = alerts.filter(({ rule, state }) => rule === 'NodeDown' && state === 'suppressed');
    const missing = maintenances[0]?.nodes.filter((node) => down.every(({ labels }) => labels.node !== node));
    assert.deepEqual(missing, []);
    return true;
  });
  await site.boot(host);
  script.finish();
  assert.equal(await script.exited, 0, script.output.stderr);
};

/** @returns what the scripts said */
const finishAll = async (
  site: Site,
  jobs: readonly Job[],
  whileDown: () => Promise<unknown>,
): Promise<string[]> => {
  await Promise.all(jobs.map((job) => reboot(site, job, whileDown)));
  return jobs.map(({ host, script }) => `${host.address}:\n${script.output.stderr}`);
};

/** Starts a script for each host at once. While the second host is down, Quorate is killed, too. */
export const restartAll = (site: Site, downMs: Ms): Promise<string[]> => {
  const jobs = site.hosts.map((host) => startFor(site, host));
  let turn = 0;
  return finishAll(site, jobs, async () => {
    await pause(downMs);
    if ((turn += 1) === 2) await site.restartQuorate();
  });
};

/** Kills a member. The scripts for the other hosts must wait and name it, until the script for its own has repaired it. */
export const restartWithDeadMember = async (
  site: Site,
  system: UsedSystem,
  downMs: Ms,
): Promise<string[]> => {
  const [broken, ...others] = site.hosts;
  assert.ok(broken !== undefined);
  const before = site.paged.length;
  await site.kill(broken, system);
  const page = await eventually('it pages', () =>
    site.paged.slice(before).find((each) => each.startsWith('NodeDown ')),
  );
  const waiting = others.map((host) => startFor(site, host));
  for (const { script } of waiting) await script.says(new RegExp(`${page.split(' ')[1]} is down`));
  await pause(downMs);
  for (const { script } of waiting) assert.doesNotMatch(script.output.stderr, /reserved/);
  return finishAll(site, [...waiting, startFor(site, broken)], async () => undefined);
};

import { copyFileSync, rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

import { Operator, YEAR_MS } from '#bench/harness/cluster/operator.ts';
import { createSecrets } from '#bench/harness/cluster/secrets.ts';
import { createHosts } from '#bench/harness/hosts.ts';
import type { Host } from '#bench/harness/hosts.ts';
import type { Ms } from '#lib/model/time.ts';

import { secured } from '../../conformance/systems/galera.ts';
import { system as galera } from '../../systems/plain/galera.ts';
import type { HarmCase, Stage } from '../case.ts';
import { awaitText } from '../observe.ts';
import { watchCluster } from '../watch-cluster.ts';

/** By then, the wait for the next handshake has about a minute left. */
const UNTRUSTED_MS = 70_000;

interface Death {
  readonly end: (host: Host) => unknown;
  /** Its peers need about 8 s to miss it, and a silence takes another 10 s to count. */
  readonly pageMs: Ms;
}

const DEATHS: Readonly<Record<string, Death>> = {
  killed: { end: (host) => host.signal('SIGKILL'), pageMs: 15_000 },
  frozen: { end: (host) => host.signal('SIGSTOP'), pageMs: 25_000 },
  'host lost': { end: (host) => host.drop('iif eth0'), pageMs: 25_000 },
};

const play = async (stage: Stage, death: string, { end, pageMs }: Death): Promise<void> => {
  await using cleanup = new AsyncDisposableStack();
  const { report } = stage;
  const [secrets, untrusted] = [createSecrets(), createSecrets()];
  cleanup.defer(() => rmSync(untrusted.folder, { recursive: true }));
  const system = secured(secrets);
  const operator = new Operator(system, await createHosts(system.size), secrets, true);
  cleanup.defer(() => operator.end());
  await operator.begin();
  const { product, pages, verdict } = await watchCluster(
    { ...stage, cleanup },
    { ...operator.clusterKeys(), name: 'kv' },
  );
  cleanup.defer(async () => void (await product.stop()));
  const member = operator.members.at(-1);
  if (member === undefined) throw new Error('there is no member');

  untrusted.issue([member.address], YEAR_MS);
  for (const file of ['cert', 'key'] as const) copyFileSync(untrusted[file], secrets[file]);
  await operator.kill(member);
  await operator.restart([member]);
  await sleep(UNTRUSTED_MS);
  const said = await verdict();
  report(`${death}: verdict before`, said, said.includes('certificate'));

  const [before, from] = [pages('warning'), Date.now()];
  await end(operator.hostOf(member));
  const [, isPaged] = await awaitText(async () => pages('warning').replace(before, ''), /NodeDown/, pageMs);
  report(`${death}: NodeDown`, `after ${Math.round((Date.now() - from) / 1000)} s`, isPaged);
};

/** A member of Galera gets a certificate that Quorate doesn't trust, and dies while Quorate holds back its handshakes. */
export const harm: HarmCase = {
  needs: galera.needs,
  version: galera.version,
  run: async (stage) => {
    for (const [name, death] of Object.entries(DEATHS)) await play(stage, name, death);
  },
};

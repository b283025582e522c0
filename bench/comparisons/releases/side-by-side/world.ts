import assert from 'node:assert/strict';

import { missingFor } from '#bench/harness/cluster/cluster.ts';
import { Operator } from '#bench/harness/cluster/operator.ts';
import { createSecrets } from '#bench/harness/cluster/secrets.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import { createHosts, NFT } from '#bench/harness/hosts.ts';
import type { Host } from '#bench/harness/hosts.ts';
import { STRACE } from '#bench/harness/slow-disk.ts';
import { mountDisk } from '#bench/real/conformance/injections.ts';
import { secured as etcd } from '#bench/real/conformance/systems/etcd.ts';
import { secured as patroni } from '#bench/real/conformance/systems/patroni.ts';
import { secured as postgresql } from '#bench/real/conformance/systems/postgresql.ts';
import { secured as redis } from '#bench/real/conformance/systems/redis.ts';
import { ROOT } from '#lib/runtime/installation.ts';

import { startInstance } from './instance.ts';
import type { Instance } from './instance.ts';
import { web } from './web.ts';

/** A running cluster to which its own client writes. */
export interface Subject {
  readonly secured: Secured;
  readonly operator: Operator;
}

export const SETUPS = ['defaults', 'write-checks'] as const;
type Setup = (typeof SETUPS)[number];

/** Both builds with the same configuration. */
export interface Pair {
  readonly title: Setup;
  readonly ours: Instance;
  readonly theirs: Instance;
}

export interface World {
  readonly clusters: readonly Subject[];
  /** The servers that have checks. */
  readonly service: Subject;
  /** Answers as long as Quorate has a network. */
  readonly canary: Host;
  readonly pairs: readonly Pair[];
  readonly instances: readonly Instance[];
}

const startSubject = async (secured: Secured, running: AsyncDisposableStack): Promise<Subject> => {
  const secrets = createSecrets();
  const system = secured(secrets);
  const missing = missingFor({ needs: { ...system.needs, [NFT]: 'nftables', [STRACE]: 'strace' } });
  assert.ok(missing.length === 0, `it needs ${missing.join(', ')}`);
  const operator = new Operator(system, await createHosts(system.size), secrets, true);
  running.defer(() => operator.end());
  for (const member of operator.members) running.defer(mountDisk(member));
  await operator.begin();
  return { secured, operator };
};

/**
 * Starts the clusters, and both builds for each setup.
 * @param running ends all of it
 */
export const startWorld = async (
  otherCheckout: string,
  setups: readonly Setup[],
  running: AsyncDisposableStack,
): Promise<World> => {
  const clusters = await Array.fromAsync([etcd, redis, patroni, postgresql], (secured) =>
    startSubject(secured, running),
  );
  const service = await startSubject(web, running);
  const [canary = assert.fail()] = running.adopt(await createHosts(1), (hosts) => hosts.stop()).all;
  const targets = service.operator.system.cluster(service.operator.members);
  const common = {
    heartbeats: [
      { name: 'web', ...targets, pull: { path: '/' } },
      { name: 'ports', ...targets, tcp: {} },
    ],
    self: { canary: [`${canary.address}:1`] },
  };
  const withChecks = await Array.fromAsync(clusters, async ({ operator }) => {
    let keys: object | undefined;
    await operator.change(async () => (keys = await operator.system.writeCheck?.(operator.members)));
    return { ...operator.clusterKeys(), write_check: keys };
  });
  const settings = {
    defaults: { name: 'without', entries: clusters.map(({ operator }) => operator.clusterKeys()) },
    'write-checks': { name: 'with', entries: withChecks },
  } as const;
  const pairs = await Array.fromAsync(setups, async (title) => {
    const { name, entries } = settings[title];
    const start = async (checkout: string): Promise<Instance> =>
      running.adopt(await startInstance(checkout, name, { ...common, clusters: entries }), (each) =>
        each.stop(),
      );
    return { title, ours: await start(ROOT), theirs: await start(otherCheckout) };
  });
  return { clusters, service, canary, pairs, instances: pairs.flatMap(({ ours, theirs }) => [ours, theirs]) };
};

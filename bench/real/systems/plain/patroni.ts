import type { RealSystem, Said } from '#bench/harness/cluster/system.ts';
import { etcdOn, etcdCommand } from '#bench/harness/etcd-command.ts';
import { NEEDS, PATRONI, prepare, settingsOf } from '#bench/harness/patroni.ts';

/** Without its majority, the store doesn't answer, which mustn't hold up what the member itself says. */
const STORE_MS = 200;

/** Members whose own answer to a load balancer was that they are the primary. */
const primaries = new Set<string>();

/** The primary. A former one may go on for a while without its store; then the store names the next one. */
const leaderOf = (said: ReadonlyMap<string, Said>): string | null => {
  const found = [...said.keys()].filter((name) => primaries.has(name));
  const named = [...said.values()].flatMap(({ leader }) => leader ?? []);
  return found.find((name) => found.length === 1 || named.includes(name)) ?? null;
};

/** Each member runs its own part of the configuration store. */
export const system: RealSystem = {
  id: 'patroni',
  needs: NEEDS,
  version: [PATRONI, '--version'],
  members: ['pg1', 'pg2', 'pg3'],
  programs: async (member, all) => {
    const stores = all.map((each) => `${each.address}:2379`);
    return [
      [...etcdCommand(etcdOn(member), all.map(etcdOn)), '--pre-vote', '--log-level=error'],
      await prepare(member, settingsOf(member, stores)),
    ];
  },
  cluster: (all) => ({ seeds: all.slice(-1).map(({ address }) => `${address}:8008`) }),
  ask: async ({ name, address }, _all, signal) => {
    const { status } = await fetch(`http://${address}:8008/primary`, {
      signal,
      headers: { connection: 'close' },
    });
    if (status === 200) primaries.add(name);
    else primaries.delete(name);
    const response = await fetch(`http://${address}:2379/v3/kv/range`, {
      method: 'POST',
      body: JSON.stringify({ key: btoa('/service/db/leader') }),
      signal: AbortSignal.any([signal, AbortSignal.timeout(STORE_MS)]),
      headers: { connection: 'close' },
    }).catch(() => null);
    if (response === null) return { leader: null };
    const { kvs: [lock] = [] } = (await response.json()) as { kvs?: { value: string }[] }; // etcd's `RangeResponse`
    return { leader: lock === undefined ? null : atob(lock.value) };
  },
  leaderOf,
  faults: 10,
};

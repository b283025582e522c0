import { suggestedIntervalMs } from '#lib/model/targets/suggested-interval.ts';

/** What a small company watches. No name is a part of another, so that a message shows what it is about. */

export interface Target {
  readonly name: string;
  readonly address: string;
}

const numbered = <T>(count: number, make: (number: string) => T): T[] =>
  Array.from({ length: count }, (_, i) => make(String(i + 1).padStart(2, '0')));

/** Services in the company's own network. */
export const SERVICES: readonly Target[] = numbered(26, (n) => ({
  name: `service-${n}`,
  address: `10.0.1.${Number(n)}:80`,
}));
/** Sites with public names, which the form checks less often. */
export const SITES: readonly Target[] = numbered(20, (n) => ({
  name: `site-${n}`,
  address: `www${n}.example:80`,
}));
/** Paths of one server. */
export const PATHS: readonly Target[] = numbered(6, (n) => ({ name: `shop-${n}`, address: '10.0.2.1:80' }));
/** Services in a branch office, behind a flaky link. */
export const BRANCH: readonly Target[] = numbered(8, (n) => ({
  name: `branch-${n}`,
  address: `10.1.0.${Number(n)}:80`,
}));
export const CHECKS: readonly Target[] = [...SERVICES, ...SITES, ...PATHS, ...BRANCH];

export const CLUSTERS = ['orders', 'billing', 'sessions', 'catalog', 'payroll'].map((name, i) => ({
  name,
  members: numbered(i === 0 ? 5 : 3, (n): Target => ({
    name: `${name}-${n}`,
    address: `10.0.${10 + i}.${Number(n)}:2379`,
  })),
}));

/** With the intervals that the form proposes, and nothing else set. */
export const CONFIG = {
  heartbeats: CHECKS.map(({ name, address }) => ({
    name,
    interval: `${suggestedIntervalMs('heartbeat', address)}ms`,
    pull: { path: `/${name}` },
    static_configs: [{ targets: [address] }],
  })),
  clusters: CLUSTERS.map(({ name, members }) => ({
    name,
    system: 'etcd',
    members: members.map(({ name: node, address }) => ({ node, address })),
  })),
};

import { z } from 'zod';

import type { Group } from '#lib/consensus/group.ts';
import { MAX_LISTED } from '#lib/consensus/rules.ts';
import { toNodeId } from '#lib/model/node.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { Plan } from '../plan.ts';

import { seriesPlan } from './plans.ts';
import type { SeriesReading } from './readings.ts';

const SAVED = 'series clusters';
const FORGET_MS = 3_600_000;

const remembered = z.object({
  key: z.string(),
  intervalMs: z.number().positive(),
  /** The cluster that probes the same members. */
  probedAs: z.string().nullable(),
  members: z.array(z.object({ instance: z.string(), id: z.string().nullable(), at: z.number() })),
});
type Remembered = z.infer<typeof remembered>;
type Members = Remembered['members'];

const merged = (before: Members, read: SeriesReading['members']): Members => {
  const all = new Map(before.map((member) => [member.instance, member]));
  for (const { instance, id, at } of read)
    all.set(instance, { instance, at, id: id ?? all.get(instance)?.id ?? null });
  return [...all.values()];
};

/** A member that moved to another address is still one member. */
const instancesOf = (members: Members): string[] =>
  [
    ...new Map(
      members.toSorted((a, b) => a.at - b.at).map(({ id, instance }) => [id ?? instance, instance]),
    ).values(),
  ]
    .sort()
    .slice(0, MAX_LISTED);

const probes = (group: Group, members: Members): boolean =>
  group.plan.system === 'etcd' &&
  group.plan.seriesMs === undefined &&
  group.plan.members.some(({ node, address }) =>
    members.some(
      ({ id, instance }) => instance === address || (id !== null && id === group.known(node).otherId),
    ),
  );

/** Passes a scrape to a group like the response to a probe at that time. */
const feed = (group: Group, instance: string, text: string, at: Ms, now: Instant): void => {
  const node = toNodeId(instance);
  const target = { kind: 'tcp', host: instance, port: 0 } as const;
  const body = new TextEncoder().encode(text);
  group.read(
    {
      key: node,
      node,
      endpoint: 'metrics',
      reads: 'metrics',
      target,
      url: instance,
      job: group.plan.id,
      intervalMs: 0,
      timeoutMs: 0,
    },
    {
      sentAt: at,
      at,
      monoAt: now.mono - (now.wall - at),
      outcome: 'ok',
      rttMs: null,
      error: null,
      body,
      status: 200,
    },
  );
};

/** Remembers the clusters that series show, adds them to plans, and passes their readings on. */
export const createSeriesClusters = (groups: ReadonlyMap<string, Group>) => {
  const known = new Map<string, Remembered>();
  const ids = new Map<string, string>();
  /** The last scrape of each member that a group has got. */
  const fed = new WeakMap<Group, Map<string, string>>();
  const shape = (): string =>
    JSON.stringify([...known.values()].map((each) => ({ ...each, members: instancesOf(each.members) })));
  return {
    /** @returns whether the plan is stale */
    take: (readings: readonly SeriesReading[], now: Instant): boolean => {
      const shapeBefore = shape();
      for (const { key, intervalMs, members: read } of readings) {
        if (intervalMs === null) continue;
        const before = known.get(key);
        const members = merged(before?.members ?? [], read);
        const probedAs =
          groups.values().find((group) => probes(group, members))?.plan.id ?? before?.probedAs ?? null;
        known.set(key, { key, intervalMs, probedAs, members });
      }
      for (const [key, cluster] of known) {
        cluster.members = cluster.members.filter(({ at }) => now.wall - at < FORGET_MS);
        if (cluster.members.length === 0) known.delete(key);
      }
      return shape() !== shapeBefore;
    },
    addTo: (plan: Plan): Plan => {
      const clusters = new Map(plan.clusters);
      const whole = { ...plan, clusters };
      ids.clear();
      for (const { key, members, intervalMs, probedAs } of known.values()) {
        if (plan.clusters.get(probedAs ?? '')?.system === 'etcd') continue;
        const cluster = seriesPlan(key, instancesOf(members), intervalMs, whole);
        clusters.set(cluster.id, cluster);
        ids.set(key, cluster.id);
      }
      return whole;
    },
    read: (readings: readonly SeriesReading[], now: Instant): void => {
      for (const { key, members: all } of readings) {
        const group = groups.get(ids.get(key) ?? '');
        if (group === undefined) continue;
        const members = all.filter(({ instance }) =>
          group.plan.members.some(({ node }) => node === toNodeId(instance)),
        );
        const before = fed.get(group);
        const oldest = Math.min(...members.map(({ at }) => at));
        for (const { instance, text, at } of members) {
          // Roles that we see for the first time haven't just changed, so nobody needs to confirm them.
          if (before === undefined) feed(group, instance, text, oldest, now);
          if (before?.get(instance) !== at + text) feed(group, instance, text, at, now);
        }
        fed.set(group, new Map(members.map(({ instance, at, text }) => [instance, at + text])));
      }
    },
    save: (): Readonly<Record<string, string>> =>
      known.size === 0 ? {} : { [SAVED]: JSON.stringify([...known.values()]) },
    restore: (saved: Readonly<Record<string, string>>): void => {
      try {
        for (const each of z.array(remembered).parse(JSON.parse(saved[SAVED] ?? '[]')))
          known.set(each.key, each);
      } catch {
        // They are found again in their series.
      }
    },
  };
};

import { z } from 'zod';

import type { Group } from '#lib/consensus/group.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { Plan } from '../plan.ts';

import { distinct, probesHostsOf, probesMemberOf, probesSystemOf } from './duplicates.ts';
import { seriesPlan } from './plans.ts';
import type { SeriesReading } from './readings.ts';
import { instancesOf, remembered, sourceOf, updated } from './remembered.ts';
import type { Remembered } from './remembered.ts';

const SAVED = 'series clusters';
const FORGET_MS = 3_600_000;

/** The last search for clusters in the stored series. */
export interface SeriesSearch {
  /** By the wall clock. */
  readonly at: Ms;
  /** What may turn out to be a cluster with its second scrape. */
  readonly candidates: readonly SeriesReading[];
}

const keyOf = ({ source, key }: Pick<Remembered, 'source' | 'key'>): string => `${source} ${key}`;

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

/**
 * Remembers the clusters that series show, adds them to plans, and passes their readings on.
 * @param isDown whether a node is a scrape target that we can't connect to
 */
export const createSeriesClusters = (
  groups: ReadonlyMap<string, Group>,
  isDown: (node: NodeId) => boolean,
) => {
  const known = new Map<string, Remembered>();
  const ids = new Map<string, string>();
  /** The last scrape of each member that a group has got. */
  const fed = new WeakMap<Group, Map<string, string>>();
  let search: SeriesSearch = { at: -Infinity, candidates: [] };
  const shape = (): string =>
    JSON.stringify(
      distinct([...known.values()]).map((each) => [
        keyOf(each),
        each.intervalMs,
        each.probedAs,
        instancesOf(each),
      ]),
    );
  return {
    search: (): SeriesSearch => search,
    /** @returns whether the plan is stale */
    take: (readings: readonly SeriesReading[], now: Instant): boolean => {
      const shapeBefore = shape();
      const probed = [...groups.values()].filter(
        ({ plan }) => plan.adapter !== null && plan.seriesMs === undefined,
      );
      for (const reading of readings) {
        const cluster = updated(known.get(keyOf(reading)), reading);
        if (cluster === undefined) continue;
        const probedAs = probed.find((group) => probesMemberOf(group, cluster))?.plan.id ?? cluster.probedAs;
        known.set(keyOf(cluster), { ...cluster, probedAs });
      }
      for (const [key, cluster] of known) {
        // An outage doesn't end by lasting long.
        for (const member of cluster.members) if (isDown(toNodeId(member.instance))) member.at = now.wall;
        cluster.members = cluster.members.filter(({ at }) => now.wall - at < FORGET_MS);
        if (cluster.members.length === 0) known.delete(key);
      }
      const candidates = readings.filter((each) => each.intervalMs === null && !known.has(keyOf(each)));
      search = { at: now.wall, candidates };
      return shape() !== shapeBefore;
    },
    addTo: (plan: Plan): Plan => {
      const clusters = new Map(plan.clusters);
      const whole = { ...plan, clusters };
      ids.clear();
      const all = distinct([...known.values()]);
      for (const each of all) {
        const source = sourceOf(each);
        const isProbed =
          probesSystemOf(plan.clusters.get(each.probedAs ?? ''), each) ||
          plan.clusters.values().some((other) => probesHostsOf(other, each, all));
        if (source === undefined || isProbed) continue;
        const cluster = seriesPlan(source, each, whole);
        clusters.set(cluster.id, cluster);
        ids.set(keyOf(each), cluster.id);
      }
      return whole;
    },
    /** @param onRead is called after each scrape that a cluster didn't have yet */
    read: (readings: readonly SeriesReading[], now: Instant, onRead: (group: Group) => void): void => {
      for (const reading of readings) {
        const group = groups.get(ids.get(keyOf(reading)) ?? '');
        if (group === undefined) continue;
        const members = reading.members.filter(({ instance }) =>
          group.plan.members.some(({ node }) => node === toNodeId(instance)),
        );
        const before = fed.get(group);
        const oldest = Math.min(...members.flatMap(({ at, text }) => (text === '' ? [] : at)));
        for (const { instance, text, at } of members) {
          // Roles that we see for the first time haven't just changed, so nobody needs to confirm them.
          if (before === undefined) feed(group, instance, text, Math.min(oldest, at), now);
          if (before?.get(instance) === at + text) continue;
          feed(group, instance, text, at, now);
          onRead(group);
        }
        fed.set(group, new Map(members.map(({ instance, at, text }) => [instance, at + text])));
      }
    },
    save: (): Readonly<Record<string, string>> =>
      known.size === 0 ? {} : { [SAVED]: JSON.stringify([...known.values()]) },
    restore: (saved: Readonly<Record<string, string>>): void => {
      try {
        for (const each of z.array(remembered).parse(JSON.parse(saved[SAVED] ?? '[]')))
          known.set(keyOf(each), each);
      } catch {
        // They are found again in their series.
      }
    },
  };
};

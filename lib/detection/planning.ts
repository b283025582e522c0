import type { Group } from '#lib/consensus/group.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import { isAbsent } from '#lib/model/targets/probe.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { TargetGroup } from '#lib/model/targets/target-group.ts';
import type { Ms } from '#lib/model/time.ts';

import { createRetirements } from './clusters/retirements.ts';
import type { MonitorConfig } from './monitor-config.ts';
import { createFallbacks } from './clusters/fallbacks.ts';
import { createNatsFallbacks } from './clusters/nats-fallbacks.ts';
import { planOf } from './plan.ts';
import type { Circumstances, Found, Plan } from './plan.ts';
import type { Pushes } from './nodes/pushes.ts';

/** Decides what to monitor, based on the configuration and on what was discovered. */
export const createPlanning = (
  pushes: Pushes,
  ownerOf: NonNullable<Circumstances['ownerOf']>,
  podAt: Circumstances['podAt'] = () => undefined,
) => {
  let config: MonitorConfig | null = null;
  let discovered: ReadonlyMap<string, readonly TargetGroup[]> = new Map();
  const found = new Map<ClusterId, Found>();
  /** Keys of probes whose endpoint doesn't exist on the member, so that another may be read in its place. */
  const without = new Set<string>();
  /** Keys of TCP checks whose server holds each connection against us. */
  let counted = new Set<string>();
  /** The leaders that the current plan was made with. */
  let leaders = new Map<ClusterId, NodeId | null>();
  const fallbacks = createFallbacks();
  const natsFallbacks = createNatsFallbacks();
  const retirements = createRetirements();
  let isStale = false;
  let staleAt: Ms = Infinity;
  return {
    /** Null: not configured yet. */
    config: (): MonitorConfig | null => config,
    configure: (next: MonitorConfig, nextDiscovered: ReadonlyMap<string, readonly TargetGroup[]>): void => {
      config = next;
      discovered = nextDiscovered;
      without.clear();
      fallbacks.configure(next.clusters);
      natsFallbacks.configure(next.clusters);
      isStale = true;
    },
    /** Result of contacting the seeds of a cluster. */
    found: (cluster: ClusterId, listed: Found | null): void => {
      if (listed === null) found.delete(cluster);
      else found.set(cluster, listed);
      isStale = true;
    },
    /** Detects from a response that a member doesn't have an endpoint, or has it again. */
    read: (spec: ProbeSpec, answer: ProbeAnswer): void => {
      const { key, endpoint, job } = spec;
      const { outcome } = answer;
      if (answer.countedBy !== undefined && !counted.has(key)) {
        counted.add(key);
        isStale = true;
      }
      if (fallbacks.read(spec, answer) || natsFallbacks.read(spec, answer)) {
        for (const each of without) if (each.startsWith(`${job}/`)) without.delete(each);
        isStale = true;
      }
      if (outcome === 'ok' && fallbacks.of(job) !== null) return;
      if (outcome === 'ok' && without.size > 0 && without.delete(key)) isStale = true;
      if (endpoint === 'liveness' || !isAbsent(answer) || without.has(key)) return;
      without.add(key);
      isStale = true;
    },
    /** Drops the members that are gone for good. Call it regularly. */
    retire: (groups: ReadonlyMap<ClusterId, Group>): void => {
      if (config !== null && retirements.follow(config, groups)) isStale = true;
    },
    /** Marks the plan as stale: something else that it depends on has changed. */
    outdate: (): void => {
      isStale = true;
    },
    /** The same, for a change that can wait. Times are monotonic. */
    outdateAfter: (delayMs: Ms, at: Ms): void => {
      staleAt = Math.min(staleAt, at + delayMs);
    },
    leaderOf: (cluster: ClusterId): NodeId | null => leaders.get(cluster) ?? null,
    /** The new plan; null: the previous one is still valid. */
    next: (
      groups: ReadonlyMap<ClusterId, Pick<Group, 'isPrimary' | 'status' | 'known' | 'memory'>>,
      at: Ms = 0,
    ): Plan | null => {
      if (config === null || (!isStale && at < staleAt)) return null;
      staleAt = Infinity;
      isStale = false;
      leaders = new Map(groups.entries().map(([id, group]) => [id, group.status()?.leader?.node ?? null]));
      const plan = planOf(retirements.removedFrom(config), {
        discovered,
        pushed: pushes.nodes(),
        hasRemoteSender: pushes.hasRemoteSender(),
        without,
        counted,
        ownerOf,
        podAt,
        fallbackOf: (cluster) => fallbacks.of(cluster) ?? natsFallbacks.of(cluster),
        found: (cluster) => found.get(cluster) ?? null,
        leader: (cluster) => leaders.get(cluster) ?? null,
        isPrimary: (cluster) => groups.get(cluster)?.isPrimary() === true,
        departed: (cluster) => groups.get(cluster)?.memory.departures.departed() ?? new Set(),
        known: (cluster, node) => groups.get(cluster)?.known(node) ?? {},
      });
      if (counted.size > 0)
        counted = counted.intersection(
          new Set([...plan.probes, ...(plan.relayed ?? [])].map(({ key }) => key)),
        );
      return plan;
    },
  };
};

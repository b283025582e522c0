import type { Group } from '#lib/consensus/group.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

import type { MonitoredNode } from '../nodes/monitored-node.ts';
import type { Schedule } from './schedule.ts';
import { StatusBacklog } from './status-backlog.ts';

/** Longer than the time between two failed heartbeats. */
const DOUBT_MS: Ms = 6000;

/** The endpoint at which a member reports its status. */
interface Source {
  entry: MonitoredNode;
  spec: ProbeSpec;
  readonly backlog: StatusBacklog;
}

/** Decides which statuses in a large fleet wait for their cluster's next evaluation, and keeps them until then. */
export const createHeldStatuses = (schedule: Schedule<Group>) => {
  /** By the keys of their probes. */
  const sources = new WeakMap<Group, Map<string, Source>>();
  const doubtedAt = new WeakMap<Group, Ms>();
  return {
    /** @returns whether it keeps the response */
    hold: (group: Group, entry: MonitoredNode, spec: ProbeSpec, answer: ProbeAnswer): boolean => {
      let own = sources.get(group);
      if (own === undefined) sources.set(group, (own = new Map()));
      let source = own.get(spec.key);
      if (source === undefined) own.set(spec.key, (source = { entry, spec, backlog: new StatusBacklog() }));
      source.entry = entry;
      source.spec = spec;
      const at = answer.monoAt;
      if (at - (doubtedAt.get(group) ?? -Infinity) < DOUBT_MS || !schedule.canWait(group, at)) return false;
      if (!source.backlog.hold(answer, () => schedule.enqueue(group, at))) return false;
      schedule.read(group, at);
      return true;
    },
    /** Call it for each response that is read. */
    learn: (group: Group, { key }: ProbeSpec, answer: ProbeAnswer, isNews: boolean): void =>
      sources.get(group)?.get(key)?.backlog.learn(answer, isNews),
    /** Removes the responses that it keeps of a cluster. @returns oldest first */
    take: (group: Group): (Source & { readonly answer: ProbeAnswer })[] =>
      [...(sources.get(group)?.values() ?? [])]
        .flatMap((source) => {
          const answer = source.backlog.take();
          return answer === null ? [] : { ...source, answer };
        })
        .toSorted((a, b) => a.answer.monoAt - b.answer.monoAt),
    /** Takes note of a failed heartbeat. While the member's peers decide whether it is down, their reports must be current. */
    failed: ({ decision: { state }, groups }: MonitoredNode, { outcome, monoAt }: ProbeAnswer): void => {
      // A first refusal is followed by its confirmation.
      if (state === 'down' || (state === 'up' && outcome === 'refused')) return;
      for (const group of groups) doubtedAt.set(group, monoAt);
    },
  };
};

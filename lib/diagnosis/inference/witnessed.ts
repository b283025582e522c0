import type { MonitorState } from '#lib/detection/state.ts';
import { placeOf } from '#lib/detection/witnesses.ts';
import type { Ms } from '#lib/model/time.ts';

import type { NodeSnapshot, Snapshot } from './snapshot.ts';

/** A snapshot for each observer of a cluster: its probes and suspicion, with what the members have told us. */
export const witnessedSnapshots = (state: MonitorState, own: Snapshot, at: Ms): Snapshot[] =>
  state.witnesses.fresh(at).flatMap(({ observer, isDelayed, nodes: sightings }) => {
    const nodes = own.nodes.flatMap((node): NodeSnapshot[] => {
      const plan = state.nodes.get(node.id)?.runtime.plan;
      const seen = plan === undefined || plan.via !== undefined ? undefined : sightings.get(placeOf(plan));
      if (seen?.probes === undefined) return [];
      const { probes, phi, silentMs, decision } = seen;
      const accepts = decision.flags.includes('withheld') ? null : (probes.at(-1)?.accepted ?? null);
      const isReporting = decision.state === 'up';
      return [
        {
          ...node,
          probes,
          phi,
          silentMs,
          lastHeardAt: decision.state === 'down' ? node.lastHeardAt : null,
          accepts,
          isReporting,
          isSlow: null,
          hostAnswers: null,
        },
      ];
    });
    const monitor = { ...own.monitor, id: observer, canaryAnswers: true, isDelayed };
    return nodes.length === 0 ? [] : { monitor, cluster: own.cluster, nodes };
  });

import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { MonitoredNode } from './monitored-node.ts';
import type { EvaluatorOptions } from './node-evaluator.ts';
import type { Observations } from './observation.ts';

/** Older observations say too little about the present. */
const MAX_AGE_MS: Ms = 60_000;

const isProbedHere = ({ runtime: { plan } }: MonitoredNode): boolean =>
  plan.liveness !== null && plan.via === undefined;

/** What this monitor's own probes have shown. */
export const observationsOf = (nodes: ReadonlyMap<NodeId, MonitoredNode>, at: Instant): Observations => ({
  at,
  nodes: new Map(
    nodes
      .entries()
      .filter(
        ([, entry]) => isProbedHere(entry) && (entry.runtime.last() !== null || entry.runtime.failures() > 0),
      )
      .map(([id, { runtime }]) => [id, runtime.observation(at.mono)]),
  ),
});

/** Gives nodes that were just planned their earlier observations. The next round emits the verdicts that are news. */
export const resumeNodes = (
  { registry, witnesses, output }: EvaluatorOptions,
  earlier: Observations,
  at: Instant,
): void => {
  if (at.wall - earlier.at.wall > MAX_AGE_MS) return;
  for (const [id, observation] of earlier.nodes) {
    const entry = registry.nodes.get(id);
    if (entry === undefined || !isProbedHere(entry)) continue;
    const { runtime, decision } = entry;
    // Observers report only to the leader, so a standby has judged without them.
    const isWitnessed =
      decision.flags.includes('withheld') || witnesses.verdictOn(runtime.plan, null, at.mono) !== null;
    runtime.resume(observation, earlier.at.mono, at.mono, isWitnessed);
    if (observation.failed !== null && decision.state !== 'down' && runtime.plan.liveness !== null)
      output.request(runtime.plan.liveness, 0, true);
  }
};

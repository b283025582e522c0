import type { CheckFailure } from '#lib/model/clusters/check-failure.ts';
import type { Ms } from '#lib/model/time.ts';

import { WAITED_PER_STALL_MS } from '../self/self-monitoring.ts';
import type { SelfMonitoring } from '../self/self-monitoring.ts';
import { isAlive } from '../witnesses.ts';
import type { MonitoredNode } from './monitored-node.ts';
import type { Decision } from '../suspicion/verdict.ts';

/** Enough for a healthy node to be heard after two stalls in a row. */
const PATIENCE_MS: Ms = 3000;
const DELAYED: CheckFailure = { kind: 'delayed', error: 'Quorate is running slowly' };

/** Notes when the peers of a member confirm a silence that our own delays would excuse. */
export const askPeers = (health: SelfMonitoring, { runtime, groups }: MonitoredNode, at: Ms): void => {
  const heardAt = runtime.lastHeard();
  // Without a failed probe, it may be cut off from its peers, and only we are late.
  if (heardAt === null || runtime.failures() === 0 || !health.holds(at)) return;
  runtime.isMissedByPeers ||= groups.some((group) =>
    group.peersMiss(runtime.plan.id, health.readUntil(at), heardAt),
  );
};

/** Makes a node unknown if it only counts as alive because our own delays excuse its silence. */
export const withOwnDelays = (
  health: SelfMonitoring,
  { runtime, decision: before }: MonitoredNode,
  decision: Decision,
  at: Ms,
): Decision => {
  const { plan } = runtime;
  const since = runtime.lastAnswered();
  if (since === null || !isAlive(decision.state)) return decision;
  const waitedMs = health.waited(since, at, plan);
  if (waitedMs < 2 * plan.etaMs + PATIENCE_MS || waitedMs < runtime.suspectAfterMs() + WAITED_PER_STALL_MS)
    return decision;
  const isDelayed =
    before.failure === DELAYED || health.holds(at) || health.silence(since, at, plan) < waitedMs;
  return isDelayed ? { ...decision, state: 'unknown', failure: DELAYED } : decision;
};

import { clocksOf } from '#lib/detection/nodes/clocks.ts';
import type { Group } from '#lib/consensus/group.ts';
import { isWrongAnswer } from '#lib/detection/nodes/failed-checks.ts';
import type { ClockOffset } from '#lib/detection/nodes/remote-clock.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import { heardBeforeSilence, elapsedSilenceMs } from '#lib/detection/nodes/monitored-node.ts';
import type { MonitoredNode } from '#lib/detection/nodes/monitored-node.ts';
import { provesHostOf } from '#lib/detection/plan.ts';
import type { NodePlan } from '#lib/detection/plan.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { Observation, ObservedNode } from './observe.ts';

/** A host counts as up if another process on it was heard from within this time. */
const HOST_ANSWERS_MS = 3000;

/** Whether another process on the host was heard from; null if there is none that would prove it. */
const hostAnswers = (node: NodePlan, neighbours: readonly MonitoredNode[], at: Ms): boolean | null => {
  let isKnown = false;
  for (const { runtime } of neighbours)
    if (provesHostOf(node, runtime.plan)) {
      const silentMs = runtime.silenceMs(at) ?? Infinity;
      if (silentMs <= HOST_ANSWERS_MS) return true;
      // A port that takes or refuses connections doesn't speak against its host.
      if (runtime.last()?.accepted === true || runtime.sign() === 'refused') continue;
      // One that is checked rarely says nothing until its next heartbeat is due.
      isKnown ||= silentMs > 1.5 * runtime.plan.etaMs;
    }
  return isKnown ? false : null;
};

const observedNode = (
  { runtime, vitals, decision }: MonitoredNode,
  neighbours: readonly MonitoredNode[],
  clockOffset: ClockOffset | null,
  { machine: machineOf, symptoms }: Pick<MonitorState, 'machine' | 'symptoms'>,
  at: Ms,
): ObservedNode => {
  const { id, host, labels, liveness } = runtime.plan;
  // A wrong answer is no heartbeat, but no silence either.
  const answers = isWrongAnswer(runtime.last()?.outcome);
  const silentSince = answers ? null : heardBeforeSilence(runtime, at);
  const isSilent = silentSince !== null;
  const machine = machineOf(host, at);
  return {
    id,
    host,
    rack: labels.rack === undefined ? null : [labels.zone, labels.rack].filter(Boolean).join('/'),
    zone: labels.zone ?? null,
    // Nodes that push aren't probed: their records are heartbeats.
    probes: liveness === null ? [] : runtime.recent(),
    isSlow: decision.conditions?.some(({ kind }) => kind === 'slow') === true,
    phi: answers ? 0 : runtime.phi(at),
    downLimit: runtime.downLimit(),
    silentMs: decision.failure === undefined ? runtime.silenceMs(at) : runtime.unheardMs(at),
    // A process that has just started also takes connections without answering, and one that its peers hear isn't frozen.
    accepts:
      decision.flags.includes('withheld') || runtime.observation(at).failed?.failure.kind === 'restarted'
        ? null
        : (runtime.last()?.accepted ?? null),
    hostAnswers: answers || hostAnswers(runtime.plan, neighbours, at),
    isRebooted: vitals.isRebooted(at, silentSince),
    workedWhileSilent: vitals.workedWhileSilent(at),
    incarnation: runtime.incarnation().id,
    isMaintained: isMaintained(decision),
    symptoms: symptoms(id, runtime.silenceMs(at) ?? 0, at),
    measures: {
      clockOffset,
      cpuShare: machine?.cpuShare ?? null,
      // A node that responds wasn't the one that the kernel killed.
      wasKilledForMemory: isSilent ? (machine?.hasKilledForMemory ?? null) : null,
    },
  };
};

/**
 * Builds the diagnosis input for each cluster from the monitor's state.
 */
export const observationsOf = (
  state: MonitorState,
  now: Instant,
  observable: readonly Group[] = [...state.groups.values()],
  clockOf = clocksOf(state.nodes.values(), now),
): Observation[] => {
  const { name, nodes, projection } = state;
  const at = now.mono;
  const { degraded: isDelayed, isolatedSince } = projection().monitor;
  const observed = (monitored: MonitoredNode): ObservedNode => {
    const { id, host } = monitored.runtime.plan;
    const node = observedNode(monitored, state.onHost(host), clockOf(id), state, at);
    // While the monitor is offline, nodes keep their last known state, which isn't current evidence.
    if (isolatedSince === null || monitored.runtime.plan.via !== undefined)
      return {
        ...node,
        silentMs: elapsedSilenceMs(monitored, at) ?? node.silentMs,
        lastHeardAt: projection().nodes.get(id)?.lastHeardAt,
      };
    const heardAt = monitored.runtime.lastHeard();
    return { ...node, phi: null, hostAnswers: null, silentMs: heardAt === null ? null : at - heardAt };
  };
  return observable.map((group): Observation => {
    const { id, members, adapter, electionTimeoutMs } = group.plan;
    const { members: indexes, peers, commit } = group.numbers();
    const status = group.status();
    const via = nodes.get(members[0]?.node ?? '')?.runtime.plan.via;
    return {
      monitor: {
        id: name,
        canaryAnswers:
          via === undefined ? isolatedSince === null : state.witnesses.linkOf(via, at) === 'current',
        isDelayed,
      },
      id,
      nodes: members.flatMap(({ node }) => {
        const monitored = nodes.get(node);
        return monitored === undefined ? [] : observed(monitored);
      }),
      snapshot:
        adapter === null || status === null || (isolatedSince !== null && via === undefined)
          ? null
          : { status, stalled: commit?.advancing === false, members: indexes, peers },
      electionTimeoutMs,
      peerSilenceMs: adapter?.peerSilenceMs ?? 0,
      fullDisks: (status?.findings ?? []).flatMap(({ kind, basis, limit, subjects }) =>
        kind === 'disk-full' || (limit?.resource === 'disk' && basis !== 'coincident') ? subjects : [],
      ),
    };
  });
};

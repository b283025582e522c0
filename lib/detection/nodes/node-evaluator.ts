import { STILL_LISTED_MS } from '#lib/consensus/view/members/expected-size.ts';
import type { Group } from '#lib/consensus/group.ts';
import { message } from '#lib/messages/message.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { CLIENT_ENDPOINT } from '#lib/model/targets/client-check.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { DerivedMetrics } from '../derived-metrics.ts';
import type { DueNodes } from './due-nodes.ts';
import type { Failures } from './failures.ts';
import type { Isolation } from './isolation.ts';
import { SILENCE_STANDS_OUT_PHI } from '../live.ts';
import { withMaintenance } from './maintenance.ts';
import type { Incarnation } from './node-runtime.ts';
import { nodeTransition } from './node-transition.ts';
import { askPeers, withOwnDelays } from './own-delays.ts';
import type { Output } from '../output.ts';
import type { SelfMonitoring } from '../self/self-monitoring.ts';
import { probeKey } from '../plan-endpoints.ts';
import type { Pods } from './pods.ts';
import { takeFailure, takeResponse } from './probe-results.ts';
import { CONFIRM_MS, isRare, recheckAfterMs } from './repeats.ts';
import type { ArrivedHeartbeat } from './pushes.ts';
import type { NodeRegistry } from './node-registry.ts';
import { shutOutOf } from './shut-out.ts';
import { isUnreadable, mayPushElsewhere } from './unreadable.ts';
import type { Versions } from '../versions.ts';
import type { Witnesses } from '../witnesses.ts';
import type { Decision } from '../suspicion/verdict.ts';
import { elapsedSilenceMs, heardBeforeSilence } from './monitored-node.ts';
import type { MonitoredNode } from './monitored-node.ts';

/** Evaluates nodes by their heartbeats and their silence, and emits state transitions. */
export interface NodeEvaluator {
  /** A liveness probe ended: with a heartbeat, or with evidence that the process may be gone. */
  probed(entry: MonitoredNode, spec: ProbeSpec, answer: ProbeAnswer, at: Instant): void;
  /** A node sent a heartbeat itself. */
  pushed(node: NodeId, heartbeat: ArrivedHeartbeat, at: Instant): void;
  /** The held connection of an endpoint closed between two probes. Requests a liveness probe immediately. */
  reset(node: NodeId | null): void;
  /**
   * Evaluates every node that may have changed since the last round; all nodes when `isFull`.
   * @param isBehind whether first probes are postponed, so that the silence of their nodes doesn't grow
   */
  round(at: Instant, isFull: boolean, isBehind?: boolean): void;
  /** The number of evaluations so far. */
  count(): number;
}

/** The other parts of the monitor that evaluations use. */
export interface EvaluatorOptions {
  /** See `MonitorOptions`. */
  readonly isInterim?: boolean;
  readonly output: Output;
  readonly failures: Failures;
  readonly registry: NodeRegistry;
  readonly health: SelfMonitoring;
  readonly isolation: Isolation;
  readonly derivedMetrics: DerivedMetrics;
  readonly versions: Versions;
  readonly witnesses: Witnesses;
  readonly pods: Pods;
}

const MIN_SERIES_INTERVAL_MS = 1000;
const HISTORY_STEP_MS = 1000;
const REEVALUATION_MS = 1000;
const LARGE_FLEET = 1000;

const PUSHES_ELSEWHERE: Decision = {
  state: 'unknown',
  flags: [],
  certainty: { kind: 'certain', confidence: 1 },
  failure: { kind: 'unreached', error: 'its heartbeats may go to another replica' },
};

const utf8 = new TextDecoder();

/** Null: the response says nothing about it. */
const incarnationOf = (answer: ProbeAnswer): Incarnation | null => {
  if (answer.body === null || answer.body[0] !== 0x7b) return null;
  const text = utf8.decode(answer.body);
  if (!text.includes('"incarnation"') && !text.includes('"startedAt"')) return null;
  try {
    const json: unknown = JSON.parse(text);
    if (typeof json !== 'object' || json === null) return null;
    const id =
      'incarnation' in json && (typeof json.incarnation === 'string' || typeof json.incarnation === 'number')
        ? String(json.incarnation)
        : null;
    const started =
      'startedAt' in json && typeof json.startedAt === 'string' ? Date.parse(json.startedAt) : Number.NaN;
    if (id === null && Number.isNaN(started)) return null;
    return { id, startedAt: Number.isNaN(started) ? null : started };
  } catch {
    return null; // still a heartbeat: its body may be anything
  }
};

/** Requests extra probes of the other members. */
const requestFromOthers = (
  output: Output,
  entry: MonitoredNode,
  endpointsOf: (group: Group) => readonly string[],
  afterMs: Ms = 0,
): void => {
  for (const group of entry.groups)
    // Endpoints first: a plain group has none, but may have thousands of members that all fail together.
    for (const endpoint of endpointsOf(group))
      for (const { node } of group.plan.members)
        if (node !== entry.runtime.plan.id) output.request(probeKey(group.plan.id, node, endpoint), afterMs);
};

const requestAfterDown = (output: Output, entry: MonitoredNode): void => {
  // A removed member stops like a crashed one. Only the member lists of the others show the difference.
  for (const afterMs of [0, STILL_LISTED_MS + CONFIRM_MS])
    requestFromOthers(output, entry, (group) => group.endpoints.lists, afterMs);
  // The success of a slowed read would go on saying that it serves clients.
  for (const { plan } of entry.groups)
    if (plan.readIntervalMs) output.request(probeKey(plan.id, entry.runtime.plan.id, CLIENT_ENDPOINT));
};

/**
 * Whether a group needn't learn of a verdict before its next regular evaluation. After
 * a start, a large fleet has first heartbeats in every tick, and each evaluation reads all its members.
 */
const canWait = ({ plan, status }: Group, before: Decision, after: Decision): boolean =>
  before.state === 'unknown' &&
  after.state === 'up' &&
  plan.members.length > LARGE_FLEET &&
  status()?.level === 'degraded';

const awaitsFirstProbe = ({ runtime }: MonitoredNode): boolean =>
  runtime.plan.liveness !== null && runtime.plan.via === undefined && runtime.last() === null;

const keepHistory = (entry: MonitoredNode, level: number | null, isDue: boolean): void => {
  entry.peakHistory = level === null ? entry.peakHistory : Math.max(entry.peakHistory ?? 0, level);
  if (!isDue) return;
  entry.runtime.history.set(entry.peakHistory);
  entry.peakHistory = null;
};

/** Notes for how long rounds can leave a node out. */
const postpone = (due: DueNodes, entry: MonitoredNode): void => {
  const { runtime } = entry;
  const heardAt = entry.decision.state === 'up' && runtime.uncheckedMs() === 0 ? runtime.lastHeard() : null;
  const isShown =
    entry.isCalm &&
    entry.shownPhi === 0 &&
    entry.shownHeard === null &&
    (entry.peakHistory ?? 0) === 0 &&
    (entry.seriesPhi ?? 0) < SILENCE_STANDS_OUT_PHI;
  const { etaMs } = runtime.plan;
  if (heardAt === null || runtime.plan.via !== undefined) due.include(entry);
  else due.postpone(entry, heardAt, etaMs, isShown ? Math.min(etaMs, runtime.unsuspectedMs()) : 0);
};

/** The verdict on a node that an observer probes instead of us; null: we probe it. */
const adopt = (
  { witnesses }: EvaluatorOptions,
  { runtime, decision }: MonitoredNode,
  at: Ms,
): Decision | null => {
  if (runtime.plan.via === undefined) return null;
  const sighting = witnesses.relayed(runtime.plan.via, runtime.plan, at);
  return sighting === null ? decision : runtime.adopt(sighting);
};

const decide = (options: EvaluatorOptions, entry: MonitoredNode, at: Ms): Decision => {
  const { registry, health, isolation, witnesses } = options;
  const { runtime } = entry;
  if (options.isInterim === true && mayPushElsewhere(entry) && runtime.isSilent(at)) return PUSHES_ELSEWHERE;
  if (!isolation.holds() && !entry.withheld) askPeers(health, entry, at);
  const isSilent = runtime.isSilent(at);
  const isIsolated = isolation.isIsolated();
  const witnessed =
    isSilent || isIsolated ? witnesses.verdictOn(runtime.plan, runtime.lastHeard(), at) : null;
  const latest =
    witnessed === 'heard' || entry.witnessedAt !== null ? witnesses.latest(runtime.plan, at) : null;
  if (latest !== null) entry.witnessedAt = Math.max(entry.witnessedAt ?? -Infinity, latest.heardAt);
  // While no node is heard, keep the last reports of the peers.
  if (!isolation.holds()) {
    const refuses = runtime.last()?.outcome === 'refused';
    entry.withheld =
      witnessed === 'heard' ||
      (isSilent &&
        entry.groups.some((group) => group.peersHear(runtime.plan.id, at, runtime.unheardMs(at), refuses)));
  }
  // Only an observer that went on hearing it decides for us: any other may have lost the same network.
  if (isIsolated && latest !== null && latest.heardAt >= (entry.witnessedAt ?? 0) - 2 * runtime.plan.etaMs) {
    entry.withheld = !latest.isDown && (witnessed === 'heard' || entry.withheld);
    if (latest.isDown) runtime.missedElsewhere();
  }
  if (entry.withheld) [runtime.isMissedByPeers, entry.withheldAt] = [false, at];
  // Our own delays can make a node look silent, but can't make it refuse connections.
  const isExcused = health.holds(at) && !runtime.isMissedByPeers && runtime.sign() !== 'refused';
  const holds = witnessed === 'pending' || isExcused || isolation.holds();
  const { id, address } = runtime.plan;
  const downSince = (): Ms => options.output.projection().nodes.get(id)?.since ?? Infinity;
  entry.shutOut = shutOutOf(entry, options.pods.at(address), registry.nodes, downSince, at);
  const isOpen = isUnreadable(entry, registry.nodes, at);
  const decision = runtime.evaluate(at, entry.withheld, holds, isOpen, entry.shutOut !== undefined);
  // Without a network, nodes keep their last state.
  const isKept = isolation.holds() && entry.decision.state !== 'unknown';
  return isKept ? decision : withOwnDelays(health, entry, decision, at);
};

export const createNodeEvaluator = (options: EvaluatorOptions): NodeEvaluator => {
  const { output, failures, registry, health, derivedMetrics, versions } = options;
  let lastHistory = 0;
  let evaluations = 0;

  const evaluate = (entry: MonitoredNode, now: Instant): void => {
    const at = now.mono;
    const { runtime } = entry;
    const { id } = runtime.plan;
    // First, since a verdict that an observer has made brings its φ along.
    const adopted = adopt(options, entry, at);
    const level = runtime.phi(at);
    entry.peakPhi = level === null ? entry.peakPhi : Math.max(entry.peakPhi ?? 0, level);
    const before = entry.decision;
    const decision = withMaintenance(adopted ?? decide(options, entry, at), isMaintained(before));
    evaluations += 1;
    entry.evaluatedAt = at;
    entry.holdsUntil = at + runtime.timeToLimitMs(at);
    entry.decision = decision;
    entry.isCalm = level === 0 && decision.state === 'up' && decision.flags.length === 0;
    registry.due().include(entry);
    if (decision === before) return;
    const transition = nodeTransition(runtime.plan, before, decision, {
      silentMs: Math.round(elapsedSilenceMs(entry, at) ?? 0),
      phi: level,
      downLimit: runtime.downLimit(),
      accepts: runtime.last()?.accepted,
      isGone: runtime.isGone(),
    });
    if (transition === null) return;
    output.emit([transition]);
    if (decision.flags.includes('flapping') && !before.flags.includes('flapping'))
      output.emitNode(
        'node.flapping',
        'warning',
        id,
        message('node.flapping', { node: runtime.plan.name }),
        {},
      );
    versions.touch(`n:${id}`);
    for (const group of entry.groups) if (!canWait(group, before, decision)) registry.changed.add(group);
    if (decision.state === before.state) {
      if (decision.flags.join() !== before.flags.join()) derivedMetrics.writeNode(entry, at);
      return;
    }
    entry.peakPhi = level; // the largest φ before belongs to the previous state
    derivedMetrics.writeNode(entry, at);
    if (decision.state === 'down') requestAfterDown(output, entry);
  };

  const heard = (entry: MonitoredNode, heardAt: Ms, incarnation: Incarnation | null, at: Instant): void => {
    entry.witnessedAt = null;
    entry.holdsUntil = at.mono;
    entry.vitals.heard(heardAt, entry.runtime.silenceMs(heardAt));
    const restarted = entry.runtime.heard(heardAt, incarnation, !entry.withheld);
    const { id, name } = entry.runtime.plan;
    const now = entry.runtime.incarnation();
    if (restarted)
      output.emitNode('node.restarted', 'warning', id, message('node.restarted', { node: name }), {
        incarnation: { ...now },
      });
    else if (now.id !== null && output.projection().nodes.get(id)?.incarnation.id !== now.id)
      output.emitNode('node.flag', 'info', id, message('node.incarnation', { node: name }), {
        incarnation: { ...now },
      });
    if (restarted) for (const group of entry.groups) registry.changed.add(group);
    health.heard(entry.runtime.plan, heardAt);
    if (restarted || !entry.isCalm || entry.runtime.conditions.hasAny()) evaluate(entry, at);
    postpone(registry.due(), entry);
  };

  const probed: NodeEvaluator['probed'] = (entry, spec, answer, at) => {
    entry.holdsUntil = at.mono;
    if (answer.outcome === 'ok') {
      takeResponse(options, entry, answer);
      heard(entry, answer.monoAt, incarnationOf(answer), at);
      const afterMs = isRare(entry.runtime.plan)
        ? recheckAfterMs(entry.runtime.backMs(answer.monoAt))
        : Infinity;
      if (afterMs < spec.intervalMs) output.request(spec.key, afterMs);
    } else if (answer.isPaused === true) {
      // Checks that weren't sent didn't fail.
      if (entry.runtime.last()?.error !== answer.error) entry.runtime.record(answer);
      entry.runtime.pause(answer.monoAt, answer.error ?? '');
      evaluate(entry, at);
    } else if (takeFailure(options, entry, spec, answer)) evaluate(entry, at);
    // A server that is shutting down turns each new session away, and then closes its port.
    if (answer.isClosed === true) entry.runtime.reset();
  };

  /** Publishes changes of φ and silence that don't change the verdict. */
  const show = (entry: MonitoredNode, level: number | null, at: Ms): void => {
    // Peers may still hear a node that we don't.
    if (entry.decision.state === 'suspect')
      requestFromOthers(output, entry, (group) => group.endpoints.peers);
    const tenths = level === null ? null : Math.round(level * 10);
    const heard = heardBeforeSilence(entry.runtime, at);
    if (tenths !== entry.shownPhi || heard !== entry.shownHeard) {
      entry.shownPhi = tenths;
      entry.shownHeard = heard;
      versions.touch(`n:${entry.runtime.plan.id}`);
    }
    // Also once after the silence, or the past would show it until the next periodic write.
    const isSilence = Math.max(level ?? 0, entry.seriesPhi ?? 0) >= SILENCE_STANDS_OUT_PHI;
    if (isSilence && at - entry.seriesAt >= MIN_SERIES_INTERVAL_MS) derivedMetrics.writeNode(entry, at);
  };

  const visit = (entry: MonitoredNode, now: Instant, isFull: boolean, isHistoryDue: boolean): void => {
    const at = now.mono;
    const { runtime } = entry;
    const silent = runtime.silenceMs(at);
    const isOnTime =
      runtime.plan.via === undefined && entry.decision.state === 'up' && (silent ?? 0) <= runtime.plan.etaMs;
    // A node that is down is evaluated as soon as it responds.
    const isSettled = isOnTime || (runtime.plan.via === undefined && entry.decision.state === 'down');
    if (isSettled && !isFull && !isHistoryDue) return;
    const level = runtime.phi(at);
    keepHistory(entry, level, isHistoryDue);
    entry.peakPhi = level === null ? entry.peakPhi : Math.max(entry.peakPhi ?? 0, level);
    // Between two full rounds, only a limit of its silence or some news can change a late node.
    if (!isFull && (isSettled || (at < entry.holdsUntil && runtime.plan.via === undefined))) return;
    // Each refused probe evaluates a node that is down, and a whole zone may be down.
    if (!isSettled || isOnTime || at - entry.evaluatedAt >= REEVALUATION_MS) evaluate(entry, now);
    if (isFull) show(entry, level, at);
  };

  return {
    probed,
    pushed: (node, heartbeat, at) => {
      const entry = registry.nodes.get(node);
      if (entry === undefined) return;
      entry.runtime.record({ at: heartbeat.arrivedAt, outcome: 'ok', rttMs: null, error: null });
      heard(entry, at.mono, { id: heartbeat.incarnation, startedAt: null }, at);
    },
    reset: (node) => {
      const runtime = registry.nodes.get(node ?? '')?.runtime;
      runtime?.reset();
      if (runtime?.plan.liveness != null) output.request(runtime.plan.liveness, 0, true);
    },
    count: () => evaluations,
    round: (at, isFull, isBehind = false) => {
      const isHistoryDue = at.mono - lastHistory >= HISTORY_STEP_MS;
      if (isHistoryDue) {
        lastHistory = at.mono;
        registry.historySteps.add(at.wall);
      }
      const due = registry.due();
      for (const entry of isFull || isHistoryDue ? due.changed(at.mono) : due.late(at.mono)) {
        try {
          if (isBehind && !isFull && !isHistoryDue && awaitsFirstProbe(entry)) continue;
          visit(entry, at, isFull, isHistoryDue);
          postpone(registry.due(), entry);
        } catch (cause) {
          failures.note({ cluster: null, node: entry.runtime.plan.id, cause }, at);
        }
      }
    },
  };
};

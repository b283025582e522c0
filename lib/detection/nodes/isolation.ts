import type { NodeId } from '#lib/model/clusters/node.ts';
import { message } from '#lib/messages/message.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import { createCanaryCheck } from '../self/canary-check.ts';
import type { Output } from '../output.ts';
import type { SelfMonitoring } from '../self/self-monitoring.ts';
import type { Plan } from '../plan.ts';
import type { NodeRegistry } from './node-registry.ts';
import type { MonitoredNode } from './monitored-node.ts';

/**
 * Detects that this monitor has lost its own network, in which case silence proves nothing about any node. It
 * assumes so when unrelated targets fall silent at once and no canary responds either. A canary that responds
 * proves that the network works and that the outage is real.
 */
export interface Isolation {
  follow(plan: Plan): void;
  /** The network was lost before this monitor restarted. If nothing responds now either, it still is. */
  restore(isolatedSince: Ms, at: Instant): void;
  /**
   * A node responded or sent a heartbeat. Whatever the response was, the network works.
   * @param isOneWay it needed no packet of ours, like a pushed heartbeat or the end of a connection
   */
  heard(entry: Pick<MonitoredNode, 'isLocal'>, at: Ms, isOneWay?: boolean): void;
  /** Records the result of a canary probe. */
  canary(key: string, answered: boolean, at: Ms): void;
  evaluate(at: Instant): void;
  /** Whether verdicts based on silence are suspended for now. */
  holds(): boolean;
  isIsolated(): boolean;
}

/** A response is overdue after this many probe intervals. */
const OVERDUE = 1.2;
/** Nodes last heard within this many intervals of each other fell silent at once. */
const AT_ONCE = 2;
/** Without a canary, this many hosts falling silent at once are more likely a failure of our own network. */
const MIN_HOSTS = 3;
const CERTAIN_MS = 3000;
/** The same while all nodes are down: a gateway may be interrupted for a moment during a real outage. */
const OUTAGE_CERTAIN_MS = 8000;
/** A canary that hasn't responded for this long while targets did is ignored. */
const TRUSTED_MS = 60_000;

const NEVER = Number.NEGATIVE_INFINITY;

/** Whether no remote node can show that the network works, so that only canaries are left. */
const areAllDown = (nodes: NodeRegistry['nodes'], hasRemote: boolean): boolean =>
  nodes
    .values()
    .every(
      ({ isLocal, decision }) => (isLocal && hasRemote) || ['down', 'unknown'].includes(decision.state),
    ) && nodes.values().some(({ decision }) => decision.state === 'down');

export const createIsolation = (
  output: Output,
  health: SelfMonitoring,
  all: NodeRegistry['nodes'],
): Isolation => {
  /** Those that an observer probes for us say nothing about our network. */
  let nodes = all;
  const canaries = createCanaryCheck(output);
  /**
   * Whether any node runs on another machine. Local nodes respond without a network, so they count only if there
   * are no others.
   */
  let hasRemote = false;
  /** Whether any of them is probed, so that pushed heartbeats aren't the only sign of a network. */
  let isProbing = false;
  /** How often each node is expected to respond: the shortest interval of its probes. */
  const signEveryMs = new Map<NodeId, Ms>();
  let shortestMs: Ms = 0;
  let remoteAt = NEVER;
  let localAt = NEVER;
  /** When a node that proves the network was last heard, without those that only count as heard. */
  let respondedAt = NEVER;
  /** While isolation is suspected: since when, the most hosts that were silent at once, and since when the network looks lost. */
  let doubt: { readonly since: Ms; readonly hosts: number; readonly lostFrom: Ms | null } | null = null;
  let holds = false;
  /** When any node was last heard before the network was lost; null: not isolated. */
  let lostAt: Ms | null = null;

  /** The loss before our restart, until it is clear whether it goes on. */
  let lostBefore: { readonly from: Ms; readonly restartedAt: Ms } | null = null;

  const heardAt = (): Ms => (hasRemote ? remoteAt : localAt);
  /** When anything last showed that the network works. */
  const lastSignAt = (): Ms => (hasRemote ? Math.max(heardAt(), canaries.answeredAt()) : heardAt());
  /** Whether anything has shown since our start that the network works. Without nodes, there is nothing to lose. */
  const hasResponse = (): boolean =>
    nodes.size === 0 || respondedAt !== NEVER || (hasRemote && canaries.answeredAt() !== NEVER);
  /**
   * Counts hosts with a node that fell silent together with all others. A node that fell silent earlier while its
   * peers still heard it counts too: the path from this monitor was already broken then.
   */
  const silentHosts = (quietMs: Ms, at: Ms): number => {
    const hosts = new Set<string>();
    for (const { runtime, decision, isLocal, withheld } of nodes.values()) {
      if ((isLocal && hasRemote) || decision.state === 'down' || decision.state === 'unknown') continue;
      const silentMs = runtime.silenceMs(at);
      const { id, etaMs, host } = runtime.plan;
      if (silentMs === null || quietMs < OVERDUE * (signEveryMs.get(id) ?? etaMs)) continue;
      if (withheld || silentMs - quietMs <= AT_ONCE * etaMs) hosts.add(host);
    }
    return hosts.size;
  };
  /** Null: a canary probe is still pending. */
  const isNetworkLost = (hosts: number, since: Ms): boolean | null => {
    const result = hasRemote ? canaries.result(since, heardAt() - TRUSTED_MS) : 'no-canary';
    if (result === 'pending') return null;
    // One broken deployment can silence all nodes that push, so only a canary can excuse them.
    const areAllPushing = hasRemote && !isProbing;
    return result === 'silent' || (result === 'no-canary' && hosts >= MIN_HOSTS && !areAllPushing);
  };

  const begin = (from: Ms, at: Instant): void => {
    lostAt = from;
    const since = at.wall - (at.mono - from);
    const title = message('monitor.isolated', { sinceAt: new Date(since).toISOString() });
    output.emitMonitor('monitor.isolated', 'critical', title, { isolatedSince: since });
  };
  const end = (from: Ms, at: Instant): void => {
    lostAt = null;
    doubt = null;
    holds = false;
    health.rest(at.mono);
    const title = message('monitor.reconnected', { lostMs: Math.round(at.mono - from) });
    output.emitMonitor('monitor.isolated', 'info', title, { isolatedSince: null });
  };

  return {
    follow: (plan) => {
      canaries.follow(plan);
      nodes = new Map(all.entries().filter(([, { runtime }]) => runtime.plan.via === undefined));
      hasRemote = nodes.values().some(({ isLocal }) => !isLocal);
      isProbing = nodes.values().some(({ isLocal, runtime }) => !isLocal && runtime.plan.liveness !== null);
      // Nodes that were alive before our restart count as heard at startup.
      for (const { isLocal, runtime } of nodes.values()) {
        if (isLocal) localAt = Math.max(localAt, runtime.lastHeard() ?? NEVER);
        else remoteAt = Math.max(remoteAt, runtime.lastHeard() ?? NEVER);
      }
      signEveryMs.clear();
      for (const { node, intervalMs, calmMs = intervalMs } of plan.probes)
        signEveryMs.set(node, Math.min(signEveryMs.get(node) ?? Infinity, calmMs));
      shortestMs = Infinity;
      for (const { id, etaMs } of plan.nodes.values())
        shortestMs = Math.min(shortestMs, signEveryMs.get(id) ?? etaMs);
    },
    restore: (isolatedSince, at) => {
      lostBefore = { from: at.mono - Math.max(0, at.wall - isolatedSince), restartedAt: at.mono };
    },
    heard: ({ isLocal }, at, isOneWay = false) => {
      // It may come from this machine, or while only our own packets are lost. It proves nothing while a canary can.
      if (isOneWay && isProbing && canaries.answeredAt() >= heardAt() - TRUSTED_MS) return;
      if (!isLocal || !hasRemote) respondedAt = at;
      if (isLocal) localAt = at;
      else remoteAt = at;
    },
    canary: canaries.take,
    evaluate: (at) => {
      if (lostAt !== null) {
        canaries.probe(at.mono);
        const isBack = respondedAt > lostAt || isNetworkLost(MIN_HOSTS, doubt?.since ?? lostAt) === false;
        health.deaf(lostAt, at.mono);
        if (isBack) end(lostAt, at);
        return;
      }
      if (lostBefore !== null) {
        const { from, restartedAt } = lostBefore;
        const isPending = !hasResponse() && at.mono - restartedAt < CERTAIN_MS;
        holds = isPending;
        if (isPending) return;
        lostBefore = null;
        if (!hasResponse()) return begin(from, at);
      }
      const from = heardAt();
      const quietMs = health.heardNobodyFor(from, at.mono);
      const hosts =
        from === NEVER || quietMs < shortestMs
          ? 0
          : Math.max(doubt?.hosts ?? 0, silentHosts(quietMs, at.mono));
      if (hosts === 0 && !areAllDown(nodes, hasRemote)) {
        // A loss that was too short to report is no node's silence. It gets no rest, or a series of them would hide an outage.
        if (doubt?.lostFrom != null) health.deaf(doubt.lostFrom, at.mono);
        doubt = null;
        holds = false;
        return;
      }
      canaries.probe(at.mono);
      const since = doubt?.since ?? at.mono;
      const isLost = isNetworkLost(hosts, since);
      const workedAt = lastSignAt();
      // A network that has never worked can't be lost, and must not hold up verdicts for ever.
      holds = isLost !== false && workedAt !== NEVER;
      const lostFrom = isLost === true && holds ? workedAt : null;
      doubt = { since, hosts, lostFrom };
      const certainMs = hosts === 0 ? OUTAGE_CERTAIN_MS : CERTAIN_MS;
      if (lostFrom !== null && health.heardNobodyFor(lostFrom, at.mono) >= certainMs) begin(lostFrom, at);
    },
    holds: () => holds,
    isIsolated: () => lostAt !== null,
  };
};

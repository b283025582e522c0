import { message } from '#lib/messages/message.ts';
import { IDLE_MS, LOOP_HEARTBEAT_MS } from '#lib/model/loop-intervals.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import { createMonitorHealth } from './monitor-health.ts';
import type { Decision } from '../suspicion/verdict.ts';
import type { Output } from '../output.ts';
import type { NodePlan } from '../plan.ts';
import { createStallLog } from './stall-log.ts';
import { createStallWatch } from './stall-watch.ts';

/** How often the monitor expects a `tick` input. */
export const TICK_MS = 50;
/** The thread that evaluates nodes, and the thread that receives pushed heartbeats. */
const OWN = 'watch';
const PUSHED_THROUGH = 'main';
const ALERTING = 'data';
const MIN_REPORTED_STALL_MS = 1000;
const DEGRADED_MULTIPLIER = 3;
const CORRELATED_SHARE = 0.3;
const MIN_CORRELATED = 3;
/** How long member statements count as stale after a stall. */
export const SETTLING_MS = 2000;
/** So much of each stall counts as waiting: one stall means little, but a series of them adds up. */
export const WAITED_PER_STALL_MS = 1000;
/** If the main thread is blocked for longer, all further time counts as waiting for pushed heartbeats. */
const MAX_BLOCKED_MS = 30_000;
/** A stall excuses a silent node only until other nodes have been heard for this long after it. */
const EXCUSED_MS = 60_000;
const EXCUSED_INTERVALS = 3;
const REST_MS = 3000;

/** A path on which heartbeats arrive: when it was blocked, how much of that was no waiting, and its last heartbeat. */
const createWay = () => ({
  stalls: createStallLog(),
  notWaited: createStallLog(),
  heardAt: Number.NEGATIVE_INFINITY,
});

/** A series of long stalls. Times are monotonic. */
export interface Settling {
  /** When the first one ended. */
  readonly since: Ms;
  /** When the last one began and ended. */
  readonly stalledAt: Ms;
  readonly resumedAt: Ms;
}

interface LateNode {
  readonly runtime: { readonly plan: NodePlan; silenceMs(at: Ms): Ms | null };
  readonly decision: Decision;
}

/** Detects problems of the monitor itself: stalled threads, suspension, clock jumps, many nodes silent at once. */
export const createSelfMonitoring = (output: Output) => {
  const health = createMonitorHealth(TICK_MS, LOOP_HEARTBEAT_MS);
  const probed = createWay();
  /** Pushed heartbeats also pass through the main thread. */
  const pushed = createWay();
  const wayOf = ({ liveness }: Pick<NodePlan, 'liveness'>) => (liveness === null ? pushed : probed);
  const otherStalls = createStallWatch(MIN_REPORTED_STALL_MS);
  let degraded = false;
  let tickedAt: Ms | null = null;
  let idleAt = Number.NEGATIVE_INFINITY;
  let restUntil = Number.NEGATIVE_INFINITY;
  let settling: Settling | null = null;
  let longestPauseMs = 0;
  let hasSkipped = false;
  let before: Readonly<Record<string, number>> = {};

  const exclude = (from: Ms, to: Ms, waitedMs: Ms = 0): void => {
    for (const { stalls, notWaited } of [probed, pushed]) {
      stalls.add(from, to);
      notWaited.add(from + waitedMs, to);
    }
  };

  const emitStall = (kind: 'monitor.stall' | 'monitor.suspended', from: Ms, to: Ms, thread: string): void => {
    if (thread === OWN || thread === ALERTING) longestPauseMs = Math.max(longestPauseMs, to - from);
    output.emitMonitor(kind, 'warning', message(kind, { stallMs: Math.round(to - from), thread }));
  };

  const emitDegraded = (): void => {
    // It ends below where it begins, or each further pause on a busy machine would announce it anew.
    const isDegraded = health.multiplier() >= DEGRADED_MULTIPLIER - Number(degraded);
    if (isDegraded === degraded) return;
    degraded = isDegraded;
    const title = message(isDegraded ? 'monitor.degraded' : 'monitor.healthy');
    output.emitMonitor('monitor.degraded', isDegraded ? 'warning' : 'info', title, {
      degraded: isDegraded,
      reasons: isDegraded ? [{ ...title }] : [],
    });
  };

  return {
    /**
     * Runs one self-check.
     * @param loopCounters event-loop heartbeats of each of the other threads
     * @param wasIdle whether this tick and those heartbeats were due after `IDLE_MS`
     * @param isBehind whether first probes are postponed, so that the time since the last tick isn't silence
     * @returns true after a long stall: pending responses must be read from the sockets before any node is evaluated.
     * Never twice in a row, or a monitor whose ticks are all late would evaluate nothing.
     */
    tick: (
      loopCounters: Readonly<Record<string, number>>,
      { mono, wall }: Instant,
      wasIdle = false,
      isBehind = false,
    ): boolean => {
      if (isBehind) exclude(tickedAt ?? mono, mono);
      tickedAt = mono;
      let othersAdvanced = 0;
      for (const [thread, count] of Object.entries(loopCounters))
        othersAdvanced = Math.max(othersAdvanced, count - (before[thread] ?? 0));
      before = loopCounters;
      const { stall, clockJumpMs } = health.tick({
        mono,
        wall,
        othersAdvanced,
        idleMs: wasIdle ? IDLE_MS : undefined,
        othersMayRestMs: mono - idleAt <= 3 * IDLE_MS ? 1.5 * IDLE_MS : 0,
      });
      if (wasIdle) idleAt = mono;
      const stalledMs = stall === null ? 0 : stall.to - stall.from;
      const isLong = stalledMs >= MIN_REPORTED_STALL_MS;
      if (isLong) settling = { since: settling?.since ?? mono, stalledAt: mono - stalledMs, resumedAt: mono };
      else if (settling !== null && mono - settling.resumedAt >= SETTLING_MS) settling = null;
      hasSkipped = isLong && !hasSkipped;
      if (stall !== null) {
        exclude(stall.from, stall.to, WAITED_PER_STALL_MS);
        if (isLong) {
          emitStall(
            stall.kind === 'suspended' ? 'monitor.suspended' : 'monitor.stall',
            stall.from,
            stall.to,
            OWN,
          );
          otherStalls.reset(mono);
          if (hasSkipped) return true;
        }
      } else if (clockJumpMs !== null)
        output.emitMonitor(
          'monitor.clock-jump',
          'warning',
          message('monitor.clock-jump', { jumpMs: Math.round(clockJumpMs) }),
        );
      // The others return to their usual interval with their next heartbeat.
      const slackMs = mono - idleAt <= 2 * IDLE_MS ? 2 * IDLE_MS : 0;
      const blockedSince = otherStalls.stalledSince(PUSHED_THROUGH, mono, slackMs);
      if (blockedSince !== null) {
        pushed.stalls.add(blockedSince, mono);
        pushed.notWaited.add(
          blockedSince + WAITED_PER_STALL_MS,
          Math.min(mono, blockedSince + MAX_BLOCKED_MS),
        );
      }
      for (const other of otherStalls.evaluate(loopCounters, mono, slackMs))
        emitStall('monitor.stall', other.from, other.to, other.thread);
      emitDegraded();
      return false;
    },
    /** How long no node has been heard, excluding time when we could not receive anything. */
    heardNobodyFor: (last: Ms, now: Ms): Ms => probed.stalls.silence(last, now),
    /** A round trip without our own stalls, including one that no tick has recorded yet. */
    awakeDuring: ({ monoAt, rttMs }: Pick<ProbeAnswer, 'monoAt' | 'rttMs'>): Ms =>
      probed.stalls.silence(monoAt - (rttMs ?? 0), Math.min(monoAt, (tickedAt ?? monoAt) + 2 * TICK_MS)),
    /** Records a span in which no node could be heard, so that it doesn't count as silence. */
    deaf: (from: Ms, to: Ms): void => exclude(from, to),
    /** Delays verdicts for a moment after a reconnect, so that nodes can be heard again first. */
    rest: (at: Ms): void => {
      restUntil = at + REST_MS;
    },
    /** Whether recent problems of this monitor delay new verdicts based on silence. */
    holds: (at: Ms): boolean =>
      at < Math.max(restUntil, health.holdUntil()) || health.multiplier() >= DEGRADED_MULTIPLIER,
    /** Whether the heartbeats of a node are stuck in another thread. */
    isBlocked: (node: Pick<NodePlan, 'liveness'>, at: Ms): boolean =>
      wayOf(node) === pushed && otherStalls.stalledSince(PUSHED_THROUGH, at) !== null,
    /** The longest pause of probes or of alerts that has ended since the last call. */
    takeLongestPause: (): Ms => {
      const pauseMs = longestPauseMs;
      longestPauseMs = 0;
      return pauseMs;
    },
    isResting: (at: Ms): boolean => at < restUntil,
    /** The stalls that have made member statements stale; null: there was none lately. */
    settling: (): Settling | null => settling,
    /** Until when responses have been read. The tick that ends a stall comes before those that arrived meanwhile. */
    readUntil: (at: Ms): Ms => (at === settling?.resumedAt ? settling.stalledAt : at),
    /** How long we have waited for a node, or for any response. Unlike a silence, this includes the start of each stall. */
    waited: (since: Ms, now: Ms, node?: Pick<NodePlan, 'liveness'>): Ms =>
      (node === undefined ? probed : wayOf(node)).notWaited.silence(since, now),
    /** How long a node last heard at `last` has been silent, excluding time when we could not receive anything. */
    silence: (last: Ms, now: Ms, node: Pick<NodePlan, 'liveness' | 'etaMs'>): Ms => {
      const { stalls, heardAt } = wayOf(node);
      return stalls.silence(last, now, heardAt - Math.max(EXCUSED_MS, EXCUSED_INTERVALS * node.etaMs));
    },
    /** A heartbeat of a node arrived. */
    heard: (node: Pick<NodePlan, 'liveness'>, at: Ms): void => {
      const way = wayOf(node);
      way.heardAt = Math.max(way.heardAt, at);
    },
    /** Detects many nodes in several zones falling silent together, which is more likely a problem of our own network. */
    compare: (at: Ms, late: Iterable<LateNode>, count: number): void => {
      const zones = new Set<string>();
      let silent = 0;
      for (const { runtime, decision } of late) {
        if (runtime.plan.via !== undefined) continue;
        const quiet = runtime.silenceMs(at);
        if (quiet === null || decision.state === 'down' || decision.flags.includes('withheld')) continue;
        if (quiet <= 2 * runtime.plan.etaMs || quiet >= 4 * runtime.plan.etaMs) continue;
        silent += 1;
        zones.add(runtime.plan.labels.zone ?? '');
      }
      if (silent >= MIN_CORRELATED && silent >= CORRELATED_SHARE * count && zones.size >= 2)
        health.correlatedSilence(at);
    },
    stallSeconds: (): number => health.stallSeconds(),
  };
};

export type SelfMonitoring = ReturnType<typeof createSelfMonitoring>;

import { messageOf } from '#lib/model/message-of.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { hasFileFor, isOutOfFiles, reportNoFiles } from '#lib/runtime/file-reserve.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { SLOT_MS, Timer } from '#lib/runtime/wheel.ts';
import type { Wheel } from '#lib/runtime/wheel.ts';
import type { Flight, Prober } from '#lib/systems/service/probers.ts';

import type { Pace } from '../clusters/schedule.ts';
import { TICK_MS } from '../self/self-monitoring.ts';
import type { Admission } from './admission.ts';
import { passOn, QUICK_MS } from './pace.ts';
import type { createPlannedProber } from './planned-prober.ts';
import type { Running } from './running.ts';
import { createStoppedProcesses } from './stopped-processes.ts';

export interface ProbeCounters {
  probes: number;
  failed: number;
  skipped: number;
  late: number;
  /** Those of the timer wheel. Responses are read at least once between two. */
  turns: number;
}

export interface SendOptions {
  readonly clock: Clock;
  readonly connector: Connector;
  /** Must not throw. Gets the position of the probe in the last `sync`, too. */
  readonly onAnswer: (key: string, answer: ProbeAnswer, index: number) => void;
  /** The held connection of an endpoint closed between probes. */
  readonly onReset: (spec: ProbeSpec) => void;
  /** How often the members of a cluster are asked now. @param at monotonic */
  readonly paceOf: (cluster: string, at: Ms) => Pace;
  readonly proberOf: typeof createPlannedProber;
}

/** A timer that fires later means that this process stalled. */
export const LATE_MS = 100;
const DRAIN_MS = 100;
/** A client check needs several round trips, and in a busy thread each takes a turn. It doesn't time out before it has had so many. */
const CHECK_TURNS = 20;
/**
 * A server that still responds after it has closed a connection may do so with every idle one. Then this isn't a sign that
 * it died, for this long.
 */
const CLOSES_IDLE_MS = 300_000;

/** Failing endpoints may take a file until they time out, so they leave some to the others. */
export const hasFile = ({ isFailing }: Running): boolean => hasFileFor(isFailing ? 'usual' : 'urgent');

/** Probes that were sent together, and so have the same deadline. */
interface Volley {
  readonly onDeadline: Timer;
  /** Null: none of them stands in for a heartbeat. */
  onLate: Timer | null;
  /** By the position of their endpoints. Null: it has ended, or wasn't sent. */
  readonly flights: (Flight | null)[];
  waiting: number;
}

/** The result of a probe that could not be sent. */
const unsent = (clock: Clock, cause: unknown): ProbeAnswer => ({
  sentAt: clock.wall(),
  at: clock.wall(),
  monoAt: clock.mono(),
  outcome: 'unreachable',
  rttMs: null,
  error: `the probe could not be sent: ${messageOf(cause)}`,
  body: null,
  status: null,
});

/**
 * Returns a function that probes those of some endpoints that have no probe in flight. `fresh` asks for new connections;
 * absent: as requested for each. After a stall, pending reads are drained before a deadline counts as a timeout.
 * @param waiting gets the endpoints for which this machine has no open file, which says nothing about them
 */
export const createSend = (
  options: SendOptions,
  wheel: Wheel,
  counters: ProbeCounters,
  waiting: Set<Running>,
  admission: Admission,
) => {
  const { clock } = options;
  const deliver = ({ isRemoved, key, index }: Running, answer: ProbeAnswer): void => {
    if (!isRemoved) options.onAnswer(key, answer, index);
  };
  /** A status that has stood in for the heartbeat so far is late, or has failed. Its connection may be lost, like any other. */
  const sendOwnHeartbeat = ({ spec, liveness }: Running): void => {
    if (spec.isHeartbeatToo !== true || liveness === undefined || liveness.stoodInAt === -Infinity) return;
    liveness.stoodInAt = -Infinity;
    if (!liveness.isInFlight) send([liveness], liveness.spec.timeoutMs, true);
  };
  const proberOf = (entry: Running): Prober =>
    options.proberOf(entry.spec.target, {
      clock,
      connector: options.connector,
      caller: {
        cluster: entry.spec.job,
        onFree: () =>
          queueMicrotask(() => entry.held !== null && send([entry], entry.spec.timeoutMs, false, true)),
        onHold: (hold, end) => {
          // A write may be held back at several members.
          const before = entry.held;
          entry.held = { hold: before?.hold ?? hold, end: () => (before?.end(), end()) };
        },
      },
      spec: entry.spec,
      index: entry.index,
      onLate: (answer) => deliver(entry, answer),
      onReset: () => {
        if (clock.mono() < entry.resetsIgnoredUntil) return;
        entry.isReset = entry.isClosed = true;
        options.onReset(entry.spec);
      },
    });

  const stopped = createStoppedProcesses(clock);
  /** Whether connections are closed after each probe. It is looked up once for each volley. */
  let isScarce = false;
  const wait = (entry: Running): void => {
    waiting.add(entry);
    reportNoFiles('probes are delayed');
  };

  const start = (entry: Running, fresh: boolean, volley: Volley, position: number): void => {
    counters.probes += 1;
    if (waiting.size > 0) waiting.delete(entry);
    entry.isInFlight = true;
    entry.held = null;
    volley.waiting += 1;
    let landed = false;
    const land = (given: ProbeAnswer): void => {
      const answer = entry.held === null ? given : { ...given, hold: entry.held.hold };
      landed = true;
      entry.isInFlight = false;
      volley.flights[position] = null;
      if ((volley.waiting -= 1) === 0) {
        volley.onDeadline.cancel();
        volley.onLate?.cancel();
      }
      if (isScarce) {
        const { prober } = entry;
        entry.prober = null;
        queueMicrotask(() => prober?.close()); // it is still handling this answer
      }
      if (answer.error !== null && isOutOfFiles(answer.error)) return wait(entry);
      entry.isFailing = answer.outcome !== 'ok';
      stopped.note(entry, answer);
      if (entry.isFailing) counters.failed += Number(entry.held === null);
      else if (entry.isReset) entry.resetsIgnoredUntil = clock.mono() + CLOSES_IDLE_MS;
      if (entry.isClosed && !entry.isFailing) admission.noteReconnected(answer.monoAt);
      entry.isReset = false;
      entry.isClosed = answer.outcome === 'refused' || answer.outcome === 'reset';
      if (entry.isRemoved) return;
      if (entry.isFailing) sendOwnHeartbeat(entry);
      passOn(entry, answer, deliver, options.paceOf);
      deliver(entry, fresh ? { ...answer, isRenewed: true } : answer);
    };
    try {
      const flight = (entry.prober ??= proberOf(entry)).probe(fresh, land);
      if (!landed) volley.flights[position] = flight;
    } catch (cause) {
      if (!landed) land(unsent(clock, cause));
    }
  };

  /** A timer that waits for pending reads first if this process has stalled. @param turns how many must pass, too */
  const drainedTimer = (dueAt: () => Ms, work: () => void, turns = 0): Timer => {
    const dueTurn = counters.turns + turns;
    let isDrained = false;
    const timer = new Timer(() => {
      if (counters.turns < dueTurn) return wheel.schedule(clock.mono() + SLOT_MS, timer);
      if (isDrained || clock.mono() - dueAt() <= LATE_MS) return work();
      isDrained = true;
      wheel.schedule(clock.mono() + DRAIN_MS, timer);
    });
    return timer;
  };

  const send = (entries: readonly Running[], timeoutMs: Ms, fresh?: boolean, isExtra = false): void => {
    isScarce = !hasFileFor('idle');
    const eachOpen = (work: (entry: Running, flight: Flight) => void): void =>
      entries.forEach((entry, position) => {
        const flight = volley.flights[position];
        if (flight != null && !entry.isRemoved) work(entry, flight);
      });
    const onDeadline = drainedTimer(
      () => sentAt + timeoutMs,
      () => eachOpen((_entry, flight) => flight.expire()),
      entries.some(({ spec }) => spec.target.kind === 'client')
        ? Math.min(CHECK_TURNS, timeoutMs / TICK_MS)
        : 0,
    );
    const volley: Volley = { onDeadline, onLate: null, flights: entries.map(() => null), waiting: 0 };
    entries.forEach((entry, position) => {
      if (entry.isRemoved || stopped.mustWait(entry, fresh ?? entry.freshNext)) return;
      const isFresh = fresh ?? entry.freshNext;
      if (fresh === undefined) entry.freshNext = false;
      if (entry.isInFlight) counters.skipped += 1;
      else if (isScarce && !hasFile(entry)) wait(entry);
      else if (admission.admits(entry, isExtra, isFresh)) start(entry, isFresh, volley, position);
    });
    const sentAt = clock.mono(); // only now, in case this process stalled while it was sending
    if (volley.waiting === 0) return;
    wheel.schedule(sentAt + timeoutMs, onDeadline);
    if (!entries.some(({ spec }) => spec.isHeartbeatToo)) return;
    volley.onLate = drainedTimer(
      () => sentAt + QUICK_MS,
      () =>
        eachOpen((entry) => {
          if (options.paceOf(entry.spec.job, clock.mono()) !== 'delayed') sendOwnHeartbeat(entry);
        }),
    );
    wheel.schedule(sentAt + QUICK_MS, volley.onLate);
  };
  return send;
};

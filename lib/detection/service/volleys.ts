import { messageOf } from '#lib/model/message-of.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { hasFileFor, isOutOfFiles, reportNoFiles } from '#lib/runtime/file-reserve.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { Timer } from '#lib/runtime/wheel.ts';
import type { Wheel } from '#lib/runtime/wheel.ts';
import type { Flight, Prober } from '#lib/systems/service/probers.ts';

import type { createPlannedProber } from './planned-prober.ts';

export interface ProbeCounters {
  probes: number;
  failed: number;
  skipped: number;
  late: number;
}

export interface SendOptions {
  readonly clock: Clock;
  readonly connector: Connector;
  /** Must not throw. Gets the position of the probe in the last `sync`, too. */
  readonly onAnswer: (key: string, answer: ProbeAnswer, index: number) => void;
  /** The held connection of an endpoint closed between probes. */
  readonly onReset: (spec: ProbeSpec) => void;
  readonly proberOf: typeof createPlannedProber;
}

/** A timer that fires later means that this process stalled. */
export const LATE_MS = 100;
const DRAIN_MS = 100;
/**
 * A server that still responds after it has closed a connection may do so with every idle one. Then this isn't a sign that
 * it died, for this long.
 */
const CLOSES_IDLE_MS = 300_000;

/** An endpoint that is being probed. */
export interface Running {
  /** That of its `spec`, which a heartbeat then doesn't have to load. */
  readonly key: string;
  readonly spec: ProbeSpec;
  /** What the wheel calls for an extra probe; null: there was none yet. */
  onExtra: Timer | null;
  index: number;
  isRemoved: boolean;
  /** Null: not probed yet, or it couldn't be created. */
  prober: Prober | null;
  isInFlight: boolean;
  freshNext: boolean;
  /** Whether its last probe failed. */
  isFailing: boolean;
  /** When its last probe was refused; null: it wasn't. */
  refusedAt: Ms | null;
  /** For an endpoint other than the liveness probe: that one of its node. */
  liveness: Running | undefined;
  /** Whether its connection was closed since the last response. */
  isReset: boolean;
  resetsIgnoredUntil: Ms;
}

export const runningOf = (spec: ProbeSpec): Running => ({
  key: spec.key,
  spec,
  onExtra: null,
  index: 0,
  isRemoved: false,
  prober: null,
  isInFlight: false,
  freshNext: false,
  isFailing: false,
  refusedAt: null,
  liveness: undefined,
  isReset: false,
  resetsIgnoredUntil: 0,
});

/** Failing endpoints may take a file until they time out, so they leave some to the others. */
export const hasFile = ({ isFailing }: Running): boolean => hasFileFor(isFailing ? 'usual' : 'urgent');

/** While a process is gone, its other endpoints are tried only this often. Its liveness probe notices when it is back. */
const STOPPED_MS: Ms = 5000;
const isOfStoppedProcess = ({ refusedAt, liveness }: Running, clock: Clock): boolean =>
  refusedAt !== null && liveness?.refusedAt != null && clock.mono() - refusedAt < STOPPED_MS;

/** Probes that were sent together, and so have the same deadline. */
interface Volley {
  readonly onDeadline: Timer;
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
) => {
  const { clock } = options;
  const proberOf = (entry: Running): Prober =>
    options.proberOf(entry.spec.target, {
      clock,
      connector: options.connector,
      spec: entry.spec,
      index: entry.index,
      onLate: (answer) => {
        if (!entry.isRemoved) options.onAnswer(entry.key, answer, entry.index);
      },
      onReset: () => {
        if (clock.mono() < entry.resetsIgnoredUntil) return;
        entry.isReset = true;
        options.onReset(entry.spec);
      },
    });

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
    volley.waiting += 1;
    let landed = false;
    const land = (answer: ProbeAnswer): void => {
      landed = true;
      entry.isInFlight = false;
      volley.flights[position] = null;
      if ((volley.waiting -= 1) === 0) volley.onDeadline.cancel();
      if (isScarce) {
        const { prober } = entry;
        entry.prober = null;
        queueMicrotask(() => prober?.close()); // it is still handling this answer
      }
      if (answer.error !== null && isOutOfFiles(answer.error)) return wait(entry);
      entry.isFailing = answer.outcome !== 'ok';
      entry.refusedAt = answer.outcome === 'refused' ? answer.monoAt : null;
      if (entry.isFailing) counters.failed += 1;
      else if (entry.isReset) entry.resetsIgnoredUntil = clock.mono() + CLOSES_IDLE_MS;
      entry.isReset = false;
      if (!entry.isRemoved)
        options.onAnswer(entry.key, fresh ? { ...answer, isRenewed: true } : answer, entry.index);
    };
    try {
      const flight = (entry.prober ??= proberOf(entry)).probe(fresh, land);
      if (!landed) volley.flights[position] = flight;
    } catch (cause) {
      if (!landed) land(unsent(clock, cause));
    }
  };

  return (entries: readonly Running[], timeoutMs: Ms, fresh?: boolean): void => {
    isScarce = !hasFileFor('idle');
    let isDrained = false;
    const expire = (): void => {
      if (clock.mono() - deadline > LATE_MS && !isDrained) {
        isDrained = true;
        return wheel.schedule(clock.mono() + DRAIN_MS, volley.onDeadline);
      }
      for (const [position, { isRemoved }] of entries.entries())
        if (!isRemoved) volley.flights[position]?.expire();
    };
    const volley: Volley = { onDeadline: new Timer(expire), flights: entries.map(() => null), waiting: 0 };
    entries.forEach((entry, position) => {
      if (entry.isRemoved || isOfStoppedProcess(entry, clock)) return;
      const isFresh = fresh ?? entry.freshNext;
      if (fresh === undefined) entry.freshNext = false;
      if (entry.isInFlight) counters.skipped += 1;
      else if (isScarce && !hasFile(entry)) wait(entry);
      else start(entry, isFresh, volley, position);
    });
    const deadline = clock.mono() + timeoutMs; // only now, in case this process stalled while it was sending
    if (volley.waiting > 0) wheel.schedule(deadline, volley.onDeadline);
  };
};

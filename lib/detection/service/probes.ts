import { createWheel, Timer } from '#lib/runtime/wheel.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/probe.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

import { messageOf } from '#lib/model/message-of.ts';
import type { createProber, Flight, Prober } from './probe.ts';

export interface ProbeCounters {
  probes: number;
  failed: number;
  skipped: number;
  late: number;
}

export interface ProbesOptions {
  readonly clock: Clock;
  readonly connector: Connector;
  /** Uniform in [0, 1): spreads first probes over the interval. */
  readonly random: () => number;
  /** Must not throw. Gets the position of the probe in the last `sync`, too. */
  readonly onAnswer: (spec: ProbeSpec, answer: ProbeAnswer, index: number) => void;
  /** The held connection of an endpoint closed between probes. */
  readonly onReset: (spec: ProbeSpec) => void;
  readonly proberOf: typeof createProber;
}

/** Runs all probes of this monitor. */
export interface Probes {
  sync(specs: readonly ProbeSpec[]): void;
  /** Probes an endpoint now, over a new connection when `fresh`; ignored while a probe is in flight. */
  now(key: string, fresh: boolean): void;
  /** Schedules an extra probe of an endpoint after a delay. */
  soon(key: string, afterMs: Ms, fresh: boolean): void;
  readonly counters: Readonly<ProbeCounters>;
  /** Whether some endpoints still wait for their first probe, because thousands were added at once. */
  isBehind(): boolean;
  /** Handles every timer that is due. */
  turn(): void;
  close(): void;
}

const LATE_MS = 100;
const DRAIN_MS = 100;
/** The first probes of new endpoints are spread over this time. */
const SPREAD_MS = 1000;
/** First probes per turn. They take twenty times as long as later ones, so that more would delay those. */
const MAX_OPENED = 100;
/** Of more endpoints, neighbors are probed together. They lie together in memory, which makes that much faster. */
const MAX_OFFSETS = 200;
/**
 * A server that still responds after it has closed a connection may do so with every idle one. Then this isn't a sign that
 * it died, for this long.
 */
const CLOSES_IDLE_MS = 300_000;

interface Running {
  /** What the wheel calls for the next probe on the interval, for an extra one, and when the time of a probe is up. */
  readonly onTick: Timer;
  readonly onExtra: Timer;
  readonly onDeadline: Timer;
  readonly spec: ProbeSpec;
  index: number;
  isRemoved: boolean;
  /** Whether its first probe is still to come. */
  isNew: boolean;
  /** Null: not probed yet, or it couldn't be created. */
  prober: Prober | null;
  nextAt: Ms;
  flight: { readonly flight: Flight; readonly deadline: Ms; drained: boolean } | null;
  freshNext: boolean;
  /** Whether its connection was closed since the last response. */
  isReset: boolean;
  resetsIgnoredUntil: Ms;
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

const sameSpec = (a: ProbeSpec, b: ProbeSpec): boolean => JSON.stringify(a) === JSON.stringify(b);

/**
 * Probes every endpoint on its interval over a held connection. One timer wheel serves starts and deadlines. A
 * deadline that fires late means that this process stalled: pending reads are drained first, so that a stall
 * doesn't count as a timeout.
 */
export const createProbes = (options: ProbesOptions): Probes => {
  const { clock } = options;
  const wheel = createWheel();
  const running = new Map<string, Running>();
  const counters: ProbeCounters = { probes: 0, failed: 0, skipped: 0, late: 0 };
  let opened = 0;
  let postponedUntil = Number.NEGATIVE_INFINITY;

  const start = (entry: Running, fresh: boolean, now = clock.mono()): void => {
    if (entry.flight !== null) {
      counters.skipped += 1;
      return;
    }
    const { spec } = entry;
    counters.probes += 1;
    entry.isNew = false;
    let landed = false;
    const land = (answer: ProbeAnswer): void => {
      landed = true;
      entry.flight = null;
      entry.onDeadline.cancel();
      if (answer.outcome !== 'ok') counters.failed += 1;
      else if (entry.isReset) entry.resetsIgnoredUntil = clock.mono() + CLOSES_IDLE_MS;
      entry.isReset = false;
      if (!entry.isRemoved) options.onAnswer(spec, answer, entry.index);
    };
    try {
      entry.prober ??= options.proberOf(spec.target, {
        clock,
        connector: options.connector,
        onReset: () => {
          if (clock.mono() < entry.resetsIgnoredUntil) return;
          entry.isReset = true;
          options.onReset(spec);
        },
      });
      const flight = entry.prober.probe(fresh, land);
      if (landed) return;
      const deadline = now + spec.timeoutMs;
      entry.flight = { flight, deadline, drained: false };
      wheel.schedule(deadline, entry.onDeadline);
    } catch (cause) {
      if (!landed) land(unsent(clock, cause));
    }
  };

  const tick = (entry: Running): void => {
    if (entry.isRemoved) return; // while others of the same turn were probed
    const now = clock.mono();
    if (entry.isNew && (opened += 1) > MAX_OPENED) {
      entry.nextAt += Math.min(entry.spec.intervalMs, SPREAD_MS);
      postponedUntil = Math.max(postponedUntil, entry.nextAt);
      wheel.schedule(entry.nextAt, entry.onTick);
      return;
    }
    if (now - entry.nextAt > LATE_MS) counters.late += 1;
    const fresh = entry.freshNext;
    entry.freshNext = false;
    // The next probe stays on the interval grid; probes missed during a stall are skipped.
    const missed = Math.max(0, Math.floor((now - entry.nextAt) / entry.spec.intervalMs));
    if (!entry.isNew) counters.skipped += missed;
    entry.nextAt += (missed + 1) * entry.spec.intervalMs;
    wheel.schedule(entry.nextAt, entry.onTick);
    start(entry, fresh, now);
  };

  const deadline = (entry: Running): void => {
    const { flight } = entry;
    if (flight === null) return;
    if (clock.mono() - flight.deadline > LATE_MS && !flight.drained) {
      flight.drained = true;
      wheel.schedule(clock.mono() + DRAIN_MS, entry.onDeadline);
      return;
    }
    flight.flight.expire();
  };

  const extra = (entry: Running): void => {
    if (entry.isRemoved || entry.flight !== null) return;
    const fresh = entry.freshNext;
    entry.freshNext = false;
    start(entry, fresh);
  };

  const remove = (key: string): void => {
    const entry = running.get(key);
    if (entry === undefined) return;
    running.delete(key);
    entry.isRemoved = true;
    for (const each of [entry.onTick, entry.onExtra, entry.onDeadline]) each.cancel();
    entry.prober?.close();
  };

  return {
    counters,
    sync: (specs) => {
      const wanted = new Map(specs.map((spec) => [spec.key, spec]));
      for (const [key, entry] of running) {
        const spec = wanted.get(key);
        if (spec === undefined || !sameSpec(spec, entry.spec)) remove(key);
      }
      const added = [...wanted.values()].filter(({ key }) => !running.has(key));
      const together = Math.ceil(added.length / MAX_OFFSETS);
      let offset = 0;
      for (const [i, spec] of added.entries()) {
        if (i % together === 0) offset = options.random();
        const nextAt = clock.mono() + offset * Math.min(spec.intervalMs, SPREAD_MS);
        const entry: Running = {
          onTick: new Timer(() => tick(entry)),
          onExtra: new Timer(() => extra(entry)),
          onDeadline: new Timer(() => deadline(entry)),
          isRemoved: false,
          spec,
          index: 0,
          isNew: true,
          prober: null,
          nextAt,
          flight: null,
          freshNext: false,
          isReset: false,
          resetsIgnoredUntil: 0,
        };
        running.set(spec.key, entry);
        wheel.schedule(nextAt, entry.onTick);
      }
      for (const [index, { key }] of specs.entries()) {
        const entry = running.get(key);
        if (entry !== undefined) entry.index = index;
      }
    },
    now: (key, fresh) => {
      const entry = running.get(key);
      if (entry !== undefined && entry.flight === null) start(entry, fresh);
    },
    soon: (key, afterMs, fresh) => {
      const entry = running.get(key);
      if (entry === undefined) return;
      entry.freshNext ||= fresh;
      wheel.schedule(clock.mono() + afterMs, entry.onExtra);
    },
    isBehind: () => clock.mono() <= postponedUntil,
    turn: () => {
      opened = 0;
      for (const { run } of wheel.due(clock.mono())) run();
    },
    close: () => {
      running.forEach((_entry, key) => remove(key));
    },
  };
};

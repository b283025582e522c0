import { createWheel, Timer } from '#lib/runtime/wheel.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

import { createAdmission } from './admission.ts';
import { dueAt, link } from './pace.ts';
import { runningOf } from './running.ts';
import type { Running } from './running.ts';
import { createSend, hasFile, LATE_MS } from './volleys.ts';
import type { ProbeCounters, SendOptions } from './volleys.ts';

export interface ProbesOptions extends SendOptions {
  /** Uniform in [0, 1): spreads first probes over the interval. */
  readonly random: () => number;
  /** Continues some work when the responses that have arrived are read. */
  readonly afterReads: (work: () => void) => void;
  /** Blocks this thread. */
  readonly sleep: (ms: Ms) => void;
}

/** Runs all probes of this monitor. */
export interface Probes {
  sync(specs: readonly ProbeSpec[]): void;
  /** Probes an endpoint now, over a new connection when `fresh`; ignored while a probe is in flight. */
  now(key: string, fresh: boolean): void;
  /** Lets the next probe of an endpoint through, if the gate has held back its last one. */
  endWait(key: string): void;
  /** Schedules an extra probe of an endpoint after a delay. */
  soon(key: string, afterMs: Ms, fresh: boolean): void;
  readonly counters: Readonly<ProbeCounters>;
  /** Whether some endpoints still wait for their first probe, because thousands were added at once, or for an open file. */
  isBehind(): boolean;
  /** For how long the oldest probe has waited because too many are due. */
  queuedMs(at: Ms): Ms;
  /** Handles every timer that is due; of many, the later ones through `afterReads`. */
  turn(): void;
  close(): void;
}

/** The first probes of new endpoints are spread over this time. */
const SPREAD_MS = 1000;
/** Of more endpoints, neighbors are probed together. They lie together in memory, which makes that much faster. */
const MAX_OFFSETS = 200;
const MAX_TOGETHER = 50;
/** Probes that have waited this long for other work of this thread are all sent at once. */
const SENDING_MS = 25;
/**
 * From this many probes in a turn on, the thread sleeps for a moment after each read, and then reads all responses that
 * have arrived, like interrupt coalescing in a network card. Being woken for a response takes longer than reading it.
 * Round trips look longer by up to this time.
 */
const COALESCED_PROBES = 100;
const COALESCING_MS = 0.5;

/** Endpoints that are probed at the same times, so that thousands of them need few timers. */
interface Cohort {
  readonly onTick: Timer;
  readonly intervalMs: Ms;
  readonly timeoutMs: Ms;
  /** Whether they are endpoints of members, which leave out ticks while their cluster is calm. */
  readonly isPaced: boolean;
  /** How much earlier its second probes come. In a large fleet, that spreads them over the whole interval. */
  readonly aheadMs: Ms;
  entries: readonly Running[];
  nextAt: Ms;
  /** Whether its first probes are still to come. */
  isNew: boolean;
}

const sameSpec = (a: ProbeSpec, b: ProbeSpec): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Probes every endpoint on its interval over a held connection. One timer wheel serves starts and deadlines. */
export const createProbes = (options: ProbesOptions): Probes => {
  const { clock } = options;
  const wheel = createWheel();
  const running = new Map<string, Running>();
  const cohorts = new WeakMap<Running, Cohort>();
  const counters: ProbeCounters = { probes: 0, failed: 0, skipped: 0, late: 0, turns: 0 };
  let due: readonly Timer[] = [];
  let hurryAt: Ms = 0;
  const admission = createAdmission();
  let postponedUntil = Number.NEGATIVE_INFINITY;
  let probesBeforeTurn = 0;
  let willSleep = false;

  const coalesce = (): void => {
    willSleep = false;
    if (due.length === 0) options.sleep(COALESCING_MS);
  };
  const onAnswer: SendOptions['onAnswer'] = (key, answer, index) => {
    options.onAnswer(key, answer, index);
    if (willSleep || due.length > 0 || counters.probes - probesBeforeTurn < COALESCED_PROBES) return;
    willSleep = true;
    options.afterReads(coalesce);
  };
  const waiting = new Set<Running>();
  const send = createSend({ ...options, onAnswer }, wheel, counters, waiting, admission);

  const tick = (cohort: Cohort): void => {
    const { entries, intervalMs, isNew } = cohort;
    if (entries.length === 0) return;
    if (isNew && !admission.admitsFirst(entries.length * (cohort.isPaced ? 2 : 1))) {
      cohort.nextAt += Math.min(intervalMs, SPREAD_MS);
      postponedUntil = Math.max(postponedUntil, cohort.nextAt);
      return wheel.schedule(cohort.nextAt, cohort.onTick);
    }
    const lateMs = clock.mono() - cohort.nextAt;
    if (lateMs > LATE_MS) counters.late += entries.length;
    // The next probes stay on the interval grid; those missed during a stall are skipped.
    const missed = Math.max(0, Math.floor(lateMs / intervalMs));
    if (!isNew) counters.skipped += missed * entries.length;
    cohort.isNew = false;
    const at = cohort.nextAt + missed * intervalMs;
    cohort.nextAt = at + intervalMs - (isNew ? cohort.aheadMs : 0);
    wheel.schedule(cohort.nextAt, cohort.onTick);
    const wanted = cohort.isPaced
      ? entries.flatMap((entry) => dueAt(entry, options.paceOf(entry.spec.job, at), at) ?? [])
      : entries;
    if (wanted.length > 0) send(wanted, cohort.timeoutMs);
  };

  const extra = (entry: Running, fresh?: boolean): void => {
    if (!entry.isInFlight) send([entry], entry.spec.timeoutMs, fresh, true);
  };

  /** Reading responses in between keeps round trips from including the time that it takes to send all other probes. */
  const runDue = (): void => {
    const until = clock.mono() < hurryAt ? counters.probes + MAX_TOGETHER : Infinity;
    let count = 0;
    try {
      while (count < due.length && counters.probes < until) due[count++]?.run();
    } finally {
      due = due.slice(count);
      if (due.length > 0) options.afterReads(runDue);
    }
  };

  /** @param offset where in the interval they are probed, from 0 to 1 */
  const add = (specs: readonly ProbeSpec[], offset: number): void => {
    for (const alike of Map.groupBy(specs, (spec) => `${spec.intervalMs} ${spec.timeoutMs}`).values()) {
      const { intervalMs = 0, timeoutMs = 0 } = alike[0] ?? {};
      const nextAt = clock.mono() + offset * Math.min(intervalMs, SPREAD_MS);
      const onTick = new Timer(() => tick(cohort));
      const isPaced = alike.some(({ queue, calmMs }) => (queue ?? calmMs) !== undefined);
      const cohort: Cohort = {
        onTick,
        intervalMs,
        timeoutMs,
        isPaced,
        aheadMs: isPaced && specs.length > 1 ? (1 - offset) * Math.max(0, intervalMs - SPREAD_MS) : 0,
        entries: alike.map(runningOf),
        nextAt,
        isNew: true,
      };
      for (const entry of cohort.entries) {
        running.set(entry.key, entry);
        cohorts.set(entry, cohort);
      }
      wheel.schedule(nextAt, onTick);
    }
  };

  const remove = (key: string): void => {
    const entry = running.get(key);
    if (entry === undefined) return;
    running.delete(key);
    entry.isRemoved = true;
    const cohort = cohorts.get(entry);
    if (cohort !== undefined) cohort.entries = cohort.entries.filter((each) => each !== entry);
    entry.onExtra?.cancel();
    entry.prober?.close();
  };

  return {
    counters,
    queuedMs: admission.queuedMs,
    sync: (specs) => {
      const wanted = new Map(specs.map((spec) => [spec.key, spec]));
      for (const [key, entry] of running) {
        const spec = wanted.get(key);
        if (spec === undefined || !sameSpec(spec, entry.spec)) remove(key);
      }
      const added = [...wanted.values()].filter(({ key }) => !running.has(key));
      const together = Math.min(MAX_TOGETHER, Math.ceil(added.length / MAX_OFFSETS));
      // Cohorts follow each other evenly, so that every turn has the same load.
      const first = together > 1 ? options.random() : null;
      for (let i = 0; i < added.length; i += together)
        add(added.slice(i, i + together), first === null ? options.random() : (first + i / added.length) % 1);
      for (const [index, { key }] of specs.entries()) {
        const entry = running.get(key);
        if (entry !== undefined) entry.index = index;
      }
      link([...running.values()]);
    },
    now: (key, fresh) => {
      const entry = running.get(key);
      if (entry !== undefined) extra(entry, fresh);
    },
    endWait: (key) => running.get(key)?.held?.end(),
    soon: (key, afterMs, fresh) => {
      const entry = running.get(key);
      if (entry === undefined) return;
      entry.freshNext ||= fresh;
      wheel.schedule(clock.mono() + afterMs, (entry.onExtra ??= new Timer(() => extra(entry))));
    },
    isBehind: () => clock.mono() <= postponedUntil || waiting.values().some(({ isFailing }) => !isFailing),
    turn: () => {
      counters.turns += 1;
      for (const entry of admission.turn(clock.mono())) extra(entry);
      for (const entry of Array.from(waiting)) if (hasFile(entry) && waiting.delete(entry)) extra(entry);
      probesBeforeTurn = counters.probes;
      if (due.length === 0) hurryAt = clock.mono() + SENDING_MS;
      due = due.concat(wheel.due(clock.mono()));
      runDue();
    },
    close: () => {
      running.forEach((_entry, key) => remove(key));
    },
  };
};

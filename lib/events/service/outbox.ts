import type { NewEvent } from '#lib/model/event.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';
import { limitReached } from '#lib/runtime/troubles.ts';

import { createPacking, createUnpacking } from './packed-series.ts';
import type { PackedSeries } from './packed-series.ts';

/**
 * One call to `data`, repeated until it is acknowledged. Duplicates are detected by event keys and batch numbers.
 */
export interface Delivery {
  /** Unique for each start of the sender. */
  readonly boot: string;
  readonly events: readonly NewEvent[];
  readonly series: PackedSeries;
  /** The number of batches created before the first one in `series`. */
  readonly firstSeries: number;
}

/** A first start adds two events for each node within seconds, and a job may have 20,000. */
const EVENT_BOUND = 50_000;
/** Two rounds over 10,000 nodes, each of which adds a batch per round. */
const VALUE_BOUND = 250_000;
const DELIVERY_EVENTS = 500;
export const DELIVERY_BATCHES = 1000;
/** A large fleet adds series with every tick, and each delivery wakes two threads. So they are collected for a while. */
const MANY_BATCHES = 50;
const COLLECT_MS = 240;

const valuesOf = ({ values, stale }: SeriesBatch): number => values.length + stale.length;

/**
 * Buffers what `data` hasn't accepted yet: at most 50,000 events and 250,000 values of series. The oldest are
 * dropped first. Never blocks.
 * @param boot unique for each start, since batch numbers start from zero
 */
export const createOutbox = (boot: string) => {
  let events: NewEvent[] = [];
  const packing = createPacking();
  let isAcknowledged = true;
  const series: SeriesBatch[] = [];
  let madeSeries = 0;
  let heldValues = 0;
  let dropped = 0;
  let collectsUntil = Number.NEGATIVE_INFINITY;
  return {
    add: (madeEvents: readonly NewEvent[], madeBatches: readonly SeriesBatch[]): void => {
      if (madeEvents.length + madeBatches.length === 0) return;
      events.push(...madeEvents);
      if (events.length > EVENT_BOUND) {
        limitReached('events waiting for thread data', 'the oldest will be missing from history');
        dropped += events.length - EVENT_BOUND;
        events.splice(0, events.length - EVENT_BOUND);
      }
      for (const batch of madeBatches) {
        series.push(batch);
        madeSeries += 1;
        heldValues += valuesOf(batch);
      }
      while (heldValues > VALUE_BOUND) {
        const oldest = series.shift();
        if (oldest === undefined) break;
        heldValues -= valuesOf(oldest);
        limitReached(
          'series waiting for thread data',
          'the oldest samples of nodes and clusters are dropped',
        );
        dropped += 1;
      }
    },
    /**
     * Whether to deliver now. Events never wait, and series only after a delivery of many.
     * @param at monotonic
     */
    isDue: (at: Ms): boolean => {
      if (events.length === 0 && series.length < (at < collectsUntil ? DELIVERY_BATCHES : 1)) return false;
      if (series.length >= MANY_BATCHES) collectsUntil = at + COLLECT_MS;
      return true;
    },
    /** The oldest events and batches that aren't delivered yet; null if there are none. */
    next: (): Delivery | null => {
      if (events.length === 0 && series.length === 0) return null;
      if (!isAcknowledged) packing.startOver();
      isAcknowledged = false;
      return {
        boot,
        events: events.slice(0, DELIVERY_EVENTS),
        series: packing.pack(series.slice(0, DELIVERY_BATCHES)),
        firstSeries: madeSeries - series.length,
      };
    },
    /** Removes a delivery that was acknowledged. */
    delivered: (delivery: Delivery): void => {
      const keys = new Set(delivery.events.map((event) => event.key));
      events = events.filter((event) => !keys.has(event.key));
      // Some of its batches may have been dropped in the meantime.
      const left = delivery.firstSeries + delivery.series.lists.length - (madeSeries - series.length);
      for (const batch of series.splice(0, left)) heldValues -= valuesOf(batch);
      isAcknowledged = true;
    },
    /** The receiver is a new one, which knows nothing of earlier deliveries. */
    startOver: packing.startOver,
    pending: (): { events: number; series: number; dropped: number } => ({
      events: events.length,
      series: series.length,
      dropped,
    }),
  };
};

export type Outbox = ReturnType<typeof createOutbox>;

/**
 * The receiving end of an outbox. A delivery whose response came too late is sent again, and must not count twice.
 * @param add also gets the same list of references for each batch with the same labels
 */
export const createInbox = (add: (batch: SeriesBatch, refs: (number | null)[]) => void) => {
  let unpack = createUnpacking();
  let taken = { boot: '', count: 0 };
  return {
    /** @throws if it depends on a delivery that this inbox didn't get; its repetition won't */
    take: ({ boot, series, firstSeries }: Delivery): void => {
      if (taken.boot !== boot) [unpack, taken] = [createUnpacking(), { boot, count: 0 }];
      const known = taken.count - firstSeries;
      const batches = unpack(series);
      for (const [batch, refs] of batches.slice(Math.max(0, known))) add(batch, refs);
      taken = { boot, count: firstSeries + Math.max(known, batches.length) };
    },
  };
};

import { messageOf } from '#lib/model/message-of.ts';
import type { Task } from '#lib/model/task.ts';
import { maskQuery } from '#lib/model/rights/secret.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { writeJsonLog } from '#lib/runtime/json-log.ts';

import type { HttpResult } from './client.ts';
import type { Ingested, ScrapeTarget, TargetIngest } from './target.ts';

export interface ScrapeStatus {
  readonly target: ScrapeTarget;
  readonly lastError: string;
  readonly lastScrapeAt: Ms | null;
  readonly lastScrapeDurationMs: number;
  readonly health: 'up' | 'down' | 'unknown';
}

export interface ScrapeCounters {
  scrapes: number;
  failed: number;
  samples: number;
  /** Ticks skipped because the previous scrape was still running or its target was backed off. */
  skipped: number;
  /** Ticks that started more than 100 ms late. */
  late: number;
}

/** A target, and what its last responses showed. */
export interface Scraped {
  target: ScrapeTarget;
  readonly ingest: TargetIngest;
  /** The target isn't scraped before this time, because its last response took long to ingest; monotonic. */
  restsUntil: Ms;
  /** The CPU time that ingesting its last response took. */
  tookMs: Ms;
  status: Omit<ScrapeStatus, 'target'>;
}

export interface ResponsesOptions {
  readonly clock: Clock;
  /** The CPU time that this thread has used. */
  readonly cpuMs: () => Ms;
  /** Runs the rest of a long task, interleaved with the other work of the thread. */
  readonly goOn: <T>(work: Task<T>) => Promise<T>;
  /** Called when a target's health changes. `error` is null on recovery. */
  readonly onHealth: (target: ScrapeTarget, error: string | null) => void;
}

/**
 * A target may use a tenth of this thread's CPU time. If its responses are huge, it is scraped less often, and the
 * others stay on time.
 */
const REST_FACTOR = 9;

/**
 * Measures the CPU time of a task, without the work done between its steps. Time in which the machine gave the CPU
 * to others isn't the target's fault.
 */
function* timed<T>(work: Task<T>, cpuMs: () => Ms): Task<{ value: T; tookMs: Ms }> {
  for (let tookMs = 0; ;) {
    const from = cpuMs();
    const { done, value } = work.next();
    tookMs += cpuMs() - from;
    if (done === true) return { value, tookMs };
    yield;
  }
}

/** An error while ingesting a response is reported on its target and doesn't end the loop. */
const notStored = (cause: unknown): Ingested => ({
  error: `the answer could not be stored: ${messageOf(cause)}`,
  samples: 0,
});

const update = ({ ingest }: Scraped, result: HttpResult, stamp: Ms, durationMs: Ms): Ingested | null => {
  try {
    return ingest.update(result, stamp, durationMs / 1000);
  } catch (cause) {
    return notStored(cause);
  }
};

function* accept({ ingest }: Scraped, result: HttpResult, stamp: Ms, durationMs: Ms): Task<Ingested> {
  try {
    return yield* ingest.accept(result, stamp, durationMs / 1000);
  } catch (cause) {
    return notStored(cause);
  }
}

/** Ingests the responses of scrapes, and keeps the status of each target. */
export const createResponses = ({ clock, cpuMs, goOn, onHealth }: ResponsesOptions) => {
  /** The timestamps of responses that are being ingested. */
  const taking = new Map<TargetIngest, Ms>();
  const counters: ScrapeCounters = { scrapes: 0, failed: 0, samples: 0, skipped: 0, late: 0 };

  const count = (entry: Scraped, { error, samples }: Ingested, stamp: Ms, durationMs: Ms): void => {
    counters.scrapes += 1;
    counters.samples += samples;
    if (error !== null) {
      counters.failed += 1;
      const { job, url, failureLog } = entry.target;
      writeJsonLog(failureLog, 'ERROR', error, { job_name: job, target: maskQuery(url) });
    }
    const health = error === null ? 'up' : 'down';
    const before = entry.status;
    entry.status = {
      health,
      lastError: error ?? '',
      lastScrapeAt: stamp,
      lastScrapeDurationMs: durationMs,
    };
    if (before.health !== health && !(before.health === 'unknown' && error === null))
      onHealth(entry.target, error);
  };

  return {
    counters,
    /** Whether a target's last response is still being ingested. */
    isTaking: (ingest: TargetIngest): boolean => taking.has(ingest),
    stamps: (): Iterable<Ms> => taking.values(),
    /** @param isCurrent whether the target is still scraped */
    take: (entry: Scraped, result: HttpResult, stamp: Ms, durationMs: Ms, isCurrent: () => boolean): void => {
      const conclude = ({ value, tookMs }: { value: Ingested; tookMs: Ms }): void => {
        // A single slow ingest may be our own pause, so use the shorter of the last two.
        entry.restsUntil = clock.mono() + REST_FACTOR * Math.min(tookMs, entry.tookMs);
        entry.tookMs = tookMs;
        if (isCurrent()) count(entry, value, stamp, durationMs);
      };
      const from = cpuMs();
      const updated = update(entry, result, stamp, durationMs);
      if (updated !== null) {
        conclude({ value: updated, tookMs: cpuMs() - from });
        return;
      }
      // The client uses the memory of the body again, perhaps before this work is done.
      const copy = result.ok ? { ...result, body: Buffer.from(result.body) } : result;
      const work = timed(accept(entry, copy, stamp, durationMs), cpuMs);
      const first = work.next();
      if (first.done === true) {
        conclude(first.value);
        return;
      }
      taking.set(entry.ingest, stamp);
      void goOn(work).then((last) => {
        taking.delete(entry.ingest);
        conclude(last);
      });
    },
  };
};

import { GROUP_LABEL } from '#lib/metrics/config/metric-store.ts';
import type { MetricStore } from '#lib/metrics/config/metric-store.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Task } from '#lib/model/task.ts';
import { formatDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { quoteText } from '#lib/query/promql/go-quote.ts';

import { numbersOf } from '../result.ts';
import { copiesIn, covers, WATERMARK } from '../watermarks.ts';
import type { createCatchUp } from '../watermarks.ts';
import { evaluate, StoreError } from './client.ts';
import type { Call } from './client.ts';

/** What a check found wrong with a store. */
export interface Findings {
  /** Why it can't be read. */
  readonly failure?: string;
  /** Which samples it should have by now, but doesn't. */
  readonly lack?: string;
  /** This monitor's samples there begin, or have a gap, close to the time that rules read. */
  readonly isWarmingUp?: boolean;
  /** Why it counts the samples of replicas twice. */
  readonly copies?: string;
  /** It gives older values for the newest steps of a range, whatever the request says. */
  readonly repeatsValues?: boolean;
}

/** As far as rules look back. */
const LOOKBACK_MS: Ms = 300_000;
const COPIES_MS: Ms = 120_000;

const remedyFor = ({ type, replicaLabel }: MetricStore, differing: readonly string[]): string => {
  const others = differing.filter((name) => type === 'victoriametrics' || name !== replicaLabel);
  if (others.length > 0)
    return `their series differ in ${others.join(', ')}; give them the same external labels`;
  return {
    victoriametrics: 'start VictoriaMetrics with -dedup.minScrapeInterval=1s',
    mimir: `enable Mimir’s HA tracker with ha_cluster_label: ${GROUP_LABEL} and ha_replica_label: ${replicaLabel}`,
    thanos: `start Thanos Query with --query.replica-label=${replicaLabel}`,
  }[type];
};

function* checkOwn(call: Call, writer: string, now: Ms, range: string): Task<Findings> {
  const { store } = call;
  if (store.writtenBy.length === 0) return {};
  const { data } = yield* evaluate(call, `${WATERMARK}{writer=${quoteText(writer)}}${range}`, now);
  const series = data.map((each) => numbersOf(each));
  const marks = series.flatMap(({ points }) => points.instants);
  const due = now - store.delayMs;
  const differing = store.replicaGroup === null ? null : copiesIn(series, due - COPIES_MS);
  return {
    isWarmingUp: !covers(marks, due - store.delayMs, due),
    ...(marks.every((at) => at < due) && {
      lack: `it lacks this monitor’s samples of the last ${formatDuration(store.delayMs)} or more; check that remote_write works, has the same tenant and keeps ${WATERMARK}`,
    }),
    ...(differing !== null && { copies: `replicas are counted twice: ${remedyFor(store, differing)}` }),
  };
}

/** Older releases of VictoriaMetrics ignore `latency_offset`. */
function* repeatsValues(call: Call, now: Ms): Task<boolean> {
  if (call.store.type !== 'victoriametrics') return false;
  const to = Math.floor(now / 1000) * 1000 - 5000;
  const { data } = yield* evaluate(call, 'time()', { from: to - 1000, to, stepMs: 1000 });
  return Number(data[0]?.values.at(-1)?.[1]) !== to / 1000;
}

/** Checks that a store answers, and has each sample once. Never throws. */
export function* checkStore(
  call: Call,
  writer: string,
  catchUp: ReturnType<typeof createCatchUp>,
  now: Ms,
): Task<Findings> {
  const due = now - call.store.delayMs;
  const range = `[${Math.ceil((call.store.delayMs + LOOKBACK_MS) / 1000)}s]`;
  try {
    const own = {
      ...(yield* checkOwn(call, writer, now, range)),
      repeatsValues: yield* repeatsValues(call, now),
    };
    if (own.lack !== undefined) {
      catchUp.failed(due);
      return own;
    }
    const { data } = yield* evaluate(call, `max by (writer) (max_over_time(${WATERMARK}${range}))`, now);
    const newest = new Map(
      data.map(({ metric, values }) => [metric.writer ?? '', Number(values[0]?.[1]) * 1000]),
    );
    const { length } = catchUp.awaited(newest, due);
    return length === 0
      ? own
      : { ...own, lack: `it still lacks samples of ${length} of its writers after an outage` };
  } catch (cause) {
    catchUp.failed(due);
    return { failure: cause instanceof StoreError ? cause.reason : messageOf(cause) };
  }
}

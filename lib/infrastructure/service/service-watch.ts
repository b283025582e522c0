import type { Projection } from '#lib/events/projection.ts';
import type { Samples } from '#lib/metrics/service/samples.ts';
import type { ServiceFailure } from '#lib/model/service.ts';
import type { Task } from '#lib/model/task.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';

import { readCalls } from '../calls.ts';
import { MESHES } from '../meshes.ts';
import { latencySamples, readServices } from '../service-series.ts';
import type { ServiceSample } from '../service-series.ts';
import { sourcesAt } from '../sources.ts';
import { readPods, readWorkloads } from '../workloads.ts';
import { keepWriting } from './keep-writing.ts';

/** A built-in rule reads the errors, so they have room in a full store. */
const ALERT_SERIES = 5000;
const MAX_PAUSE_MS = { errors: 30_000, latency: 180_000 } as const;
const LOOKBACK_MS: Ms = 300_000;

/** Writes the series of services, which rules and charts read. */
export const createServiceWatch = (
  samples: Pick<Samples, 'selection' | 'appender'>,
  scheduler: Scheduler,
  clock: Clock,
  projection: () => Projection,
) => {
  let failures: ReadonlyMap<string, ServiceFailure> = new Map();

  /** Most installations have no mesh, and needn't read their targets and pods. */
  function* hasCalls(at: Ms): Task<boolean> {
    for (const { metrics, isOwn } of MESHES)
      for (const series of samples.selection.named(metrics.requests, isOwn, at - LOOKBACK_MS, at))
        if (series === null) yield;
        else return true;
    return false;
  }

  function* read(part: keyof typeof MAX_PAUSE_MS, at: Ms): Task<ServiceSample[]> {
    if (!(yield* hasCalls(at))) {
      failures = new Map();
      return [];
    }
    const sources = yield* sourcesAt(samples.selection, at, {});
    const pods = yield* readPods(sources);
    const { calls, withDurations } = yield* readCalls(sources, pods);
    if (part === 'latency') return latencySamples(yield* withDurations(calls));
    const workloads = yield* readWorkloads(sources);
    const services = readServices({ calls, workloads, pods: [...pods.values()] }, projection());
    failures = services.failures;
    return services.samples;
  }

  const write = (part: keyof typeof MAX_PAUSE_MS, signal: AbortSignal): Promise<void> =>
    keepWriting(
      {
        task: `measuring the ${part} of services`,
        maxPauseMs: MAX_PAUSE_MS[part],
        read: (at) => scheduler.run(part === 'errors' ? 'rules' : 'query', read(part, at)),
      },
      samples.appender(part === 'errors' ? ALERT_SERIES : 0),
      clock,
      signal,
    );

  return {
    /** By id, for the services whose state is known. */
    failures: () => failures,
    /** Durations have many more series, so they have their own pace. */
    run: (signal: AbortSignal) => Promise.all([write('errors', signal), write('latency', signal)]),
  };
};

import type { Projection } from '#lib/events/projection.ts';
import type { Samples } from '#lib/metrics/service/samples.ts';
import type { Appender } from '#lib/metrics/tsdb/appender.ts';
import type { Clock } from '#lib/model/time.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';

import { nodeHostSamples } from '../node-hosts.ts';
import { keepWriting } from './keep-writing.ts';

/** Writes which node runs on which host, so that rules can follow the members of a cluster. */
export const runHostSeries = (
  samples: Pick<Samples, 'selection'>,
  appender: Appender,
  scheduler: Scheduler,
  clock: Clock,
  projection: () => Projection,
  signal: AbortSignal,
): Promise<void> =>
  keepWriting(
    {
      task: 'finding the hosts of nodes',
      maxPauseMs: 30_000,
      read: (at) => scheduler.run('rules', nodeHostSamples(samples.selection, projection().nodes, at)),
    },
    appender,
    clock,
    signal,
  );

import { systemClock } from '#lib/runtime/clock.ts';
import { RARE_TASK, reportFailureOf } from '#lib/runtime/task-failures.ts';
import { CLOCK_MEMORY } from '#lib/runtime/shared-usage.ts';
import { createSteadyClock } from '#lib/runtime/steady-clock.ts';
import { runThread } from '#lib/runtime/thread.ts';

import { createWatch } from './watch.ts';
import type { MainForWatch, WatchOptions } from './watch.ts';

runThread<WatchOptions, MainForWatch>((options, signal, main) => {
  const noteJobNodes: MainForWatch['noteJobNodes'] = (nodes) =>
    void main()
      .noteJobNodes(nodes)
      .catch(reportFailureOf('naming checks', RARE_TASK, signal));
  return createWatch({ ...options, noteJobNodes }, createSteadyClock(systemClock, CLOCK_MEMORY), Math.random);
});

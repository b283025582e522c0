import type { ReadLogs } from '#lib/inspection/service/inspector.ts';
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
  const readLogs: ReadLogs = (requests, done) =>
    void main()
      .readLogs(requests, signal)
      // The next reading is some seconds away.
      .then(done, () => done([]));
  return createWatch(
    { ...options, noteJobNodes, readLogs },
    createSteadyClock(systemClock, CLOCK_MEMORY),
    Math.random,
  );
});

import { systemClock } from '#lib/runtime/clock.ts';
import { runThread } from '#lib/runtime/thread.ts';

import { createWatch } from './watch.ts';
import type { WatchOptions } from './watch.ts';

runThread<WatchOptions>((options) => createWatch(options, systemClock, Math.random));

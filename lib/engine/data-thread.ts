import { systemClock } from '#lib/runtime/clock.ts';
import { createData } from './data.ts';
import type { DataOptions, MainForData } from './data.ts';
import { applyFlags } from '#lib/runtime/flags.ts';
import { followLoop } from '#lib/runtime/loop-heartbeat.ts';
import { BEHIND_WATCH_NICE, lowerPriority } from '#lib/runtime/priority.ts';
import { CLOCK_MEMORY } from '#lib/runtime/shared-usage.ts';
import { createSteadyClock } from '#lib/runtime/steady-clock.ts';
import { runThread } from '#lib/runtime/thread.ts';

lowerPriority(BEHIND_WATCH_NICE);
applyFlags();
runThread<DataOptions, MainForData>((options, _signal, main, loopCounters) =>
  createData(options, {
    clock: createSteadyClock(systemClock, CLOCK_MEMORY),
    sites: () => main().sites(),
    troubles: () => main().troubles(),
    noteStoredUntil: (at) => main().noteStoredUntil(at),
    noteHostNames: (names) => main().noteHostNames(names),
    flushKeys: () => main().flushKeys(),
    compare: (ruleFiles) => main().compare(ruleFiles),
    random: Math.random,
    hasMainRun: followLoop(loopCounters, 'main'),
  }),
);

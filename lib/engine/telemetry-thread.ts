import { systemClock } from '#lib/runtime/clock.ts';
import { lowerPriority } from '#lib/runtime/priority.ts';
import { runThread } from '#lib/runtime/thread.ts';

import { createTelemetry } from './telemetry.ts';
import type { MainForTelemetry, TelemetryOptions } from './telemetry.ts';

/** As the main thread's: detection and alerts come first. */
const NICE = 5;

lowerPriority(NICE);
runThread<TelemetryOptions, MainForTelemetry>((options, _signal, main) =>
  createTelemetry(options, systemClock, main),
);

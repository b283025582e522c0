import type { Samples } from '#lib/metrics/service/samples.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { pause } from '#lib/runtime/clock.ts';
import { taskFailed } from '#lib/runtime/task-failures.ts';

const TURN_MS: Ms = 5000;
/** A long read is repeated after this many times the time that it took, up to a limit. */
const PAUSE = 10;

/** Series that are derived from other samples. */
interface Derived {
  /** What has failed if `read` throws. */
  readonly task: string;
  /** Absent: five seconds. */
  readonly minPauseMs?: Ms;
  readonly maxPauseMs: Ms;
  readonly read: (at: Ms) => Promise<readonly { readonly labels: Labels; readonly value: number }[]>;
}

/** Writes derived series until it is aborted, and ends those that are no longer read. */
export const keepWriting = async (
  { task, minPauseMs = TURN_MS, maxPauseMs, read }: Derived,
  appender: ReturnType<Samples['appender']>,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> => {
  let written: ReadonlyMap<string, Labels> = new Map();
  while (!signal.aborted) {
    const began = clock.mono();
    try {
      const at = clock.wall();
      const values = await read(at);
      const current = new Map(values.map(({ labels }) => [labelsKey(labels), labels]));
      const stale = [...written].flatMap(([key, labels]) => (current.has(key) ? [] : [labels]));
      if (values.length + stale.length > 0) appender.append({ at, values, stale });
      written = current;
    } catch (cause) {
      taskFailed(task, cause, { everyMs: maxPauseMs });
    }
    await pause(Math.min(maxPauseMs, Math.max(minPauseMs, PAUSE * (clock.mono() - began))), signal);
  }
};

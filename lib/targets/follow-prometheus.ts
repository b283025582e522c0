import { setTimeout as sleep } from 'node:timers/promises';

import type { Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { taskFailed } from '#lib/runtime/task-failures.ts';

import { readPrometheus } from './prometheus.ts';
import type { AddedTarget } from './added-target.ts';
import type { AddedTargets } from './added-targets.ts';

const EVERY_MS = 30_000;

export interface FollowOptions {
  readonly added: AddedTargets;
  readonly connector: Connector;
  /** Called when the monitored targets have changed. */
  readonly onChange: () => void;
  /** Monotonic. */
  readonly now: () => Ms;
  readonly signal: AbortSignal;
  readonly everyMs?: Ms;
}

/**
 * Follows the scrape targets of each monitored Prometheus server. If a server doesn't respond, or we can't accept
 * its targets, the previous ones stay.
 */
export const followPrometheus = async (options: FollowOptions): Promise<void> => {
  const { added, connector, onChange, now, signal, everyMs = EVERY_MS } = options;
  const follow = async (target: AddedTarget): Promise<boolean> => {
    const seen = await readPrometheus(target, connector, now);
    added.noteReading(target.id, seen !== null);
    if (seen === null) throw new Error('its list of targets can’t be read');
    return added.retarget(target.id, seen.targets, seen.leftOut);
  };
  while (!signal.aborted) {
    await sleep(everyMs, undefined, { signal, ref: false }).catch(() => undefined); // aborted
    const followed = signal.aborted
      ? []
      : added.list().filter(({ kind, isPaused }) => kind === 'prometheus' && isPaused !== true);
    const changes = await Promise.all(
      followed.map((target) =>
        follow(target).catch((cause: unknown) => {
          taskFailed(`following the targets of ${target.name}`, cause, { everyMs });
          return false;
        }),
      ),
    );
    if (changes.includes(true)) onChange();
  }
};

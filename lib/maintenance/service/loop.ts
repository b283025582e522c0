import { isOverdue } from '#lib/alerting/silences/silence.ts';
import type { Silence } from '#lib/alerting/silences/silence.ts';
import type { Appender } from '#lib/metrics/tsdb/appender.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import { repeat } from '#lib/runtime/clock.ts';
import { taskFailed } from '#lib/runtime/task-failures.ts';

import type { PodChanges } from './pod-changes.ts';
import { maintainedNow } from './reservations.ts';
import type { ReservationsOptions } from './reservations.ts';

const TURN_MS: Ms = 1000;
/** After our own start, or a late heartbeat, nodes that are back need a moment to show it. */
const PATIENCE_MS: Ms = 10_000;

const seriesOf = ({ id, title = '' }: Silence): Labels => ({
  __name__: 'quorate_maintenance_overdue_nodes',
  maintenance: id,
  title,
});

/** Flags the nodes in maintenance, and follows maintenances past their end until their nodes are back. */
export const runMaintenance = (
  options: ReservationsOptions,
  podChanges: PodChanges,
  appender: Appender,
  signal: AbortSignal,
): Promise<void> => {
  const { clock, silences, projection, advice } = options;
  const startedAt = clock.wall();
  let written: readonly Silence[] = [];
  /** One that fired before our start must not resolve meanwhile. */
  const isFiring = ({ id }: Silence): boolean =>
    projection()
      .alerts.values()
      .some(({ labels }) => labels.maintenance === id);

  const waitingOf = async (nodes: readonly string[]): Promise<number> =>
    (await advice().progress(nodes)).waiting.length;
  const follow = async (silence: Silence): Promise<void> => {
    const { id, endsAt, reservation } = silence;
    const nodes = reservation?.nodes ?? [];
    const value = await waitingOf(nodes).catch(() => nodes.length);
    const at = clock.wall();
    if (value === 0 || at - Math.max(endsAt, startedAt) >= PATIENCE_MS || isFiring(silence))
      appender.append({ at, values: [{ labels: seriesOf(silence), value }], stale: [] });
    const isHeld = options.holds.among(silences.planned()).some((each) => each.id === id);
    if (value === 0 && !isHeld) await silences.service.expire({ id, expected: null, actor: 'quorate' });
  };
  const flag = async (): Promise<void> => advice().flagMaintenance([...maintainedNow(options)]);

  return repeat(TURN_MS, signal, async () => {
    const overdue = silences.planned().filter((each) => isOverdue(each, clock.wall()));
    const stale = written.filter(({ id }) => overdue.every((each) => each.id !== id)).map(seriesOf);
    if (stale.length > 0) appender.append({ at: clock.wall(), values: [], stale });
    written = overdue;
    for (const result of await Promise.allSettled([
      podChanges.follow().finally(flag),
      ...overdue.map(follow),
    ]))
      if (result.status === 'rejected' && !signal.aborted)
        taskFailed('following maintenances', result.reason);
  });
};

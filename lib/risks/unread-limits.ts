import type { Samples } from '#lib/infrastructure/sources.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Expr } from '#lib/query/promql/ast.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';

import { vectorAt } from './readings.ts';
import type { LimitReading } from './readings.ts';
import { originOf } from './storages.ts';

/** A target that responds, or whose series were ended on purpose. Those of one that falls silent only grow old. */
const SPEAKING = parsePromql('up == 1 or last_over_time(up[5m]) unless up');
const FAILING = parsePromql('up == 0');
const BROKEN_MOUNTS = parsePromql('node_filesystem_device_error == 1');
const PARTLY_UNREAD = parsePromql('quorate_member_partly_unread == 1');

const targetOf = ({ job, instance }: Labels): string => `${job}\n${instance}`;

/**
 * Leaves out the exports of hosts that can't be scraped. If one failed while Quorate was stopped, its last sample lingers, and would
 * contradict the other hosts.
 */
export function* withoutLingering(samples: Samples, readings: LimitReading[], at: Ms): Task<LimitReading[]> {
  const failing = new Set((yield* vectorAt(samples, FAILING, at)).map(({ labels }) => targetOf(labels)));
  return failing.size === 0
    ? readings
    : readings.filter((each) => !(originOf(each)?.remote && failing.has(targetOf(each.series))));
}

/**
 * Tells a limit that can't be read from one that is gone, such as a disk that was unmounted.
 * @param readings all that are read now
 * @returns a check of an alert's labels, and of the last reading of its limit if that is known
 */
export function* unreadCheck(
  samples: Samples,
  readings: readonly LimitReading[],
  at: Ms,
): Task<(labels: Labels, last: LimitReading | undefined) => boolean> {
  function* keysOf(expr: Expr, keys: (labels: Labels) => string | string[]): Task<Set<string>> {
    return new Set((yield* vectorAt(samples, expr, at)).flatMap(({ labels }) => keys(labels)));
  }
  const speaking = yield* keysOf(SPEAKING, targetOf);
  for (const { series } of readings) speaking.add(targetOf(series));
  const broken = yield* keysOf(BROKEN_MOUNTS, ({ instance, mountpoint }) => `${instance}\n${mountpoint}`);
  const partly = yield* keysOf(PARTLY_UNREAD, ({ cluster, node }) => [`${cluster}\n${node}`, `${cluster}\n`]);
  return ({ instance, part, cluster, node = '' }, last) =>
    broken.has(`${instance}\n${part}`) ||
    partly.has(`${cluster}\n${node}`) ||
    (last?.series.instance !== undefined && !speaking.has(targetOf(last.series)));
}

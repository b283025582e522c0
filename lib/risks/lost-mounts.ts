import type { Samples } from '#lib/infrastructure/sources.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { PAST_MS } from './past.ts';
import type { LimitReading } from './readings.ts';
import { SOURCES } from './sources.ts';

/**
 * The mounts that alerts are named after, from the stored samples. After a start, nothing else tells which storage an alert is
 * about if its mount has gone. They have no amounts.
 */
export function* lostMounts(samples: Samples, alerts: readonly Labels[], now: Ms): Task<LimitReading[]> {
  const found = new Map<string, LimitReading>();
  for (const source of SOURCES.filter(({ of, has }) => of === 'host' && has === 'free')) {
    const keyOf = (series: Labels): string => labelsKey(source.labelsOf(series) ?? {});
    const wanted = new Set(
      alerts
        .filter(
          ({ resource, instance }) => instance !== undefined && resource === source.labelsOf({})?.resource,
        )
        .map((labels) => keyOf({ ...labels, mountpoint: labels.part ?? '' })),
    );
    if (wanted.size === 0) continue;
    for (const stored of samples.named(
      source.metric,
      (each) => wanted.has(keyOf(each)),
      now - PAST_MS,
      now,
    )) {
      const labels = stored && source.labelsOf(stored.labels);
      if (stored !== null && labels !== null) {
        const key = labelsKey(labels);
        found.set(key, {
          key,
          source,
          labels,
          series: stored.labels,
          free: 0,
          allowed: null,
          isReadOnly: false,
        });
      }
      yield;
    }
  }
  return [...found.values()];
}

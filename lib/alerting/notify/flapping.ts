import type { Ms } from '#lib/model/time.ts';

import { severityOf } from '../rules/severity-label.ts';
import type { RoutedAlert } from './routed-alert.ts';

const WINDOW_MS: Ms = 600_000;
const MAX_ENDS = 2;

/** Notices alerts that keep ending and coming back. Telling each of their ends at once would flood people. */
export const createFlapping = () => {
  /** The latest ends of each alert. The alert that ended last comes last. */
  const ends = new Map<string, readonly Ms[]>();
  /** Call it when an alert has ended. @returns whether it has done so too often */
  return ({ id, changedAt, isBuiltin, labels }: RoutedAlert): boolean => {
    // An outage that keeps coming back stays firing, so its end is a real one.
    if (isBuiltin === true && severityOf(labels) === 'critical') return false;
    const isRecent = (at: Ms): boolean => Math.abs(changedAt - at) < WINDOW_MS;
    for (const [other, times] of ends) {
      if (times.some(isRecent)) break;
      ends.delete(other);
    }
    const before = (ends.get(id) ?? []).filter((at) => at !== changedAt && isRecent(at));
    ends.delete(id);
    ends.set(id, [...before.slice(-MAX_ENDS), changedAt]);
    return before.length >= MAX_ENDS;
  };
};

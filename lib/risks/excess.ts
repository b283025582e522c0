import { subjectsOf } from './limit-alerts.ts';
import type { LimitReading } from './readings.ts';

/** Of one resource of one subject, such as the disks of a host. Each limit may cause three alerts. */
export const MAX_LIMITS = 5000;

/** A subject with more limits of one resource than are followed. */
export interface Excess {
  readonly subject: string;
  readonly resource: string;
  readonly count: number;
}

/** One without a size comes first, since it may be the fullest. */
const freeShareOf = ({ free, allowed }: LimitReading): number => (allowed === null ? 0 : free / allowed);

/**
 * Keeps the fullest limits of each subject, so that one exporter takes neither all memory nor the place of others.
 * @param hasAlert those stay in any case; with them, a subject gets no new ones beyond twice the maximum
 */
export const withoutExcess = (
  readings: readonly LimitReading[],
  hasAlert: (key: string) => boolean,
): { readonly followed: LimitReading[]; readonly excess: Excess[] } => {
  const excess: Excess[] = [];
  const groups = Map.groupBy(readings, ({ labels }) => `${subjectsOf(labels)[0]}\n${labels.resource}`);
  const left = new Set<LimitReading>();
  for (const own of groups.values()) {
    const { labels } = own[MAX_LIMITS] ?? {};
    if (labels === undefined) continue;
    excess.push({ subject: subjectsOf(labels)[0] ?? '', resource: labels.resource, count: own.length });
    let room = 2 * MAX_LIMITS - own.filter(({ key }) => hasAlert(key)).length;
    for (const [place, reading] of own.sort((a, b) => freeShareOf(a) - freeShareOf(b)).entries()) {
      if (hasAlert(reading.key)) continue;
      if (place < MAX_LIMITS && room > 0) room -= 1;
      else left.add(reading);
    }
  }
  return { followed: readings.filter((each) => !left.has(each)), excess };
};

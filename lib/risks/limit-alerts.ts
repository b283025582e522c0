import type { AlertStatus } from '#lib/events/projection.ts';
import { LIMIT_PAGE, LIMIT_WARNINGS } from '#lib/model/risks/limit.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import type { LimitReading } from './readings.ts';
import type { Risk } from './risk.ts';

/** Joins alerts to the limits that they are about. */

export interface Ruled {
  readonly reading: LimitReading;
  /** The rule that warns about it in place of the general ones. */
  readonly rule: string | null;
}

/** The warnings that are about a limit. A released rule has fewer labels than the limit. */
export const warningsOf = ({ reading: { source, labels }, rule }: Ruled): Risk['warnings'] => {
  if (rule === null) return { names: LIMIT_WARNINGS, labels: { part: '', ...labels } };
  const { resource: _resource, part: _part, ...subject } = labels;
  return { names: [rule], labels: source.rule?.labelsOf?.(labels) ?? subject };
};

export const labelsOfAlert = ({ rule, labels }: AlertStatus): Labels => ({ ...labels, alertname: rule });

const hasLabels = (labels: Labels, wanted: Labels): boolean =>
  Object.entries(wanted).every(([name, value]) => (labels[name] ?? '') === value);

const isAbout = (limit: Ruled, labels: Labels): boolean => {
  if (labels.alertname === LIMIT_PAGE) return hasLabels(labels, { part: '', ...limit.reading.labels });
  const warnings = warningsOf(limit);
  return warnings.names.includes(labels.alertname ?? '') && hasLabels(labels, warnings.labels);
};

/** A limit's alerts have its first one of these, whatever other labels they get. */
export const subjectsOf = ({ target, instance, node, namespace, cluster }: Labels): string[] =>
  [target, instance, node, namespace, cluster].filter((each) => each !== undefined);

/** Finds the limits that an alert with some labels is about. A host may have thousands, each with an alert. */
export const limitLookup = <T extends Ruled>(limits: readonly T[]): ((labels: Labels) => T[]) => {
  const index = Map.groupBy(
    limits.flatMap((limit) => {
      const { labels } = limit.reading;
      const keys = [`${subjectsOf(labels)[0] ?? ''}\n${labels.part ?? ''}`];
      if (limit.rule !== null) keys.push(`${subjectsOf(warningsOf(limit).labels)[0] ?? ''}\n`);
      return [...new Set(keys)].map((key) => ({ key, limit }));
    }),
    ({ key }) => key,
  );
  return (labels) => {
    const found: T[] = [];
    for (const subject of new Set(subjectsOf(labels)).add(''))
      for (const { limit } of index.get(`${subject}\n${labels.part ?? ''}`) ?? [])
        if (isAbout(limit, labels)) found.push(limit);
    return found;
  };
};

/** The alerts about each limit that has any, by its key. */
export const alertsByLimit = (
  limits: readonly Ruled[],
  alerts: readonly AlertStatus[],
): ReadonlyMap<string, readonly AlertStatus[]> => {
  const found = new Map<string, AlertStatus[]>();
  if (alerts.length === 0) return found;
  const limitsOf = limitLookup(limits);
  for (const alert of alerts)
    for (const { reading } of limitsOf(labelsOfAlert(alert)))
      found.set(reading.key, [...(found.get(reading.key) ?? []), alert]);
  return found;
};

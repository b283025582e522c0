import type { NodeId } from '#lib/model/clusters/node.ts';
import { asHistogram, limitsIn } from '#lib/model/clusters/reading.ts';
import type { FieldValue, Histogram, Reading } from '#lib/model/clusters/reading.ts';
import type { LimitSeen } from '#lib/model/risks/limit.ts';
import { isMemberRisk } from '#lib/model/risks/standing.ts';
import type { MemberRisk } from '#lib/model/risks/standing.ts';
import type { Ms } from '#lib/model/time.ts';

import { isStrings } from './statement.ts';

/** What a member reports besides its status, to be written as series. */
export interface MemberMetrics {
  readonly node: NodeId;
  readonly alarms: readonly string[];
  readonly limits: readonly LimitSeen[];
  readonly risks: readonly MemberRisk[];
  readonly version: string | null;
  readonly values: readonly (readonly [metric: string, value: number | Histogram])[];
  /** Whether some of them have just been left out, because their endpoint doesn't respond. */
  readonly isPartial: boolean;
}

export interface MemberMetricsLog {
  take(reading: Reading): void;
  /** Forgets all other members. */
  keep(nodes: readonly NodeId[]): void;
  /** Of all members that were read lately. What can't be read any more is left out, so that no rule holds because of it. */
  all(now: Ms): readonly MemberMetrics[];
}

/** Fields with such a name are series. */
const PREFIX = 'quorate_';
/** Real systems report a few short alarms. */
const MAX_ALARMS = 50;
const MAX_ALARM_CHARS = 200;
/** Longer than a member under memory pressure usually can't respond. */
const UNREAD_MS: Ms = 120_000;

/** A number, or of how many texts a list consists. */
const valueOf = (field: FieldValue | undefined): number | Histogram | null =>
  typeof field === 'number' ? field : isStrings(field) ? field.length : asHistogram(field);

const textsOf = (field: FieldValue | undefined): readonly string[] =>
  isStrings(field) ? field : typeof field === 'string' ? [field] : [];

const keyOf = (limit: LimitSeen): string =>
  `${limit.resource} ${'holder' in limit ? limit.holder : ''} ${limit.part}`;

const metricsOf = ({ node, fields }: Reading): Omit<MemberMetrics, 'isPartial'> => ({
  node,
  alarms: textsOf(fields.alarms)
    .slice(0, MAX_ALARMS)
    .map((alarm) => alarm.slice(0, MAX_ALARM_CHARS)),
  limits: limitsIn(fields.limits),
  risks: textsOf(fields.risks).filter(isMemberRisk),
  version: typeof fields.version === 'string' ? fields.version.slice(0, MAX_ALARM_CHARS) : null,
  values: Object.entries(fields).flatMap(([name, field]) => {
    const value = name.startsWith(PREFIX) ? valueOf(field) : null;
    return value === null ? [] : [[name, value] as const];
  }),
});

/** @param currentMs how long a response counts, by endpoint: one may be missed */
export const createMemberMetrics = (currentMs: (endpoint: string) => Ms): MemberMetricsLog => {
  const members = new Map<NodeId, Map<string, Reading>>();
  return {
    take: (reading) => {
      const { node, endpoint, error } = reading;
      if (error === null)
        members.set(node, (members.get(node) ?? new Map<string, Reading>()).set(endpoint, reading));
    },
    keep: (nodes) => {
      for (const node of members.keys()) if (!nodes.includes(node)) members.delete(node);
    },
    all: (now) =>
      [...members].map(([node, readings]) => {
        const current = [...readings.values()]
          .filter(({ endpoint, observedAt }) => now - observedAt <= currentMs(endpoint))
          .map(metricsOf);
        const isPartial = readings.values().some((reading) => {
          const overdueMs = now - reading.observedAt - currentMs(reading.endpoint);
          if (overdueMs <= 0 || overdueMs > UNREAD_MS) return false;
          const { alarms, values } = metricsOf(reading);
          return alarms.length + values.length > 0;
        });
        return {
          node,
          isPartial,
          alarms: [...new Set(current.flatMap(({ alarms }) => alarms))],
          risks: [...new Set(current.flatMap(({ risks }) => risks))],
          version: current.find(({ version }) => version !== null)?.version ?? null,
          // Two endpoints may report the same.
          limits: [
            ...new Map(current.flatMap(({ limits }) => limits).map((each) => [keyOf(each), each])).values(),
          ],
          values: [...new Map(current.flatMap(({ values }) => values))],
        };
      }),
  };
};

import { useMemo } from 'react';

import { openEnd, useEventLog } from '#components/charts/use-event-log.ts';
import type { Log } from '#components/charts/use-event-log.ts';
import type { EventDto } from '#lib/events/api/schema.ts';
import type { Ms } from '#lib/model/time.ts';

const MARK_KINDS = ['leader.elected', 'fault.injected', 'fault.healed', 'deploy', 'annotation'] as const;
const STATES = ['pending', 'firing', 'suppressed'] as const;

export interface Band {
  readonly from: Ms;
  /** Infinity while the state is ongoing. */
  readonly to: Ms;
  readonly state: (typeof STATES)[number];
}

export interface BandLane {
  readonly id: string;
  readonly rule: string;
  readonly severity: 'critical' | 'warning' | 'info';
  readonly labels: Record<string, string>;
  readonly bands: readonly Band[];
}

export interface Bands {
  readonly lanes: readonly BandLane[];
  readonly marks: readonly EventDto[];
}

const text = (value: unknown): string => (typeof value === 'string' ? value : '');

const labelsOf = (value: unknown): Record<string, string> =>
  typeof value === 'object' && value !== null
    ? Object.fromEntries(Object.entries(value).map(([name, each]) => [name, String(each)]))
    : {};

const lanesOf = ({ timeline, to }: Log): BandLane[] =>
  timeline.lanes.flatMap(({ kind, subject, segments }) => {
    const last = segments.at(-1);
    if (kind !== 'alert' || last === undefined) return [];
    const severity = text(last.detail.severity);
    return [
      {
        id: subject,
        rule: text(last.detail.rule),
        severity: severity === 'critical' || severity === 'warning' ? severity : 'info',
        labels: labelsOf(last.detail.labels),
        bands: segments.flatMap((segment) => {
          const state = STATES.find((each) => each === segment.value);
          return state === undefined
            ? []
            : [{ from: Date.parse(segment.from), to: openEnd(segment.to, to), state }];
        }),
      },
    ];
  });

/** The states of all alerts over a range that ends at the page's time. Refreshes when `changed` changes. */
export const useBands = (spanMs: Ms, changed: unknown) => {
  const { log, error } = useEventLog(
    spanMs,
    { lanes: { kinds: ['alert'] }, events: { kind: MARK_KINDS } },
    changed,
  );
  const data = useMemo(
    (): Bands | undefined => log && { lanes: lanesOf(log), marks: log.events.events },
    [log],
  );
  return { data, error, isTooMany: log?.timeline.hasTooManyAlerts === true };
};

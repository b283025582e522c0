import useSWRImmutable from 'swr/immutable';

import { useDebounced } from '#components/shell/use-debounced.ts';
import type { GroupSettingsDto, PreviewDto, RuleDraftDto } from '#lib/alerting/rules/api/schema.ts';
import { directionOf } from '#lib/model/rules/comparison.ts';
import type { ComparisonOp } from '#lib/model/rules/comparison.ts';
import { DAY_MS } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { request } from '#lib/view/client/http.ts';
import { serverNow } from '#lib/view/client/server-clock.ts';
import { proposeThreshold } from '#lib/view/rule-builder/proposal.ts';

import { useReread } from './use-reread.ts';

const HISTORY_MS = 7 * DAY_MS;
const POINTS = 300;
const MIN_STEP_MS = 2000;

interface Asked extends Pick<GroupSettingsDto, 'intervalMs' | 'querySource'> {
  readonly query: string;
  readonly op: ComparisonOp;
  readonly unit: string;
  readonly forMs: Ms;
  /** The threshold of a signal, for a value that has always been 0. */
  readonly usual: number;
}

export interface Proposal {
  /** How much history there is. */
  readonly spanMs: Ms;
  /** The worst of its samples. */
  readonly worst: number;
  readonly threshold: number;
  /** How often a rule with that threshold would have fired. */
  readonly fired: number;
}

const propose = async ({
  query,
  usual,
  op,
  unit,
  forMs,
  intervalMs,
  querySource,
}: Asked): Promise<Proposal | null> => {
  const direction = directionOf(op);
  const end = Math.floor(serverNow());
  const stepOf = (spanMs: Ms): Ms => Math.max(MIN_STEP_MS, Math.ceil(spanMs / POINTS));
  const run = (kind: RuleDraftDto['kind'], expr: string, spanMs: Ms): Promise<PreviewDto> =>
    request('post /api/rules/preview', {
      body: {
        kind,
        expr,
        forMs,
        intervalMs,
        querySource,
        from: new Date(end - spanMs).toISOString(),
        to: new Date(end).toISOString(),
        stepMs: stepOf(spanMs),
      },
    });
  // A short history is read again in finer steps.
  for (let spanMs = HISTORY_MS; ;) {
    const { series } = await run('record', `${direction > 0 ? 'max' : 'min'}(${query})`, spanMs);
    const points = series[0]?.points.flatMap(([at, value]) => (value === null ? [] : { at, value })) ?? [];
    if (points[0] === undefined) return null;
    const knownMs = end - Date.parse(points[0].at);
    if (knownMs < spanMs / 4 && stepOf(spanMs) > MIN_STEP_MS) {
      spanMs = knownMs + stepOf(spanMs);
      continue;
    }
    const values = points.map(({ value }) => value);
    const proposed = proposeThreshold(values, direction, unit);
    if (proposed === null) return null;
    const threshold = proposed || usual;
    const { fired } = await run('alert', `${query} ${op} ${threshold}`, knownMs);
    return {
      spanMs: knownMs,
      worst: direction > 0 ? Math.max(...values) : Math.min(...values),
      threshold,
      fired,
    };
  }
};

/** A threshold from up to a week of history. Null: there is too little, or it can't be read, which the rule's result reports. */
export const useProposal = (asked: Asked | null): Proposal | null => {
  const debounced = useDebounced(asked);
  const isWanted = debounced !== null && debounced.query !== '' && directionOf(debounced.op) !== 0;
  const read = useSWRImmutable(
    isWanted ? ['rule-proposal', debounced] : null,
    ([, each]: [string, Asked]) => propose(each),
    { shouldRetryOnError: false, revalidateOnMount: true },
  );
  useReread(read, read.data === null, 10_000);
  return JSON.stringify(asked) === JSON.stringify(debounced) ? (read.data ?? null) : null;
};

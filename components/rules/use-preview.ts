import { useLatest } from '#components/charts/use-latest.ts';
import { useDebounced } from '#components/shell/use-debounced.ts';
import type {
  GroupSettingsDto,
  PreviewDto,
  PreviewRequestDto,
  RuleDraftDto,
} from '#lib/alerting/rules/api/schema.ts';
import { CRITICAL_THRESHOLD, MISSING_DATA, RESOLVE_WHEN, UNIT } from '#lib/model/alerts/rule-annotations.ts';
import { ApiError, request } from '#lib/view/client/http.ts';

import type { ExprFault } from '#components/promql/promql-field.tsx';

const REFRESH_MS = 10_000;
const POINTS = 600;
const MIN_STEP_MS = 5000;
const ASKED: ReadonlySet<string> = new Set([RESOLVE_WHEN, MISSING_DATA, CRITICAL_THRESHOLD, UNIT]);

type Draft = RuleDraftDto & Pick<PreviewRequestDto, 'overrides'>;

export interface Previewed {
  readonly preview: PreviewDto | undefined;
  readonly fault: ExprFault | null;
  /** An error without a position in the expression. */
  readonly error: string | null;
}

const faultOf = (error: unknown): ExprFault | null => {
  if (!(error instanceof ApiError) || error.problem === null || error.problem.field !== 'expr') return null;
  const { message, line = 1, column = 1 } = error.problem;
  return { message, line, column };
};

/** Creates a preview request. The caller rounds `end`, so that the request doesn't change every second. */
const requestOf = (
  draft: Draft,
  group: GroupSettingsDto,
  spanMs: number,
  end: number,
): PreviewRequestDto => ({
  kind: draft.kind,
  name: draft.name,
  expr: draft.expr,
  forMs: draft.forMs,
  keepFiringForMs: draft.keepFiringForMs,
  labels: { ...group.labels, ...draft.labels },
  annotations: Object.fromEntries(Object.entries(draft.annotations).filter(([name]) => ASKED.has(name))),
  from: new Date(end - spanMs).toISOString(),
  to: new Date(end).toISOString(),
  stepMs: Math.max(MIN_STEP_MS, Math.ceil(spanMs / POINTS / 1000) * 1000),
  intervalMs: Math.max(1000, group.intervalMs),
  querySource: group.querySource,
  overrides: draft.overrides,
});

/**
 * The server's evaluation of a draft, at the end of the range and over the whole range. Refreshes when the user
 * stops typing, and every ten seconds.
 * @param group the draft's group, for its labels and its interval
 * @param now the page's time; 0 if it is not known yet
 */
export const usePreview = (
  draft: Draft | null,
  group: GroupSettingsDto,
  spanMs: number,
  now: number,
): Previewed => {
  const debounced = useDebounced(draft);
  const end = Math.floor(now / REFRESH_MS) * REFRESH_MS;
  const asked = debounced === null || debounced.expr.trim() === '' || now === 0 ? null : debounced;
  const { data, error } = useLatest(
    asked === null ? null : ['rule-preview', requestOf(asked, group, spanMs, 0)],
    end,
    async () =>
      asked === null
        ? undefined
        : request('post /api/rules/preview', { body: requestOf(asked, group, spanMs, end) }),
  );
  if (asked === null) return { preview: undefined, fault: null, error: null };
  const fault = error === undefined ? null : faultOf(error);
  return {
    preview: error === undefined ? data : undefined,
    fault,
    error: error === undefined || fault !== null ? null : error.message,
  };
};

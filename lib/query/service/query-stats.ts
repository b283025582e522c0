import { writeJsonLog } from '#lib/runtime/json-log.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { formatInstant } from '#lib/model/series/format-value.ts';
import type { WorkDone } from '#lib/query/promql/work.ts';

type Mark = 'asked' | 'begin' | 'evaluate' | 'sort' | 'end';

/** When the phases of a query started. */
export const createTimings = (clock: Pick<Clock, 'mono'>) => {
  const marks = new Map<Mark, Ms>([['asked', clock.mono()]]);
  return {
    mark: (begun: Mark): void => void marks.set(begun, clock.mono()),
    secondsBetween: (from: Mark, to: Mark): number => ((marks.get(to) ?? 0) - (marks.get(from) ?? 0)) / 1000,
  };
};

export type Timings = ReturnType<typeof createTimings>;

type Instants = { readonly at: Ms } | { readonly from: Ms; readonly to: Ms; readonly stepMs: Ms };

/** What a line of the query log says besides the query itself. */
export interface QueryLogEntry {
  stats?: unknown;
  error?: string;
  /** The rule group that evaluates the query. */
  ruleGroup?: { readonly file: string; readonly name: string };
}

/** Appends a query to the log (Prometheus documentation, "Using the Prometheus query log"). */
export const logQuery = (
  file: string | null,
  query: string,
  { from, to, stepMs }: { readonly from: Ms; readonly to: Ms; readonly stepMs: Ms },
  entry: QueryLogEntry,
): void => {
  if (file === null) return;
  const [start, end] = [from, to].map((at) => new Date(at).toISOString());
  const params = { end, query, start, step: Math.floor(stepMs / 1000) };
  writeJsonLog(file, 'INFO', 'promql query logged', { params, ...entry });
};

const stepsOf = (instants: Instants): Ms[] =>
  'at' in instants
    ? [instants.at]
    : Array.from(
        { length: Math.floor((instants.to - instants.from) / instants.stepMs) + 1 },
        (_, i) => instants.from + i * instants.stepMs,
      );

/**
 * The statistics of a query in Prometheus's format (Prometheus documentation, "HTTP API": query statistics). Times
 * include other work that ran in between.
 * @param instants the steps for which to report samples, or null to report only totals
 */
export const statsJson = (
  { queryable, peak, perStep, readPerStep, series }: WorkDone,
  timings: Timings,
  instants: Instants | null,
): string => {
  const steps = (name: string, counts: ReadonlyMap<Ms, number>): string =>
    instants === null
      ? ''
      : `"${name}":[${stepsOf(instants)
          .map((at) => `[${formatInstant(at)},${counts.get(at) ?? 0}]`)
          .join(',')}],`;
  const read = readPerStep.values().reduce((sum, count) => sum + count, 0);
  const samples =
    `${steps('totalQueryableSamplesPerStep', perStep)}"totalQueryableSamples":${queryable},` +
    `${steps('samplesReadPerStep', readPerStep)}"samplesRead":${read},` +
    `"seriesTouched":${series},"peakSamples":${peak}`;
  const times = {
    evalTotalTime: timings.secondsBetween('begin', 'end'),
    resultSortTime: timings.secondsBetween('sort', 'end'),
    queryPreparationTime: timings.secondsBetween('begin', 'evaluate'),
    innerEvalTime: timings.secondsBetween('evaluate', 'sort'),
    execQueueTime: timings.secondsBetween('asked', 'begin'),
    execTotalTime: timings.secondsBetween('asked', 'end'),
  };
  return `{"timings":${JSON.stringify(times)},"samples":{${samples}}}`;
};

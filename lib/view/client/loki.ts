import type { TimeGrid } from '#lib/model/time-grid.ts';

import { fetchOwn } from './http.ts';
import { answerOf, successOf } from './prometheus.ts';
import type { Success, Wire } from './prometheus.ts';

interface Streams {
  readonly resultType: 'streams';
  readonly result: readonly {
    readonly stream: Readonly<Record<string, string>>;
    readonly values: readonly (readonly [ns: string, line: string])[];
  }[];
}

const nanoseconds = (ms: number): string => `${Math.round(ms)}000000`;

/** The `data` of a response of the query API of metrics or logs. */
export type LogWire = Wire | Streams;

/** Like `answerOf`, but the response may also have lines. */
export const logAnswerOf = ({ data, ...rest }: Success<LogWire>) => {
  if (data.resultType !== 'streams')
    return answerOf({ ...rest, data: { resultType: data.resultType, result: data.result } });
  const lines = data.result.flatMap(({ stream, values }) =>
    values.map(([ns, line]) => ({ at: Number(ns.slice(0, -6)), labels: stream, line })),
  );
  return {
    ...answerOf({ ...rest, data: { resultType: 'matrix', result: [] } }),
    lines: lines.sort((a, b) => b.at - a.at),
  };
};

/** Evaluates LogQL over a range, or only at its end. Throws a `QueryError`. */
export const queryLogs = async ({
  expr,
  limit,
  isInstant,
  from,
  to,
  stepMs,
}: TimeGrid & { readonly expr: string; readonly limit: number; readonly isInstant: boolean }) => {
  const body = new URLSearchParams(
    isInstant
      ? { query: expr, time: nanoseconds(to) }
      : {
          query: expr,
          limit: String(limit),
          start: nanoseconds(from),
          end: nanoseconds(to),
          step: String(stepMs / 1000),
        },
  );
  return logAnswerOf(
    await successOf<LogWire>(
      await fetchOwn(`/loki/api/v1/${isInstant ? 'query' : 'query_range'}`, {
        method: 'POST',
        body,
      }),
    ),
  );
};

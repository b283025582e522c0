import { z } from 'zod';

import type { Question, Source } from '#lib/dashboards/source.ts';
import { Withheld } from '#lib/dashboards/withheld.ts';
import { problemFor } from '#lib/embeds/api/chart.ts';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { live } from '#lib/embeds/api/services.ts';
import { problemOf } from '#lib/http/problem.ts';
import { matrixData, streamsData, vectorData } from '#lib/logs/api/loki/result.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { message } from '#lib/messages/message.ts';
import { renderText } from '#lib/messages/render.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { selectorOf } from '#lib/query/api/selectors.ts';

const TIMEOUT_MS = 7000;
const ROUTING = { source: null, isConfined: false } as const;

/** A failure whose message readers of an embed may see. Other messages may contain addresses. */
class QueryFailure extends Error {}

/** The `data` and the warnings of a response of the query API of metrics or logs. */
export type Wire = Extract<EmbedOf<'tile'>['results'][number], { data: unknown }>;

const queryMetrics = async (
  { expr, isInstant, from, to, stepMs, limit }: Question,
  lang: Lang,
): Promise<Wire> => {
  const instants = isInstant ? { at: to } : { from, to, stepMs };
  const answer = await live().queries.query(
    { ...instants, routing: ROUTING, text: expr, lookbackMs: null, timeoutMs: TIMEOUT_MS },
    { limit, stats: 'none' },
    AbortSignal.timeout(TIMEOUT_MS),
  );
  if (!answer.ok) throw new QueryFailure(problemFor(answer, lang).message);
  return { data: JSON.parse(Buffer.concat(answer.json).toString()), warnings: [...answer.warnings] };
};

const queryLines = async ({ expr, isInstant, from, to, stepMs, limit }: Question): Promise<Wire> => {
  const { logs } = live();
  const range = isInstant ? { from: to, to, stepMs: 1 } : { from, to, stepMs };
  const found = await logs.query(
    { ...range, expression: expr, limit, newestFirst: true },
    AbortSignal.timeout(TIMEOUT_MS),
  );
  const { resultType, result } =
    found.type === 'lines' ? streamsData(found, false) : (isInstant ? vectorData : matrixData)(found);
  const warnings = (await logs.unread()).map(({ name }) => `the lines of ${name} are missing`);
  return { data: { resultType, result }, warnings };
};

/** Evaluates a query of a dashboard. */
export const evaluate = (question: Question, lang: Lang): Promise<Wire> =>
  question.language === 'logql' ? queryLines(question) : queryMetrics(question, lang);

const VectorSchema = z.object({
  result: z.array(
    z.object({ metric: z.record(z.string(), z.string()), value: z.tuple([z.number(), z.string()]) }),
  ),
});

/** Where the variables of an embedded dashboard get their values. They only ask for instants. */
export const variableSource = (lang: Lang): Source => ({
  query: async (question) => {
    const { data, warnings } = await evaluate(question, lang);
    const series = VectorSchema.parse(data).result.map(({ metric, value: [, text] }) => ({
      labels: metric,
      points: [{ at: question.to, value: Number(text) }],
    }));
    return { series, warnings };
  },
  labelValues: (label, selector, { from, to }, language) => {
    const { logs, queries } = live();
    if (language === 'logql')
      return label === ''
        ? logs.labels({ from, to }, selector || null)
        : logs.values(label, { from, to }, selector || null);
    const rest = [
      selector === '' ? [] : [selectorOf(selector)],
      from,
      to,
      ROUTING,
      AbortSignal.timeout(TIMEOUT_MS),
    ] as const;
    return label === '' ? queries.labelNames(...rest) : queries.labelValues(label, ...rest);
  },
});

/** Why a query or a variable has no values, as readers of an embed may learn it. */
export const failureText = (cause: unknown, lang: Lang): string => {
  if (cause instanceof Withheld)
    return renderText(
      { code: `dashboards.withheld.${cause.reason}`, params: { detail: cause.detail } },
      lang,
    );
  const { code, message: text } = problemOf(cause).body;
  return cause instanceof QueryFailure || code === 'bad-request'
    ? messageOf(cause) || text
    : renderText(message('embed.unavailable'), lang);
};

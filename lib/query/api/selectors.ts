import { z } from 'zod';

import { ApiError } from '#lib/http/prometheus/envelope.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';

import { parsePromql, PromqlError, selectorError } from '../promql/promql.ts';

const EMPTY = 'match[] must contain at least one non-empty matcher';

/** Parses a single series selector. @throws ApiError with Prometheus's message */
export const selectorOf = (text: string): readonly Matcher[] => {
  try {
    const expr = parsePromql(text);
    if (expr.kind !== 'selector' || expr.offset !== null || expr.at !== null) throw selectorError(text);
    return expr.matchers;
  } catch (cause) {
    if (!(cause instanceof PromqlError)) throw cause;
    if (cause.message.includes('at least one non-empty matcher')) throw new ApiError('bad_data', EMPTY);
    const isBlank = cause.message === 'no expression found in input';
    throw new ApiError('bad_data', (isBlank ? selectorError(text) : cause).text);
  }
};

/** Limits for selectors, because the thread that parses them also serves the pages. */
const MAX_SELECTORS = 1000;
const MAX_CHARACTERS = 100_000;

const parseAll = (texts: readonly string[]): (readonly Matcher[])[] => {
  if (texts.length > MAX_SELECTORS)
    throw new ApiError('bad_data', `more than ${MAX_SELECTORS} selectors; ask in parts`);
  if (texts.reduce((sum, text) => sum + text.length, 0) > MAX_CHARACTERS)
    throw new ApiError('bad_data', `selectors of more than ${MAX_CHARACTERS} characters; ask in parts`);
  return texts.map(selectorOf);
};

/** Series selectors whose errors don't name the parameter. */
export const SelectorsSchema = z.array(z.string()).transform(parseAll);

/** Series selectors whose errors name the parameter. */
export const NamedSelectorsSchema = z.array(z.string()).transform((texts, context) => {
  try {
    return parseAll(texts);
  } catch (cause) {
    if (!(cause instanceof ApiError)) throw cause;
    context.addIssue(cause.message);
    return z.NEVER;
  }
});

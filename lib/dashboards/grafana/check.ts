import { messageOf } from '#lib/model/message-of.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';

import { isQueryKind } from '../dashboard.ts';
import type { Gap, Panel, Variable } from '../dashboard.ts';
import { questionsOf } from '../questions.ts';
import { chosenOf } from '../variables.ts';
import { Withheld } from '../withheld.ts';

/** A variable whose values aren't known yet may hold a name, a duration, a number or nothing. */
const GUESSES = ['x', '5m', '1', ''];
const HOUR_MS = 3_600_000;

const gapWith = (panel: Panel, variables: readonly Variable[], guess: string): Gap | null => {
  const choices = Object.fromEntries(
    variables.map(({ name, value, options: [first = '$'] }) => [
      name,
      chosenOf(value || (first.includes('$') ? guess : first)),
    ]),
  );
  try {
    for (const { expr, language } of questionsOf(panel, {
      at: HOUR_MS,
      spanMs: HOUR_MS,
      choices,
      scrapeMs: {},
    }))
      if (language === undefined) parsePromql(expr);
    return null;
  } catch (cause) {
    if (!(cause instanceof Withheld)) return { what: 'query', detail: messageOf(cause), hidesData: false };
    return {
      what: cause.reason === 'variable' ? 'variable' : 'option',
      detail: cause.detail,
      hidesData: true,
    };
  }
};

/** Why the queries of a panel will fail whatever is chosen. */
export const checkQueries = (panel: Panel, variables: readonly Variable[]): Gap[] => {
  const gap = isQueryKind(panel.kind) ? gapWith(panel, variables, 'x') : null;
  return gap === null || GUESSES.some((guess) => gapWith(panel, variables, guess) === null) ? [] : [gap];
};

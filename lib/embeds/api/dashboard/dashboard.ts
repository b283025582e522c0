import { Script } from 'node:vm';

import { LRUCache } from 'lru-cache';

import { resolveVariables } from '#lib/dashboards/choices.ts';
import type { Tile } from '#lib/dashboards/layout.ts';
import { arrange, entriesIn } from '#lib/dashboards/layout.ts';
import { isQueried } from '#lib/dashboards/panel-data.ts';
import { questionsOf, REFRESH_MS, scrapeIntervals } from '#lib/dashboards/questions.ts';
import type { Scope } from '#lib/dashboards/questions.ts';
import type { Dashboard } from '#lib/dashboards/service/dashboards.ts';
import type { Question } from '#lib/dashboards/source.ts';
import type { Option } from '#lib/dashboards/variables.ts';
import { unitsIn } from '#lib/embeds/api/chart.ts';
import type { EmbedOptions } from '#lib/embeds/api/options.ts';
import { embedProblem, frameOf } from '#lib/embeds/api/options.ts';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { live } from '#lib/embeds/api/services.ts';
import { iso } from '#lib/http/dto.ts';
import { Problem } from '#lib/http/problem.ts';
import { readTargets } from '#lib/metrics/api/scrape-targets.ts';
import { timeGrid } from '#lib/model/time-grid.ts';

import { evaluate, failureText, variableSource } from './source.ts';

/** Readers of an embedded dashboard send no query: they name a tile, and get what its stored queries return. */

const PATTERN_MS = 200;
const bounded = new Script('work()');

/** A variable's regular expression could otherwise stall the thread that serves all pages. */
const inBoundedTime = (work: () => Option[]): Option[] =>
  bounded.runInNewContext({ work }, { timeout: PATTERN_MS }) as Option[]; // what `work` returns

const dashboardOf = ({ dashboard: id, lang }: EmbedOptions): Dashboard => {
  const found = live()
    .dashboards.list()
    .find((each) => each.id === id);
  if (found !== undefined) return found;
  throw id === null
    ? embedProblem('bad-request', 'name-dashboard', {}, lang, 'dashboard')
    : embedProblem('not-found', 'unknown-dashboard', {}, lang, 'dashboard');
};

const readScope = async ({ draft }: Dashboard, { at, rangeMs, variables, lang }: EmbedOptions) => {
  const to = at ?? Date.now();
  const range = { ...timeGrid(to, rangeMs), from: to - rangeMs, to };
  const asked = new URLSearchParams(variables ?? '');
  const source = variableSource(lang);
  const [resolved, targets, jobs] = await Promise.all([
    resolveVariables(draft.variables, (name) => asked.getAll(`var-${name}`), range, source, inBoundedTime),
    readTargets({ at: null, state: 'active', scrapePool: null }),
    source.labelValues('job', 'up', range, undefined).catch(() => []), // the tiles name a store that fails
  ]);
  return { ...resolved, scrapeMs: scrapeIntervals(targets.data.activeTargets, jobs) };
};

/** All tiles of a dashboard need the same variables. */
const scopes = new LRUCache<string, Awaited<ReturnType<typeof readScope>>, Parameters<typeof readScope>>({
  max: 200,
  ttl: REFRESH_MS,
  ignoreFetchAbort: true,
  fetchMethod: (_key, _stale, { context }) => readScope(...context),
});

const scopeOf = (dashboard: Dashboard, options: EmbedOptions): ReturnType<typeof readScope> => {
  const { variables, at, rangeMs, lang } = options;
  const key = JSON.stringify([dashboard.id, dashboard.version, variables, at, rangeMs, lang]);
  return scopes.forceFetch(key, { context: [dashboard, options] });
};

/** The panels of a dashboard, and what was chosen for its variables. */
export const readDashboard = async (options: EmbedOptions): Promise<EmbedOf<'dashboard'>> => {
  const dashboard = dashboardOf(options);
  const { name, panels } = dashboard.draft;
  const { choices, failures } = await scopeOf(dashboard, options);
  const expressions = panels.flatMap(({ queries }) => queries.map(({ expr }) => expr));
  return {
    panel: 'dashboard',
    ...frameOf(options, iso(options.at ?? Date.now())),
    name,
    panels,
    choices,
    units: await unitsIn(expressions.join('\n')),
    warnings: failures.map((failure) => `$${failure.name}: ${failureText(failure.cause, options.lang)}`),
  };
};

/** The tile that the URL names. @throws Problem `not-found` */
export const findTile = async (options: EmbedOptions): Promise<Tile & Pick<Scope, 'scrapeMs'>> => {
  const dashboard = dashboardOf(options);
  const { choices, scrapeMs } = await scopeOf(dashboard, options);
  const tile = arrange(entriesIn(dashboard.draft.panels), choices, () => true).find(
    ({ key }) => key === options.tile,
  );
  if (tile === undefined) throw embedProblem('not-found', 'unknown-tile', {}, options.lang, 'tile');
  return { ...tile, scrapeMs };
};

/** What the queries of a tile return. */
export const readTile = async (
  { panel, choices, scrapeMs }: Awaited<ReturnType<typeof findTile>>,
  options: EmbedOptions,
): Promise<EmbedOf<'tile'>> => {
  const { lang, rangeMs: spanMs } = options;
  const at = options.at ?? Date.now();
  let questions: Question[];
  try {
    questions = isQueried(panel) ? questionsOf(panel, { at, spanMs, choices, scrapeMs }) : [];
  } catch (cause) {
    throw new Problem('bad-request', failureText(cause, lang), 'tile');
  }
  const results = questions.map((question) =>
    // One more tells that there are more.
    evaluate({ ...question, limit: question.limit + 1 }, lang).catch((cause: unknown) => ({
      error: failureText(cause, lang),
    })),
  );
  return {
    panel: 'tile',
    ...frameOf(options, iso(at)),
    shown: panel,
    choices,
    questions,
    results: await Promise.all(results),
  };
};

import { Script } from 'node:vm';

import { LRUCache } from 'lru-cache';

import { paramOf, resolveVariables, selectionQuery } from '#lib/dashboards/choices.ts';
import type { Resolved } from '#lib/dashboards/choices.ts';
import type { Tile } from '#lib/dashboards/layout.ts';
import { arrange, entriesIn } from '#lib/dashboards/layout.ts';
import { isQueried } from '#lib/dashboards/panel-data.ts';
import { questionsOf, REFRESH_MS, scrapeIntervals } from '#lib/dashboards/questions.ts';
import type { Scope } from '#lib/dashboards/questions.ts';
import type { Dashboard } from '#lib/dashboards/service/dashboards.ts';
import type { Question } from '#lib/dashboards/source.ts';
import { fillCluster, variablesIn } from '#lib/dashboards/variables.ts';
import type { Option } from '#lib/dashboards/variables.ts';
import { Withheld } from '#lib/dashboards/withheld.ts';
import { unitsIn } from '#lib/embeds/api/chart.ts';
import type { EmbedOptions } from '#lib/embeds/api/options.ts';
import { embedProblem, frameOf } from '#lib/embeds/api/options.ts';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { live } from '#lib/embeds/api/services.ts';
import { iso } from '#lib/http/dto.ts';
import { Problem } from '#lib/http/problem.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { readTargets } from '#lib/metrics/api/scrape-targets.ts';
import { timeGrid } from '#lib/model/time-grid.ts';

import { removedVariables, signedValues } from './signed-variables.ts';
import { evaluate, failureText, variableSource } from './source.ts';

/** Readers of an embedded dashboard send no query: they name a tile, and get what its stored queries return. */

const PATTERN_MS = 200;
const bounded = new Script('work()');

/** A variable's regular expression could otherwise stall the thread that serves all pages. */
const inBoundedTime = (work: () => Option[]): Option[] =>
  bounded.runInNewContext({ work }, { timeout: PATTERN_MS }) as Option[]; // what `work` returns

/** Undefined: it was deleted. */
export const findDashboard = (id: string | null): Dashboard | undefined =>
  live()
    .dashboards.list()
    .find((each) => each.id === id);

const dashboardOf = (options: EmbedOptions): Dashboard => {
  const { dashboard: id, signedAt, lang } = options;
  if (id === null) throw embedProblem('bad-request', 'name-dashboard', {}, lang, 'dashboard');
  const found = findDashboard(id);
  if (found === undefined) throw embedProblem('not-found', 'unknown-dashboard', {}, lang, 'dashboard');
  const [name] = removedVariables(found, options);
  if (signedAt !== null && name !== undefined)
    throw embedProblem('invalid-token', 'removed-variable', { variable: `$${name}` }, lang, 'token');
  return found;
};

const readScope = async (dashboard: Dashboard, options: EmbedOptions) => {
  const { at, rangeMs, lang } = options;
  const to = at ?? Date.now();
  const range = { ...timeGrid(to, rangeMs), from: to - rangeMs, to };
  const source = variableSource(lang);
  const [resolved, targets, jobs] = await Promise.all([
    resolveVariables(
      dashboard.draft.variables,
      (variable, values) => signedValues(dashboard, options, variable, values),
      range,
      source,
      inBoundedTime,
    ),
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
  const { variables, signedAt, at, rangeMs, lang } = options;
  const key = JSON.stringify([dashboard.id, dashboard.version, variables, signedAt, at, rangeMs, lang]);
  return scopes.forceFetch(key, { context: [dashboard, options] });
};

/**
 * The value of every variable for a new snippet, as the query of a URL.
 * @throws Problem `bad-request` for an unknown variable, since a default would be signed in its place
 */
export const variablesToSign = async (options: EmbedOptions): Promise<string> => {
  const dashboard = dashboardOf(options);
  const { variables } = dashboard.draft;
  const asked = new URLSearchParams(options.variables ?? '');
  const params = variables.map(({ name }) => paramOf(name));
  // The query of a dashboard's page may also have its range.
  const wrong = asked
    .keys()
    .find((key) => (key.startsWith('var-') ? !params.includes(key) : params.includes(paramOf(key))));
  if (wrong !== undefined) {
    const names = { variable: wrong, known: params.join(', ') || '–' };
    throw embedProblem('bad-request', 'unknown-variable', names, options.lang, 'variables');
  }
  return selectionQuery(variables, asked, (await scopeOf(dashboard, options)).menus);
};

const warningOf = ({ name, cause }: Resolved['failures'][number], lang: Lang): string =>
  `$${name}: ${failureText(cause, lang)}`;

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
    warnings: failures.map((failure) => warningOf(failure, options.lang)),
  };
};

type ScopedTile = Tile & Pick<Scope, 'scrapeMs'> & Pick<Resolved, 'failures'>;

/** The tile that the URL names. @throws Problem `not-found` */
export const findTile = async (options: EmbedOptions): Promise<ScopedTile> => {
  const dashboard = dashboardOf(options);
  const { choices, scrapeMs, failures } = await scopeOf(dashboard, options);
  const tile = arrange(entriesIn(dashboard.draft.panels), choices, () => true).find(
    ({ key }) => key === options.tile,
  );
  if (tile === undefined) throw embedProblem('not-found', 'unknown-tile', {}, options.lang, 'tile');
  return { ...tile, scrapeMs, failures };
};

/** If a tile lacks a variable, its problem says why that has no value. */
const tileProblem = ({ failures }: ScopedTile, cause: unknown, lang: Lang): Problem => {
  const lacking = cause instanceof Withheld ? variablesIn(cause.detail) : [];
  const failure = failures.find(({ name }) => lacking.includes(name));
  return new Problem('bad-request', failure ? warningOf(failure, lang) : failureText(cause, lang), 'tile');
};

/** What one of Quorate's own panels is about; null: all clusters. @throws Problem if its variable has no value */
export const clusterOfTile = (tile: ScopedTile, { lang }: EmbedOptions): string | null => {
  const { cluster = '' } = tile.panel;
  const filled = fillCluster(cluster, tile.choices);
  if (filled === null) throw tileProblem(tile, new Withheld('variable', cluster), lang);
  return filled || null;
};

/** What the queries of a tile return. */
export const readTile = async (tile: ScopedTile, options: EmbedOptions): Promise<EmbedOf<'tile'>> => {
  const { panel, choices, scrapeMs } = tile;
  const { lang, rangeMs: spanMs } = options;
  const at = options.at ?? Date.now();
  let questions: Question[];
  try {
    questions = isQueried(panel) ? questionsOf(panel, { at, spanMs, choices, scrapeMs }) : [];
  } catch (cause) {
    throw tileProblem(tile, cause, lang);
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

import { compareNaturally } from '#lib/model/strings/natural.ts';
import type { TimeGrid } from '#lib/model/time-grid.ts';
import { formatDuration, parseDuration } from '#lib/model/time.ts';

import type { Variable } from './dashboard.ts';
import { patternOf } from './pattern.ts';
import { ASSUMED_SCRAPE_MS } from './questions.ts';
import { seriesText } from './source.ts';
import type { Source } from './source.ts';
import { builtIns, chosenOf, fillPattern, fillText, fillVariables, variablesIn } from './variables.ts';
import type { Choices, Chosen, Option } from './variables.ts';
import { Withheld } from './withheld.ts';

/** Stands for all values, as in Grafana's URLs. */
export const ALL = '$__all';
export const AUTO = 'auto';
const MAX_SERIES = 10_000;
const ROUND_MS = '1s 2s 5s 10s 15s 20s 30s 1m 2m 5m 10m 15m 20m 30m 1h 2h 3h 6h 12h 1d 1w 30d'
  .split(' ')
  .flatMap((text) => parseDuration(text) ?? []);

/** The URL parameter of a variable, as in Grafana, so that links keep working. */
export const paramOf = (name: string): string => `var-${name}`;

const needsOf = ({ from, query, regex, options, allValue }: Variable): string[] =>
  variablesIn([from?.label, from?.selector, query, regex, allValue, ...options].join(' '));

/** A variable, and those whose values depend on it. */
export const withDependents = (variables: readonly Variable[], name: string): ReadonlySet<string> => {
  const names = new Set([name]);
  for (const each of names)
    for (const variable of variables) if (needsOf(variable).includes(each)) names.add(variable.name);
  return names;
};

const readValues = async (
  { from, query, language, options }: Variable,
  known: Choices,
  range: TimeGrid,
  source: Source,
): Promise<readonly string[]> => {
  if (from !== null)
    return source.labelValues(
      fillVariables(from.label, known),
      fillVariables(from.selector, known),
      range,
      language,
    );
  if (query === undefined) return options.map((option) => fillText(option, known));
  const { series } = await source.query({
    ...range,
    expr: fillVariables(query, known),
    language,
    isInstant: true,
    limit: MAX_SERIES + 1,
  });
  if (series.length > MAX_SERIES) throw new Withheld('truncated', String(MAX_SERIES));
  return series.map(({ labels, points }) => `${seriesText(labels, ',')} ${points[0]?.value} ${range.to}`);
};

const extract = (value: string, pattern: RegExp): Option[] => {
  const matches = pattern.global
    ? [...value.matchAll(pattern)]
    : [pattern.exec(value)].filter((match) => match !== null);
  const group = (name: string): string | undefined =>
    matches.map(({ groups }) => groups?.[name]).find(Boolean);
  const named = group('value') ?? group('text');
  if (named !== undefined) return [{ value: named, text: group('text') ?? named }];
  return matches.map(([, part = value]) => ({ value: part, text: part }));
};

const optionsOf = (
  { regex, texts = {}, order, auto }: Variable,
  values: readonly string[],
  known: Choices,
): Option[] => {
  const pattern = regex === undefined ? null : patternOf(fillPattern(regex, known));
  const names = new Map(Object.entries(texts));
  const all = (auto === undefined ? values : [AUTO, ...values]).flatMap((value) =>
    pattern === null ? { value, text: names.get(value) ?? value } : extract(value, pattern),
  );
  const options = [...new Map(all.map((option) => [option.value, option])).values()];
  if (order !== undefined) options.sort((a, b) => compareNaturally(a.text, b.text));
  return order === 'descending' ? options.reverse() : options;
};

/** What the URL asks for, or else the dashboard. */
const selectionOf = (
  { preferred = [], value, hasAll, isMulti }: Variable,
  options: readonly Option[],
  asked: readonly string[],
): readonly string[] => {
  const wanted =
    asked.length > 0 ? asked : preferred.filter((each) => options.some((option) => option.value === each));
  if (wanted.length > 0) return isMulti === true ? wanted : wanted.slice(0, 1);
  if (value !== '') return [value];
  return hasAll ? [ALL] : options.slice(0, 1).map((option) => option.value);
};

const choose = (
  { allValue, isPattern, auto }: Variable,
  { options, selected }: Menu,
  known: Choices,
  range: TimeGrid,
): Chosen => {
  if (selected.includes(ALL))
    return { options, isAll: true, allValue: allValue && fillPattern(allValue, known) };
  if (auto !== undefined && /^(?:auto$|\$__auto)/.test(selected[0] ?? '')) {
    const exactMs = (range.to - range.from) / auto.steps;
    const roundMs = ROUND_MS.reduce((a, b) => (Math.abs(b - exactMs) <= Math.abs(a - exactMs) ? b : a));
    return { ...chosenOf(formatDuration(Math.max(auto.minMs, roundMs))), isAuto: true };
  }
  return {
    options: selected.map(
      (value) => options.find((option) => option.value === value) ?? { value, text: value },
    ),
    isPattern,
  };
};

/** What can be chosen for a variable, and what is. */
export interface Menu {
  readonly options: readonly Option[];
  readonly selected: readonly string[];
}

export interface Resolved {
  readonly choices: Choices;
  readonly menus: Readonly<Record<string, Menu>>;
  readonly failures: readonly { readonly name: string; readonly cause: unknown }[];
}

/**
 * Reads the values of all variables, each after those that it contains, and chooses among them.
 * @param asked the values that the user wants of a variable; none: its default. If it throws, the variable fails
 * @param bounded runs the work that a user's regular expression can make endless
 */
export const resolveVariables = async (
  variables: readonly Variable[],
  asked: (variable: Variable, options: readonly Option[]) => readonly string[],
  range: TimeGrid,
  source: Source,
  bounded = (work: () => Option[]): Option[] => work(),
): Promise<Resolved> => {
  const choices: Record<string, Chosen> = {};
  const menus: Record<string, Menu> = {};
  const failures: Resolved['failures'][number][] = [];
  const waiting = new Map(variables.map((variable) => [variable.name, variable]));
  const resolve = async (name: string): Promise<void> => {
    const variable = waiting.get(name);
    if (variable === undefined) return;
    waiting.delete(name);
    for (const needed of needsOf(variable)) await resolve(needed);
    const known = { ...builtIns(range, ASSUMED_SCRAPE_MS), ...choices };
    try {
      const values = await readValues(variable, known, range, source);
      const work = (): Option[] => optionsOf(variable, values, known);
      const options = variable.regex === undefined ? work() : bounded(work);
      const menu = { options, selected: selectionOf(variable, options, asked(variable, options)) };
      menus[name] = menu;
      choices[name] = choose(variable, menu, known, range);
    } catch (cause) {
      failures.push({ name, cause });
    }
  };
  for (const { name } of variables) await resolve(name);
  return { choices, menus, failures };
};

/** The values of all variables as the query of a URL, defaults included. One with nothing to choose is empty. */
export const selectionQuery = (
  variables: readonly Variable[],
  asked: Pick<URLSearchParams, 'getAll'>,
  menus: Resolved['menus'],
): string => {
  const pairs = variables.flatMap(({ name }) => {
    const own = asked.getAll(paramOf(name));
    const values = own.length > 0 ? own : menus[name]?.selected;
    if (values === undefined) return [];
    return (values.length > 0 ? values : ['']).map((value) => [paramOf(name), value]);
  });
  return new URLSearchParams(pairs).toString();
};

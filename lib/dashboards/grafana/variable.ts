import { z } from 'zod';

import { ALL, AUTO } from '../choices.ts';
import { LIMITS } from '../dashboard.ts';
import type { Variable } from '../dashboard.ts';
import { optionMs } from '../questions.ts';
import { anything, datasource, flag, list, number, object, text, unlessEmpty } from './json.ts';
import type { Gaps, TypeOfSource } from './json.ts';

const QuerySchema = z
  .object({ query: text, label: text, stream: text })
  .transform(({ query, label, stream }) =>
    query === '' && label !== '' ? `label_values(${stream},${label})` : query,
  );

export const VariableSchema = object({
  name: text,
  label: text,
  type: text,
  datasource,
  query: z.union([z.string(), QuerySchema]).catch(''),
  regex: text,
  includeAll: flag,
  allValue: text,
  multi: flag,
  hide: number,
  sort: number,
  auto: flag,
  auto_count: number,
  auto_min: text,
  filters: list(anything),
  baseFilters: list(anything),
  staticOptions: list(anything),
  valuesFormat: text,
  options: list(object({ value: text })),
  current: object({
    value: z.union([z.string().transform((value) => [value]), z.array(z.string())]).catch([]),
  }),
});
type GrafanaVariable = z.output<typeof VariableSchema>;

/** Whether Grafana adds the filters or the grouping of a variable to every query. */
export const isFiltering = ({ type, filters, baseFilters, current }: GrafanaVariable): boolean =>
  type === 'groupby'
    ? current.value.some(Boolean)
    : type === 'adhoc' && filters.length + baseFilters.length > 0;

/** Null: it is none of the queries that Grafana has for Prometheus and Loki. */
const lookupOf = (query: string): Partial<Variable> | null => {
  const [, name, inner = ''] = /^(\w+)\s*\((.*)\)$/s.exec(query) ?? [];
  const comma = inner.lastIndexOf(',');
  switch (name) {
    case 'label_values':
      return {
        from: { label: inner.slice(comma + 1).trim(), selector: inner.slice(0, Math.max(0, comma)).trim() },
      };
    case 'label_names':
      return { from: { label: '', selector: inner.trim() } };
    case 'metrics':
      return {
        from: { label: '__name__', selector: `{__name__=~${JSON.stringify(`.*(${inner}).*`)},__name__!=""}` },
      };
    case 'query_result':
      return { query: inner };
    default:
      return query !== '' && /^[\w:]*(?:\{.*\})?$/s.test(query) ? { query } : null;
  }
};

/** `a, b\,c, Text : value` */
const listOf = ({ name, query, options }: GrafanaVariable, gaps: Gaps): Partial<Variable> => {
  const entries =
    query.match(/(?:\\,|[^,])+/g) ?? options.map(({ value }) => value).filter((value) => value !== ALL);
  if (entries.length > LIMITS.options) gaps.note('limit', `$${name} > ${LIMITS.options}`);
  const pairs = entries.slice(0, LIMITS.options).map((entry) => {
    const [shown = '', value = shown] = entry
      .replaceAll('\\,', ',')
      .split(/ : (.+)/)
      .map((part) => part.trim());
    return [value, shown] as const;
  });
  const named = pairs.filter(([value, shown]) => value !== shown);
  return {
    options: pairs.map(([value]) => value),
    texts: named.length === 0 ? undefined : Object.fromEntries(named),
  };
};

const valuesOf = (variable: GrafanaVariable, source: string, gaps: Gaps): Partial<Variable> | null => {
  const { type, query, regex, sort, current } = variable;
  switch (type) {
    case 'constant':
      return { options: [query], isHidden: true };
    case 'textbox':
      return { value: current.value[0] ?? query, isText: true };
    case 'custom':
    case 'switch':
      return variable.valuesFormat === 'json' ? null : listOf(variable, gaps);
    case 'interval':
      return {
        ...listOf(variable, gaps),
        auto: variable.auto
          ? { steps: Math.max(1, variable.auto_count ?? 30), minMs: optionMs(variable.auto_min) || 10_000 }
          : undefined,
      };
    case 'query': {
      const lookup = lookupOf(query.trim());
      if (lookup === null || !gaps.accepts(regex)) return null;
      if (variable.staticOptions.length > 0) gaps.note('option', `$${variable.name}: staticOptions`);
      return {
        ...lookup,
        language: source === 'loki' ? 'logql' : undefined,
        regex: regex || undefined,
        order: sort === null || sort === 0 ? undefined : sort % 2 === 1 ? 'ascending' : 'descending',
      };
    }
    default:
      return null;
  }
};

/** Converts a variable. Null: it can't be, or it chooses a data source, of which Quorate has one. */
export const variableOf = (variable: GrafanaVariable, typeOf: TypeOfSource, gaps: Gaps): Variable | null => {
  const { name, type, includeAll, multi } = variable;
  if (type === 'datasource') return null;
  const values = /^\w{1,100}$/.test(name) ? valuesOf(variable, typeOf(variable.datasource), gaps) : null;
  if (values === null) {
    gaps.note('variable', `$${name} (${type})`);
    return null;
  }
  const preferred = variable.current.value
    .filter((value) => value !== ALL)
    .map((value) => (value.startsWith('$__auto') ? AUTO : value));
  const listed = preferred.find((value) => values.options?.includes(value) === true && !value.includes('$'));
  return {
    name,
    label: variable.label.slice(0, 200),
    from: null,
    options: [],
    hasAll: includeAll,
    value: listed ?? '',
    preferred: listed !== undefined && preferred.length === 1 ? undefined : unlessEmpty(preferred),
    allValue: variable.allValue || undefined,
    isMulti: multi || undefined,
    isHidden: variable.hide === 2 || undefined,
    // Grafana escapes values only where there can be several.
    isPattern: (type !== 'query' && !multi && !includeAll) || undefined,
    ...values,
  };
};

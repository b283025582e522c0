import { object, record, text } from './json.ts';
import type { Json } from './json.ts';
import { QUERY_FIELDS, sourceOf } from './v2-query.ts';

const VariableSchema = object({ kind: text, spec: record });
const SpecSchema = object({
  ...QUERY_FIELDS,
  hide: text,
  sort: text,
  pluginId: text,
  current: text,
  enabledValue: text,
  disabledValue: text,
});

/** Converts a variable of Grafana's v2 format to a classic one. */
export const classicVariableOf = (json: unknown): Json => {
  const { kind, spec } = VariableSchema.parse(json);
  const parts = SpecSchema.parse(spec);
  const type = kind === 'TextVariable' ? 'textbox' : kind.replace(/Variable$/, '').toLowerCase();
  const classic = { ...spec, type, hide: parts.hide === 'hideVariable' ? 2 : 0 };
  switch (type) {
    case 'query':
      return {
        ...classic,
        query: parts.query.spec['__legacyStringValue'] ?? parts.query.spec,
        datasource: sourceOf(parts),
        sort: parts.sort.endsWith('Asc') ? 1 : parts.sort.endsWith('Desc') ? 2 : 0,
      };
    case 'datasource':
      return { ...classic, query: parts.pluginId };
    case 'switch':
      return {
        ...classic,
        current: { value: parts.current },
        options: [{ value: parts.enabledValue }, { value: parts.disabledValue }],
      };
    default:
      return classic;
  }
};

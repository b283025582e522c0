import { anything, flag, list, number, object, record, text } from './json.ts';
import type { Json } from './json.ts';
import { QUERY_FIELDS, sourceOf } from './v2-query.ts';

const ElementSchema = object({
  spec: object({
    id: number,
    title: text,
    subtitle: text,
    description: text,
    links: anything,
    libraryPanel: anything,
    vizConfig: object({
      kind: text,
      group: text,
      spec: object({ options: anything, fieldConfig: anything }),
    }),
    data: object({
      spec: object({
        queries: list(object({ spec: object({ ...QUERY_FIELDS, refId: text, hidden: flag }) })),
        transformations: list(object({ kind: text, group: text, spec: record })),
        queryOptions: record,
      }),
    }),
  }),
});

/** Converts an element of Grafana's v2 format to a classic panel. */
export const classicPanelOf = (element: unknown): Json => {
  const { vizConfig, data, ...own } = ElementSchema.parse(element).spec;
  const { queries, transformations, queryOptions } = data.spec;
  const targets = queries.map(({ spec }) => ({
    ...spec.query.spec,
    refId: spec.refId,
    hide: spec.hidden,
    datasource: sourceOf(spec),
  }));
  const sources = new Set(targets.map(({ datasource }) => JSON.stringify(datasource)));
  return {
    ...queryOptions,
    ...vizConfig.spec,
    ...own,
    // Earlier versions name plugins and transformations by `kind`, later ones by `group`.
    type: vizConfig.group || vizConfig.kind,
    transformations: transformations.map(({ kind, group, spec }) => ({ id: group || kind, ...spec })),
    datasource: sources.size === 1 ? targets[0]?.datasource : undefined,
    targets,
  };
};

import type { z } from 'zod';

import { datasource, object, record, text } from './json.ts';

/** v2alpha1 has the type of the data source as the `kind` of a query, and the data source beside the query. */
export const QUERY_FIELDS = {
  query: object({ kind: text, group: text, datasource: object({ name: text }), spec: record }),
  datasource,
};

/** The data source of a query in Grafana's v2 format. An export for another instance has only its type. */
export const sourceOf = ({
  query,
  datasource: beside,
}: z.output<z.ZodObject<typeof QUERY_FIELDS>>): z.output<typeof datasource> => ({
  type: beside.type || (query.kind === 'DataQuery' ? query.group : query.kind),
  uid: beside.uid || query.datasource.name,
});

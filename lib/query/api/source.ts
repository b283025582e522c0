import 'server-only';

import { isConfined } from '#lib/http/principal.ts';
import { optional } from '#lib/http/prometheus/params.ts';
import { QUERY_SOURCES } from '#lib/model/series/query-source.ts';
import type { QuerySource } from '#lib/model/series/query-source.ts';

import type { Routing } from '../remote-store/service/user-queries.ts';

export const SOURCE = {
  source: optional(
    'local: this monitor’s samples; remote: the store of read_from.metrics; absent: the store, if there is one',
    (value, reject): QuerySource =>
      QUERY_SOURCES.find((each) => each === value) ?? reject('must be local or remote'),
  ),
};

/** Where the current request's query goes. */
export const routingOf = ({ source }: Pick<Routing, 'source'>): Routing => ({
  source,
  isConfined: isConfined(),
});

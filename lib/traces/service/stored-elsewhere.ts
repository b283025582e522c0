import type { TraceStore } from '#lib/ingest/config/stores.ts';
import type { StoreReader, UnreadStore } from '#lib/ingest/stores/store-reader.ts';

import { outlineOf } from '../span-outline.ts';
import type { Span } from '../span.ts';
import { joined, matches, summaryOf } from '../trace-search.ts';
import type { FoundTraces, NodeOf, TraceQuery } from '../trace-search.ts';
import { clickhouse } from './clickhouse.ts';
import { jaeger } from './jaeger.ts';
import { MAX_TRACES } from './store-api.ts';
import type { TraceStoreApi } from './store-api.ts';
import { tempo } from './tempo.ts';
import type { TracesService } from './traces-service.ts';

const APIS: Readonly<Record<TraceStore['type'], TraceStoreApi>> = { tempo, jaeger, clickhouse };

/** What these traces say in a search. Servers understand some conditions differently, so all are checked here. */
const foundIn = (traces: readonly (readonly Span[])[], query: TraceQuery, nodeOf: NodeOf): FoundTraces => {
  const summaries = traces
    .filter((spans) => spans.some((span) => matches(span, query, nodeOf)))
    .map((spans) => summaryOf(spans.map(outlineOf), nodeOf))
    .toSorted((a, b) => b.startUs - a.startUs);
  const isFull = traces.length >= Math.min(MAX_TRACES, query.limit);
  const oldestUs = Math.min(...summaries.map(({ startUs }) => startUs));
  return {
    traces: summaries,
    searchedFrom: isFull && Number.isFinite(oldestUs) ? Math.max(query.from, oldestUs / 1000) : query.from,
  };
};

export interface StoredTraces extends TracesService {
  /** The servers that couldn't be read the last time. */
  unread(): readonly UnreadStore[];
}

/** Adds the traces of other servers to those that are stored here. Spans that are in both count once. */
export const withTracesElsewhere = (
  here: TracesService & Partial<StoredTraces>,
  stores: StoreReader<TraceStore>,
  nodeOf: NodeOf,
): StoredTraces => ({
  ...here,
  trace: async (traceId) => {
    const [own, others] = await Promise.all([
      here.trace(traceId),
      stores.readAll((store, read) => APIS[store.type].trace(read, traceId)),
    ]);
    if (others.every((spans) => spans.length === 0)) return own;
    const known = new Set(own.map(({ id, kind }) => `${id} ${kind}`));
    return [...own, ...others.flat().filter(({ id, kind }) => !known.has(`${id} ${kind}`))];
  },
  search: async (query) => {
    const [own, others] = await Promise.all([
      here.search(query),
      stores.readAll(async (store, read) =>
        foundIn(await APIS[store.type].search(read, query), query, nodeOf),
      ),
    ]);
    const { traces, searchedFrom } = joined([...others, own]);
    return { traces: traces.slice(0, query.limit), searchedFrom };
  },
  services: async () => {
    const [own, others] = await Promise.all([
      here.services(),
      stores.readAll((store, read) => APIS[store.type].services(read)),
    ]);
    return [...new Set([...own, ...others.flat()])].toSorted();
  },
  unread: () => [...(here.unread?.() ?? []), ...stores.unread()],
});

import type { ReplicaReader } from '#lib/ingest/stores/replica-reader.ts';

import { joined } from '../trace-search.ts';
import type { StoredTraces } from './stored-elsewhere.ts';
import type { TracesService } from './traces-service.ts';

const union = (lists: readonly (readonly string[])[]): string[] => [...new Set(lists.flat())].toSorted();

/** Adds the traces of the other replicas to those that are stored here. A span that several have counts once. */
export const withTracesOnReplicas = (
  here: TracesService,
  { readAll, unread }: ReplicaReader<TracesService>,
): StoredTraces => ({
  ...here,
  unread,
  trace: async (traceId) =>
    (await readAll('trace', traceId)).reduce((all, spans) => {
      const known = new Set(all.map(({ id, kind }) => `${id} ${kind}`));
      return all.concat(spans.filter(({ id, kind }) => !known.has(`${id} ${kind}`)));
    }),
  search: async (query) => {
    const { traces, searchedFrom } = joined((await readAll('search', query)).toReversed());
    return { traces: traces.slice(0, query.limit), searchedFrom };
  },
  services: async () => union(await readAll('services')),
  operations: async (service) => {
    const all = (await readAll('operations', service)).flat();
    return [...new Map(all.map((each) => [`${each.kind} ${each.name}`, each])).values()].toSorted((a, b) =>
      a.name.localeCompare(b.name),
    );
  },
  attributeKeys: async () => union(await readAll('attributeKeys')),
  attributeValues: async (key) => union(await readAll('attributeValues', key)),
});

import { compress } from 'snappy';

import type { RemoteReadConfig } from '#lib/metrics/config/remote.ts';
import { decodeReadResponse, encodeReadRequest } from '#lib/metrics/remote-read/messages.ts';
import type { ReadQuery } from '#lib/metrics/remote-read/messages.ts';
import { mergeRuns } from '#lib/metrics/tsdb/merge.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Queryable } from '#lib/query/promql/value.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { describeResponse } from '#lib/runtime/network/describe-response.ts';
import { requestBytes, withClient } from '#lib/runtime/network/request-once.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';
import { decompressBlock } from '#lib/runtime/snappy-block.ts';

const MAX_BYTES = 128 * 1024 * 1024;

export interface RemoteSourceOptions {
  readonly connector: Connector;
  readonly scheduler: Scheduler;
  readonly servers: () => readonly RemoteReadConfig[];
  readonly externalLabels: () => Labels;
  /** The time of the oldest sample that is stored here. */
  readonly oldest: () => Ms;
}

const queryKey = ({ matchers, from, to }: ReadQuery): string => JSON.stringify([matchers, from, to]);

/** Reads samples of queries from the servers of `remote_read`. */
export const createRemoteSource = (options: RemoteSourceOptions) => {
  const { connector, scheduler } = options;

  /** What a server is asked for. Null: it has nothing for this selector. */
  const queryFor = (server: RemoteReadConfig, { matchers, from, to }: ReadQuery): ReadQuery | null => {
    const has = (name: string, value: string): boolean =>
      matchers.some((matcher) => matcher.name === name && matcher.op === '=' && matcher.value === value);
    if (!Object.entries(server.requiredMatchers).every(([name, value]) => has(name, value))) return null;
    const end = server.readsRecent ? to : Math.min(to, options.oldest());
    if (end < from || (!server.readsRecent && from >= options.oldest())) return null;
    const external = server.filtersExternalLabels ? Object.entries(options.externalLabels()) : [];
    const added = external
      .filter(([name]) => !matchers.some((matcher) => matcher.name === name))
      .map(([name, value]): Matcher => ({ name, op: '=', value }));
    return { matchers: [...matchers, ...added], from, to: end };
  };
  const readFrom = async (
    { url, access, timeoutMs }: RemoteReadConfig,
    queries: readonly ReadQuery[],
    signal: AbortSignal,
  ): Promise<readonly (readonly SeriesPoints[])[]> => {
    const target = new URL(url);
    const client = connector.client(target.origin, access, {
      keepAliveTimeout: 1,
      maxResponseSize: MAX_BYTES,
    });
    return withClient(client, async () => {
      const { status, body } = await requestBytes(client, {
        url: target,
        method: 'POST',
        headers: {
          'content-type': 'application/x-protobuf',
          'content-encoding': 'snappy',
          'accept-encoding': 'snappy',
          'x-prometheus-remote-read-version': '0.1.0',
          ...(await connector.headers(access)),
        },
        body: await compress(Buffer.from(encodeReadRequest(queries))),
        timeoutMs,
        signal,
      });
      if (status !== 200) throw new Error(describeResponse(status, body));
      return scheduler.run('query', decodeReadResponse(await decompressBlock(body, MAX_BYTES)));
    });
  };
  /** Removes the labels that the server added to the series that it got from us, except those that were selected. */
  const ownLabels = (labels: Labels, { matchers }: ReadQuery): Labels => {
    const external = options.externalLabels();
    return Object.fromEntries(
      Object.entries(labels).filter(
        ([name, value]) => external[name] !== value || matchers.some((matcher) => matcher.name === name),
      ),
    );
  };

  return {
    isUsed: (): boolean => options.servers().length > 0,
    /**
     * Reads what all servers have for the selectors of a query. A server that fails is a warning: the query then has
     * the samples that are stored here.
     */
    read: async (
      wanted: readonly ReadQuery[],
      local: Queryable,
      signal: AbortSignal,
      warn: (text: string) => void,
    ): Promise<Queryable> => {
      const found = new Map<string, SeriesPoints[]>();
      await Promise.all(
        options.servers().map(async (server) => {
          const asked = wanted.flatMap((query) => {
            const sent = queryFor(server, query);
            return sent === null ? [] : [{ query, sent }];
          });
          if (asked.length === 0) return;
          try {
            const results = await readFrom(
              server,
              asked.map(({ sent }) => sent),
              signal,
            );
            for (const [i, { query }] of asked.entries())
              for (const { labels, samples } of results[i] ?? []) {
                const key = queryKey(query);
                const all = found.get(key) ?? [];
                found.set(key, all);
                all.push({
                  labels: server.filtersExternalLabels ? ownLabels(labels, query) : labels,
                  samples,
                });
              }
          } catch (cause) {
            warn(`remote_read ${server.name}: ${messageOf(cause)}`);
          }
        }),
      );
      return merged(local, (query) => found.get(queryKey(query)) ?? []);
    },
  };
};

export type RemoteSource = ReturnType<typeof createRemoteSource>;

/** The series of both sources. Those with the same labels become one. */
const merged = (local: Queryable, remote: (query: ReadQuery) => readonly SeriesPoints[]): Queryable => ({
  *select(matchers, from, to, steps, wantsStarts) {
    const others = Map.groupBy(remote({ matchers, from, to }), ({ labels }) => labelsKey(labels));
    for (const series of local.select(matchers, from, to, others.size > 0 ? null : steps, wantsStarts)) {
      const key = series === null ? '' : labelsKey(series.labels);
      const same = others.get(key);
      if (series === null || same === undefined) {
        yield series;
        continue;
      }
      others.delete(key);
      yield {
        ...series,
        samples: mergeRuns([[...series.samples], ...same.map(({ samples }) => samples)]),
      };
    }
    for (const same of others.values()) {
      const [first] = same;
      if (first !== undefined)
        yield { labels: first.labels, samples: mergeRuns(same.map(({ samples }) => samples)) };
    }
  },
});

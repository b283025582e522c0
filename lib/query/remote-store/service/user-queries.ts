import { z } from 'zod';

import type { MetricStore } from '#lib/metrics/config/metric-store.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import type { QuerySource } from '#lib/model/series/query-source.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Expr } from '#lib/query/promql/ast.ts';
import { JsonBytes } from '#lib/query/promql/json-bytes.ts';
import { printMatcher } from '#lib/query/promql/print.ts';
import { printExpr, restrictExpr } from '#lib/query/promql/promql.ts';
import { samplesInHeap } from '#lib/query/service/query-memory.ts';
import { createQueryRunner, QueryStopped } from '#lib/query/service/query-runner.ts';

import { LabelsSchema, seriesJson } from '../result.ts';
import type { Steps, StoreSeries } from '../result.ts';
import { aboutStore, ask, evaluate, seconds, StoreError } from './client.ts';
import type { Call, StoreAnswer } from './client.ts';
import type { StoreHealth, StoreOptions } from './health.ts';

/** What decides where a query goes. */
export interface Routing {
  /** Null: the store, if there is one. */
  readonly source: QuerySource | null;
  /** The sender may read only one cluster of this site. */
  readonly isConfined: boolean;
}

type Selectors = readonly (readonly Matcher[])[];
type Filter = readonly [selectors: Selectors, from: Ms, to: Ms];

const HEAP_SHARE = 0.2;
/** VictoriaMetrics's default. */
const LATENCY_OFFSET_MS: Ms = 30_000;
const REPEATS = 'its newest points repeat older ones; upgrade it, or start it with -search.latencyOffset=0s';

/** A label name in a path (Prometheus documentation, "UTF-8 support"). VictoriaMetrics takes dots and dashes as they are. */
const escapeName = (name: string, { type }: MetricStore): string =>
  (type === 'victoriametrics' ? /^\w[\w.-]*$/ : /^[a-zA-Z_]\w*$/).test(name)
    ? name
    : `U__${name.replace(/[^a-zA-Z\d]/gu, (each) => (each === '_' ? '__' : `_${each.codePointAt(0)?.toString(16)}_`))}`;

/** The `data` of a query's response. VictoriaMetrics returns scalars as vectors, and leaves NaN out. */
export function* resultJson(
  series: readonly StoreSeries[],
  type: 'scalar' | 'vector' | 'matrix',
  at: Ms,
): Task<Uint8Array[]> {
  const out = new JsonBytes(() => undefined);
  out.add(`{"resultType":"${type}","result":[`);
  if (type === 'scalar') out.add(`${seconds(at)},${JSON.stringify(series[0]?.values[0]?.[1] ?? 'NaN')}`);
  else
    for (const [i, each] of series.entries()) {
      out.add(`${i === 0 ? '' : ','}${seriesJson(each, type)}`);
      if (out.pause()) yield;
    }
  out.add(']}');
  return out.take();
}

/** Sends the queries of pages and of the API to the store. All of them throw `StoreError` if it fails. */
export const createUserQueries = (
  options: StoreOptions,
  health: StoreHealth,
  externalLabels: () => Labels,
) => {
  const { clock, connector } = options;
  // Not the queue of local queries, which a slow store would fill.
  const runner = createQueryRunner(clock, options.scheduler, samplesInHeap(HEAP_SHARE));

  /** @param site what all series that are read must match */
  const open = (store: MetricStore, site: readonly Matcher[], client: AbortSignal) => {
    const run = async <T>(timeoutMs: Ms, work: (call: Call) => Task<T>): Promise<T> => {
      const ended = new AbortController();
      const signal = AbortSignal.any([client, ended.signal]);
      try {
        return await runner.run({ timeoutMs, signal }, ({ onHeld }) =>
          work({ store, connector, signal, onHeld }),
        );
      } catch (cause) {
        throw cause instanceof QueryStopped ? new StoreError(store.name, cause.message) : cause;
      } finally {
        ended.abort();
      }
    };
    const list = async <T>(path: string, item: z.ZodType<T>, [selectors, from, to]: Filter): Promise<T[]> => {
      const form = new URLSearchParams(
        selectors.map((matchers) => ['match[]', `{${[...matchers, ...site].map(printMatcher).join(',')}}`]),
      );
      // Without a start, VictoriaMetrics looks at recent series only.
      if (from > 0 || store.type === 'victoriametrics') form.set('start', seconds(Math.max(1000, from)));
      if (to < Number.MAX_SAFE_INTEGER) form.set('end', seconds(to));
      return (await run(Infinity, (call) => ask(call, path, form, z.array(item).nullable()))).data ?? [];
    };
    const warningsFor = ({ from, to }: Steps): string[] => {
      const { lack, copies, repeatsValues } = health.known();
      const isRepeated = repeatsValues === true && from < to && to > clock.wall() - LATENCY_OFFSET_MS;
      return [lack, copies, isRepeated ? REPEATS : undefined].flatMap((text) =>
        text === undefined ? [] : aboutStore(store.name, text),
      );
    };
    return {
      series: (...filter: Filter): Promise<Labels[]> => list('series', LabelsSchema, filter),
      labelNames: (...filter: Filter): Promise<string[]> => list('labels', z.string(), filter),
      labelValues: (name: string, ...filter: Filter): Promise<string[]> =>
        list(`label/${escapeName(name, store)}/values`, z.string(), filter),
      /** @param make builds the response */
      query: <T>(
        expr: Expr,
        steps: Steps,
        request: { readonly text: string; readonly lookbackMs: Ms | null; readonly timeoutMs: Ms },
        make: (answer: StoreAnswer<StoreSeries[]>) => Task<T>,
      ): Promise<T> =>
        run(request.timeoutMs, function* (call) {
          const text = site.length === 0 ? request.text : printExpr(site.reduce(restrictExpr, expr));
          const answer = yield* evaluate(call, text, steps, request.lookbackMs);
          return yield* make({ ...answer, warnings: [...warningsFor(steps), ...answer.warnings] });
        }),
    };
  };

  /**
   * The store for a request; null: the request is for the local samples.
   * @throws Error with code `bad-source` if it demands a store that it can't have
   */
  return ({ source, isConfined }: Routing, signal: AbortSignal): ReturnType<typeof open> | null => {
    const store = options.store();
    const site = isConfined ? externalLabels() : {};
    // There, an external label `cluster` is also on all series that belong to no cluster.
    if (source !== 'local' && store !== null && site.cluster === undefined) {
      const shared = Object.entries(site).filter(([name]) => name !== store.replicaLabel);
      return open(
        store,
        shared.map(([name, value]) => ({ name, op: '=', value })),
        signal,
      );
    }
    if (source !== 'remote') return null;
    const text =
      store === null
        ? 'read_from.metrics names no store'
        : 'a token for one cluster can’t read the store while cluster is an external label';
    throw Object.assign(new Error(text), { code: 'bad-source' });
  };
};

export type StoreFor = ReturnType<typeof createUserQueries>;

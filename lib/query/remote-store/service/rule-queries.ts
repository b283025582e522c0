import type { MetricStore } from '#lib/metrics/config/metric-store.ts';
import { refusal } from '#lib/model/refusal.ts';
import { waitFor } from '#lib/model/task.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { typeOf } from '#lib/query/promql/check.ts';
import { selectorsIn } from '#lib/query/promql/promql.ts';
import type { MatrixSeries, QueryResult } from '#lib/query/promql/value.ts';
import { createParsing } from '#lib/query/service/parsing.ts';
import { reportTrouble } from '#lib/runtime/troubles.ts';

import { numbersOf } from '../result.ts';
import type { Steps } from '../result.ts';
import { aboutStore, evaluate, StoreError } from './client.ts';
import type { Call } from './client.ts';
import type { StoreHealth, StoreOptions } from './health.ts';

const HISTOGRAMS = 'rules can’t use its native histograms; make numbers of them, as with histogram_quantile';

/** The queries of rule groups with `query_source: remote`. */
export const createRuleQueries = (options: StoreOptions, health: StoreHealth) => {
  const { connector, clock } = options;
  const parse = createParsing();
  const configured = (): MetricStore => {
    const store = options.store();
    if (store !== null) return store;
    throw refusal('bad-request', 'the group has query_source: remote, but read_from.metrics names no store');
  };
  function* numbers(
    call: Call,
    text: string,
    steps: Steps,
  ): Task<{ series: MatrixSeries[]; warnings: string[] }> {
    if (['string', 'range vector'].includes(typeOf(parse(text))))
      throw refusal('bad-request', 'rule result is not a vector or scalar');
    const { data, warnings, infos } = yield* evaluate(call, text, steps);
    const series: MatrixSeries[] = [];
    for (const each of data) {
      if (each.histograms.length > 0) throw new StoreError(call.store.name, HISTOGRAMS, 'execution');
      series.push(numbersOf(each, steps.from === steps.to ? undefined : steps));
      yield;
    }
    return { series, warnings: [...warnings, ...infos] };
  }

  return {
    /** The newest time that rules read. */
    newest: (): Ms => clock.wall() - configured().delayMs,
    /**
     * Evaluates a rule's expression, `write_delay` before `at`.
     * @param intervalMs when the rule is evaluated again
     * @throws StoreError also if the store lacks samples, because an empty result would resolve alerts
     */
    *instant(text: string, at: Ms, intervalMs: Ms): Task<Pick<QueryResult, 'value'>> {
      const store = configured();
      const { failure, lack, isWarmingUp } = yield* waitFor(health.fresh(store));
      const [loss] = selectorsIn(parse(text)).flatMap(
        (matchers) =>
          health.lossOf(matchers.find(({ name, op }) => name === '__name__' && op === '=')?.value) ?? [],
      );
      const reason =
        failure ?? lack ?? loss ?? (isWarmingUp ? 'waiting for enough samples after a start or a gap' : null);
      if (reason !== null) throw new StoreError(store.name, reason);
      const { signal } = health;
      const to = at - store.delayMs;
      try {
        const { series } = yield* numbers({ store, connector, signal }, text, { from: to, to, stepMs: 0 });
        const samples = series.map(({ labels, points }) => ({
          labels,
          at,
          value: points.values[0] ?? Number.NaN,
        }));
        return { value: { type: 'vector', samples } };
      } catch (cause) {
        // The small queries of the check may succeed where this one doesn't.
        if (cause instanceof StoreError && cause.kind === 'unavailable' && !signal.aborted) {
          const lastsMs = 2 * (intervalMs + store.timeoutMs);
          reportTrouble({ kind: 'metrics-store', subject: store.name, reason: cause.reason, lastsMs });
        }
        throw cause;
      }
    },
    /** Evaluates an expression for a back-test. @throws StoreError */
    *range(text: string, steps: Steps, bounds: Pick<Call, 'signal' | 'onHeld'>): ReturnType<typeof numbers> {
      const store = configured();
      const { series, warnings } = yield* numbers({ ...bounds, store, connector }, text, steps);
      const { lack, copies } = health.known();
      const own = [lack, copies].flatMap((each) => (each === undefined ? [] : aboutStore(store.name, each)));
      return { series, warnings: [...own, ...warnings] };
    },
  };
};

export type RemoteRuleQueries = ReturnType<typeof createRuleQueries>;

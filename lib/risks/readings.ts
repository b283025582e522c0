import type { Samples } from '#lib/infrastructure/sources.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Expr } from '#lib/query/promql/ast.ts';
import { instantQuery, parsePromql } from '#lib/query/promql/promql.ts';
import type { VectorSample } from '#lib/query/promql/value.ts';

import type { History } from './history.ts';
import { SOURCES } from './sources.ts';
import type { LimitLabels, LimitSource } from './sources.ts';

/** What the samples say about a limit now. */
export interface LimitReading {
  readonly key: string;
  readonly source: LimitSource;
  readonly labels: LimitLabels;
  /** Those of the series that it was read from. */
  readonly series: Labels;
  readonly free: number;
  /** Null: the source only says what is left. */
  readonly allowed: number | null;
  readonly isReadOnly: boolean;
  /** The file systems that it stands for, if they share a storage. */
  readonly mounts?: readonly LimitReading[];
}

const QUERIES = SOURCES.map((source) => ({
  source,
  value: parsePromql(`${source.metric}${source.filter ?? ''}`),
  allowed: source.allowed === undefined ? null : parsePromql(source.allowed),
  readOnly: source.readOnly === undefined ? null : parsePromql(source.readOnly),
}));

/** The result of an instant query, if it is a vector. */
export function* vectorAt(samples: Samples, expr: Expr, at: Ms): Task<readonly VectorSample[]> {
  const { value } = yield* instantQuery(expr, samples, at, {});
  return value.type === 'vector' ? value.samples : [];
}

const freeOf = ({ has }: LimitSource, value: number, allowed: number | null, at: Ms): number =>
  has === 'free' ? value : has === 'used' ? (allowed ?? 0) - value : value - at / 1000;

/** The label sets of stored series stay the same objects, and are read again every few seconds. */
const identities = new WeakMap<Labels, Pick<LimitReading, 'key' | 'labels'> | null>();
const identityOf = (source: LimitSource, series: Labels): Pick<LimitReading, 'key' | 'labels'> | null => {
  let identity = identities.get(series);
  if (identity === undefined) {
    const labels = source.labelsOf(series);
    identity = labels && { labels, key: labelsKey(labels) };
    identities.set(series, identity);
  }
  return identity;
};

/** Reads all limits. Of several series about the same one, the one with the least left counts. */
export function* readLimits(samples: Samples, at: Ms): Task<LimitReading[]> {
  const found = new Map<string, LimitReading>();
  for (const { source, ...queries } of QUERIES) {
    const values = yield* vectorAt(samples, queries.value, at);
    const sizes = new Map<string | undefined, number>();
    if (values.length > 0 && queries.allowed !== null)
      for (const { labels, value } of yield* vectorAt(samples, queries.allowed, at))
        sizes.set(identityOf(source, labels)?.key, value);
    const readOnly = new Set<string | undefined>();
    if (values.length > 0 && queries.readOnly !== null)
      for (const { labels, value } of yield* vectorAt(samples, queries.readOnly, at))
        // Not `identityOf`: space and inodes share this series.
        if (value === 1) readOnly.add(labelsKey(source.labelsOf(labels) ?? {}));
    for (const { labels: series, value } of values) {
      const identity = identityOf(source, series);
      if (identity === null) continue;
      const allowed = sizes.get(identity.key) ?? null;
      const mustHaveSize = source.allowed !== undefined && source.of !== 'member';
      // Exporters report 0 for "no limit", and for a file system without inodes.
      if (allowed === null ? mustHaveSize : !(allowed > 0)) continue;
      const free = freeOf(source, value, allowed, at);
      if (free < (found.get(identity.key)?.free ?? Infinity))
        found.set(identity.key, {
          ...identity,
          source,
          series,
          free,
          allowed,
          isReadOnly: readOnly.has(identity.key),
        });
    }
  }
  return [...found.values()];
}

/** Adds the stored samples of some limits in `[from, to]` to their histories. */
export function* loadHistories(
  samples: Samples,
  limits: readonly { readonly reading: LimitReading; readonly history: Pick<History, 'add'> }[],
  from: Ms,
  to: Ms,
): Task<void> {
  for (const [source, own] of Map.groupBy(limits, ({ reading }) => reading.source)) {
    const byKey = new Map<string | undefined, (typeof own)[number]>(
      own.map((each) => [identityOf(source, each.reading.series)?.key, each]),
    );
    const isWanted = (labels: Labels): boolean => byKey.has(identityOf(source, labels)?.key);
    for (const series of samples.named(source.metric, isWanted, from, to)) {
      const limit = series === null ? undefined : byKey.get(identityOf(source, series.labels)?.key);
      if (series !== null && limit !== undefined)
        for (const sample of series.samples)
          if (typeof sample.value === 'number' && Number.isFinite(sample.value))
            limit.history.add(sample.at, -freeOf(source, sample.value, limit.reading.allowed, sample.at));
      yield;
    }
  }
}

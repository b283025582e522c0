import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';

/** A target of a configuration, as far as two configurations are compared. */
export interface ConfiguredTarget {
  /** The scrape job, heartbeat job or cluster. */
  readonly job: string;
  readonly address: string;
  readonly labels: Labels;
}

/** A target that only one of two configurations has, or that has other labels. */
export interface TargetChange {
  readonly job: string;
  readonly address: string;
  /** Null: it would be new. */
  readonly before: Labels | null;
  /** Null: it would be removed. */
  readonly after: Labels | null;
}

const keyOf = ({ job, address }: ConfiguredTarget): string => `${job}\u0000${address}`;

/** New and changed targets, then removed ones. */
export const targetChanges = (
  before: readonly ConfiguredTarget[],
  after: readonly ConfiguredTarget[],
): TargetChange[] => {
  const known = new Map(before.map((target) => [keyOf(target), target]));
  const next = new Set(after.map(keyOf));
  return [
    ...after.flatMap((target) => {
      const old = known.get(keyOf(target))?.labels ?? null;
      if (old !== null && labelsKey(old) === labelsKey(target.labels)) return [];
      return [{ job: target.job, address: target.address, before: old, after: target.labels }];
    }),
    ...before.flatMap((target) =>
      next.has(keyOf(target))
        ? []
        : [{ job: target.job, address: target.address, before: target.labels, after: null }],
    ),
  ];
};

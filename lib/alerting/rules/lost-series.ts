import type { Projection } from '#lib/events/projection.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import type { VectorSample } from '#lib/query/promql/value.ts';

import type { Alert } from './rule.ts';

/** The nodes and clusters that are monitored now, by id. */
export type Monitored = {
  readonly [Kind in keyof Pick<Projection, 'nodes' | 'clusters'>]: Pick<ReadonlySet<string>, 'has'>;
};

/** The labels that name them, and series that each has as long as Quorate writes any about it. */
const SUBJECTS = [
  {
    label: 'node',
    kind: 'nodes',
    expr: 'quorate_node_state{state="down"} or on (node) quorate_node_withheld',
  },
  { label: 'cluster', kind: 'clusters', expr: 'quorate_cluster_info' },
] as const;

/** Whether an alert names a node or cluster that isn't monitored. */
export const isRemoved = ({ labels }: Alert, monitored: Monitored): boolean =>
  SUBJECTS.some(({ label, kind }) => label in labels && !monitored[kind].has(labels[label] ?? ''));

/**
 * Tells whether an alert's node or cluster is still monitored but has no series, so that nothing shows its recovery. It
 * serves one evaluation.
 */
export const createLostCheck = (
  at: Ms,
  query: (expr: string, at: Ms) => Task<readonly VectorSample[]>,
  monitored: Monitored,
): ((alert: Alert) => Task<boolean>) => {
  const written = new Map<string, ReadonlySet<string | undefined>>();
  return function* isLost({ labels, state }) {
    for (const { label, kind, expr } of state === 'firing' ? SUBJECTS : []) {
      const id = labels[label];
      if (id === undefined || !monitored[kind].has(id)) continue;
      const ids = written.get(label) ?? new Set((yield* query(expr, at)).map((each) => each.labels[label]));
      written.set(label, ids);
      if (!ids.has(id)) return true;
    }
    return false;
  };
};

import type { NodeId } from '#lib/model/clusters/node.ts';

export const CAUSE_KINDS = [
  'process-gone',
  'host-gone',
  'cut-off',
  'restart',
  'crash-loop',
  'frozen',
  'slow',
  'errors',
  'overload',
  'disk-full',
  'clock-skew',
  'certificate',
  'dns',
  'rejected',
  'zone-outage',
  'partition',
  'one-way',
  'monitor-network',
  'monitor-stall',
  'leader-churn',
  'split-brain',
] as const;
export type CauseKind = (typeof CAUSE_KINDS)[number];

/**
 * Causes that account for evidence, but that others report: a monitor its own faults, and the verdict the rest. The evidence
 * for those is the verdict's finding.
 */
const UNTOLD = ['monitor-network', 'monitor-stall', 'disk-full', 'leader-churn', 'split-brain'] as const;
export type UntoldKind = (typeof UNTOLD)[number];
export const isUntold = (kind: CauseKind): kind is UntoldKind => UNTOLD.some((each) => each === kind);

/** A possible fault and its location. */
export interface Cause {
  readonly kind: CauseKind;
  /** The faulty nodes, cluster or monitor. For a partition, one side; for a one-way link, the senders. */
  readonly subjects: readonly string[];
  /** The other side of a partition; the receivers of a one-way link. */
  readonly others: readonly string[];
  /** The host, if it has a name. For an outage, `rack r7` or `zone b`. */
  readonly place: string | null;
}

export const causeOf = (
  kind: CauseKind,
  subjects: readonly string[],
  others: readonly string[] = [],
  place: string | null = null,
): Cause => ({ kind, subjects: [...subjects].sort(), others: [...others].sort(), place });

/** Identifies a cause across evaluations. */
export const keyOf = ({ kind, subjects, others }: Cause): string =>
  `${kind} ${subjects.join()}${others.length === 0 ? '' : ` ${others.join()}`}`;

/** The smaller side comes first, so that either order is the same partition. */
export const partitionOf = (a: readonly string[], b: readonly string[]): Cause => {
  const isFirst = a.length === b.length ? [...a].sort().join() < [...b].sort().join() : a.length < b.length;
  return isFirst ? causeOf('partition', a, b) : causeOf('partition', b, a);
};

export interface ScopeNode {
  readonly id: NodeId;
  /** Processes with the same host share a machine. */
  readonly host: string | null;
  /** Prefixed with the zone, since rack names repeat across zones. */
  readonly rack: string | null;
  readonly zone: string | null;
}

/** The unit of diagnosis: one cluster and the monitors that watch it. */
export interface Scope {
  readonly cluster: string;
  readonly nodes: readonly ScopeNode[];
  readonly monitors: readonly { readonly id: string }[];
  /** Nodes without a recent restart that would explain why a peer can't hear them. */
  readonly settled: readonly NodeId[];
}

/** The side of a partition without a monitor, if all monitors are on the other side; otherwise null. */
export const unheardIn = ({ subjects, others }: Cause, { monitors }: Scope): readonly string[] | null => {
  if (monitors.length === 0) return null;
  if (monitors.every(({ id }) => others.includes(id))) return subjects;
  return monitors.every(({ id }) => subjects.includes(id)) ? others : null;
};

import { LOG_SYMPTOMS } from '#lib/model/clusters/symptom.ts';

/** Kinds of evidence and their values. The first value is the normal one. */
export const VALUES = {
  /** Whether an observer can connect to a node. */
  tcp: ['ok', 'timeout', 'refused', 'reset', 'unreachable'],
  tls: ['ok', 'failed', 'expired'],
  dns: ['ok', 'failed'],
  http: ['ok', 'slow', 'timeout', '5xx', '4xx'],
  /** Suspicion (φ): below 1, below 3, below the limit for DOWN, or above it. */
  phi: ['low', 'mid', 'high', 'extreme'],
  /** Whether anything else on the node's host responds. */
  host: ['up', 'down'],
  /** Whether one member reports that it receives from another. Directed. */
  peer: ['up', 'down'],
  /** Whether there is a fresh report from the node itself. */
  self: ['up', 'down'],
  /** Restarts of the process in the last ten minutes. */
  start: ['same', 'once', 'many'],
  boot: ['same', 'changed'],
  /** Whether the process kept working while it was silent. */
  work: ['advanced', 'frozen'],
  /** Whether the monitor reaches anything besides the nodes that it monitors. */
  canary: ['ok', 'failed'],
  /** Whether the monitor's own timers are late. */
  delay: ['ok', 'high'],
  /** Leadership. Anomalies count once they last for two election timeouts. */
  leaders: ['one', 'none', 'two-terms', 'same-term'],
  elections: ['normal', 'high'],
  commit: ['advancing', 'stalled'],
  lag: ['ok', 'high'],
  clock: ['ok', 'skewed'],
  disk: ['ok', 'low', 'full'],
  cpu: ['ok', 'saturated'],
  oom: ['no', 'yes'],
  /** Compared with the other nodes of the cluster, or with the node's own past. */
  latency: ['ok', 'outlier'],
  /** How a node responds to the requests of others, as traces show it. */
  requests: ['answered', 'failed', 'timeout', 'refused'],
  /** What a node wrote to its log. */
  log: ['quiet', ...LOG_SYMPTOMS],
} as const;

export type EvidenceKind = keyof typeof VALUES;
type ValueOf<K extends EvidenceKind> = (typeof VALUES)[K][number];

/** One piece of evidence: a summary of recent probes, never a single sample. Missing evidence is neutral. */
export interface Atom {
  readonly kind: EvidenceKind;
  readonly value: string;
  /** The node, monitor or cluster that was observed. */
  readonly subject: string;
  /** The monitor or member that observed it. */
  readonly observer: string;
  /** 1, or less if it was observed only once. */
  readonly reliability: number;
  /** The log line, or the error of a request. */
  readonly quote?: string;
}

export const atom = <K extends EvidenceKind>(
  kind: K,
  value: ValueOf<K>,
  subject: string,
  observer: string,
  reliability = 1,
): Atom => ({ kind, value, subject, observer, reliability });

export const isNormal = ({ kind, value }: Atom): boolean => VALUES[kind][0] === value;

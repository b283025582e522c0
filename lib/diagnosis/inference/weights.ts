import type { CauseKind } from './cause.ts';
import type { EvidenceKind } from './evidence.ts';

/** P(value | cause). Unlisted values share the remainder in the same proportions as in a healthy cluster. */
export type Distribution = Readonly<Record<string, number>>;
/** By kind of evidence. The cause doesn't affect kinds that aren't listed. */
export type Effects = Readonly<Partial<Record<EvidenceKind, Distribution>>>;

/** Probability of each value when nothing is wrong. */
const HEALTHY: Readonly<Record<EvidenceKind, Distribution>> = {
  tcp: { ok: 0.995, timeout: 0.003, refused: 0.0006, reset: 0.0008, unreachable: 0.0006 },
  tls: { ok: 0.9994, failed: 0.0005, expired: 0.0001 },
  dns: { ok: 0.9995, failed: 0.0005 },
  http: { ok: 0.9865, slow: 0.009, timeout: 0.003, '5xx': 0.001, '4xx': 0.0005 },
  phi: { low: 0.96, mid: 0.035, high: 0.0048, extreme: 0.0002 },
  host: { up: 0.998, down: 0.002 },
  peer: { up: 0.998, down: 0.002 },
  self: { up: 0.9, down: 0.1 },
  start: { same: 0.99989, once: 0.0001, many: 0.00001 },
  boot: { same: 0.9995, changed: 0.0005 },
  work: { advanced: 0.98, frozen: 0.02 },
  canary: { ok: 0.998, failed: 0.002 },
  delay: { ok: 0.998, high: 0.002 },
  leaders: { one: 0.99589, none: 0.004, 'two-terms': 1e-4, 'same-term': 1e-5 },
  elections: { normal: 0.997, high: 0.003 },
  commit: { advancing: 0.997, stalled: 0.003 },
  lag: { ok: 0.985, high: 0.015 },
  clock: { ok: 0.9998, skewed: 0.0002 },
  disk: { ok: 0.9858, low: 0.014, full: 0.0002 },
  cpu: { ok: 0.95, saturated: 0.05 },
  oom: { no: 0.999, yes: 0.001 },
  latency: { ok: 0.997, outlier: 0.003 },
  // Applications and their logs may be wrong, or about something else. So what they say supports or contradicts a cause
  // that probes show, but never makes one: at most 6 dB each.
  requests: { answered: 0.7, failed: 0.1, timeout: 0.1, refused: 0.1 },
  log: { quiet: 0.6, 'no-space': 0.1, 'out-of-memory': 0.1, crash: 0.1, election: 0.1 },
};

const UNANSWERED: Distribution = { answered: 0.25, failed: 0.1, timeout: 0.35, refused: 0.05 };
const CRASHED: Distribution = { 'out-of-memory': 0.3, crash: 0.3 };
const SILENT: Distribution = { low: 0.01, mid: 0.03, high: 0.16, extreme: 0.8 };

/** Effects of a faulty node on its cluster. */
export const NODE_CONSEQUENCES: Effects = {
  elections: { high: 0.15 },
  leaders: { none: 0.1 },
  commit: { stalled: 0.1 },
  log: { election: 0.2 },
};
/** Effects of a network fault on the cluster. */
export const NETWORK_CONSEQUENCES: Effects = {
  elections: { high: 0.4 },
  // An isolated leader claims leadership until it notices.
  leaders: { none: 0.2, 'two-terms': 0.1 },
  commit: { stalled: 0.2 },
  log: { election: 0.25 },
};

/** Causes in a single node, with the evidence expected of that node. */
export const NODE_EFFECTS = {
  'process-gone': {
    tcp: { ok: 0.02, timeout: 0.06, refused: 0.85, reset: 0.05, unreachable: 0.02 },
    // Half of the time, there is no response to observe.
    http: { ok: 0.02, slow: 0.1, '5xx': 0.3, '4xx': 0.0005, timeout: 0.08 },
    phi: SILENT,
    peer: { down: 0.94 },
    self: { down: 0.99 },
    host: { down: 0.02 },
    start: { same: 0.97, once: 0.03, many: 0.00001 },
    lag: { high: 0.7 },
    oom: { yes: 0.25 },
    requests: { answered: 0.25, failed: 0.1, timeout: 0.2, refused: 0.35 },
    log: CRASHED,
  },
  'host-gone': {
    tcp: { timeout: 0.82, unreachable: 0.17 },
    http: { ok: 0.005, timeout: 0.98 },
    phi: SILENT,
    peer: { down: 0.95 },
    host: { down: 0.98 },
    self: { down: 0.99 },
    boot: { changed: 0.85 },
    start: { same: 0.11, once: 0.88 },
    work: { frozen: 0.99 },
    lag: { high: 0.7 },
    requests: UNANSWERED,
  },
  'cut-off': {
    tcp: { timeout: 0.85, unreachable: 0.12 },
    http: { ok: 0.005, timeout: 0.98 },
    phi: SILENT,
    peer: { down: 0.95 },
    host: { down: 0.95 },
    self: { down: 0.98 },
    boot: { changed: 0.01 },
    start: { once: 0.01 },
    work: { frozen: 0.05 },
    lag: { high: 0.8 },
    requests: UNANSWERED,
  },
  restart: {
    tcp: { ok: 0.8, refused: 0.15 },
    http: { ok: 0.72, '5xx': 0.16 },
    phi: { low: 0.66, mid: 0.12, high: 0.15, extreme: 0.07 },
    peer: { down: 0.15 },
    start: { same: 0.01, once: 0.99, many: 0.0001 },
    lag: { high: 0.2 },
    oom: { yes: 0.1 },
    log: CRASHED,
  },
  'crash-loop': {
    tcp: { ok: 0.5, refused: 0.45 },
    http: { ok: 0.5, '5xx': 0.3 },
    phi: { low: 0.4, mid: 0.1, high: 0.2, extreme: 0.3 },
    peer: { down: 0.45 },
    start: { same: 0.01, once: 0.09, many: 0.9 },
    lag: { high: 0.7 },
    oom: { yes: 0.4 },
    requests: { refused: 0.3 },
    log: CRASHED,
  },
  frozen: {
    tcp: { ok: 0.93, timeout: 0.05 },
    http: { ok: 0.01, timeout: 0.94 },
    phi: SILENT,
    peer: { down: 0.95 },
    self: { down: 0.98 },
    host: { down: 0.02 },
    start: { same: 0.99, once: 0.01, many: 0.00001 },
    work: { frozen: 0.97 },
    lag: { high: 0.8 },
    requests: UNANSWERED,
  },
  slow: {
    http: { slow: 0.44, timeout: 0.13, '5xx': 0.04 },
    phi: { mid: 0.27, high: 0.09 },
    peer: { down: 0.04 },
    latency: { outlier: 0.92 },
    lag: { high: 0.28 },
    cpu: { saturated: 0.12 },
    requests: { timeout: 0.2 },
  },
  errors: {
    http: { '5xx': 0.55 },
    latency: { outlier: 0.15 },
    requests: { failed: 0.35 },
  },
  overload: {
    tcp: { timeout: 0.06 },
    http: { slow: 0.45, timeout: 0.15, '5xx': 0.13 },
    phi: { mid: 0.28, high: 0.14 },
    cpu: { saturated: 0.95 },
    latency: { outlier: 0.85 },
    lag: { high: 0.35 },
    requests: { timeout: 0.2 },
  },
  'disk-full': {
    disk: { full: 0.9, low: 0.09 },
    // A member that can't write its log doesn't send anything to the others.
    peer: { down: 0.6 },
    http: { '5xx': 0.28 },
    lag: { high: 0.75 },
    latency: { outlier: 0.3 },
    requests: { failed: 0.35 },
    log: { 'no-space': 0.35 },
  },
  'clock-skew': { clock: { skewed: 0.98 } },
  // A wrong answer is no silence, so these two causes and `errors` leave the suspicion low.
  certificate: { tls: { ok: 0.02, expired: 0.5, failed: 0.48 }, peer: { down: 0.3 } },
  rejected: { http: { '4xx': 0.9 } },
  dns: { dns: { failed: 0.98 }, phi: SILENT, self: { down: 0.9 }, host: { down: 0.5 } },
} satisfies Readonly<Partial<Record<CauseKind, Effects>>>;
export type NodeCauseKind = keyof typeof NODE_EFFECTS;

/** What a node reports about peers that it is cut off from. */
export const CUT_OFF_PEERS: Distribution = { down: 0.96 };
/** The same by cause. Causes that aren't listed don't keep a node from hearing its peers. */
export const PEERS_OF: Readonly<Partial<Record<CauseKind, Distribution>>> = {
  'cut-off': CUT_OFF_PEERS,
  'disk-full': NODE_EFFECTS['disk-full'].peer,
};

/** Effects of an unreachable zone, without evidence that only shows after recovery (`start`, `boot`, `work`). */
export const ZONE_EFFECTS: Effects = {
  tcp: NODE_EFFECTS['cut-off'].tcp,
  http: NODE_EFFECTS['cut-off'].http,
  phi: SILENT,
  peer: NODE_EFFECTS['cut-off'].peer,
  host: NODE_EFFECTS['cut-off'].host,
  self: NODE_EFFECTS['cut-off'].self,
  lag: NODE_EFFECTS['cut-off'].lag,
  requests: UNANSWERED,
};
/** What each side of a partition observes of the other. */
export const CUT_EFFECTS: Effects = {
  peer: { down: 0.96 },
  tcp: { timeout: 0.86, unreachable: 0.1 },
  http: { ok: 0.005, timeout: 0.98 },
  phi: SILENT,
  host: { down: 0.95 },
  self: { down: 0.95 },
  requests: UNANSWERED,
};
/** What both ends of a one-way link observe: connections fail, since they need both directions. */
export const ONE_WAY_EFFECTS: Effects = {
  tcp: { timeout: 0.9 },
  http: { timeout: 0.95 },
  phi: SILENT,
  host: { down: 0.9 },
};
/** Whether the receiver reports that it hears the sender. */
export const ONE_WAY_RECEIVER: Distribution = { down: 0.96 };

/** What a monitor observes when it is itself at fault. */
export const MONITOR_EFFECTS = {
  'monitor-network': {
    tcp: { timeout: 0.85, unreachable: 0.1 },
    http: { timeout: 0.92 },
    phi: SILENT,
    host: { down: 0.95 },
    self: { down: 0.95 },
    // A monitor that reaches anything else has a working network.
    canary: { failed: 0.995 },
  },
  'monitor-stall': {
    tcp: { timeout: 0.6 },
    http: { timeout: 0.47, slow: 0.25 },
    phi: { mid: 0.15, high: 0.3, extreme: 0.45 },
    host: { down: 0.55 },
    self: { down: 0.5 },
    delay: { high: 0.88 },
  },
} satisfies Readonly<Record<string, Effects>>;

/** Causes that don't lie in a single node. */
export const CLUSTER_EFFECTS = {
  'leader-churn': {
    elections: { high: 0.97 },
    leaders: { none: 0.25 },
    commit: { stalled: 0.3 },
    log: { election: 0.3 },
  },
  'split-brain': { leaders: { 'same-term': 0.5, 'two-terms': 0.46 } },
} satisfies Readonly<Record<string, Effects>>;

/** Causes with intermittent symptoms: a missing symptom doesn't count against them. */
export const SPORADIC: readonly CauseKind[] = [
  'restart',
  'crash-loop',
  'errors',
  'disk-full',
  // Peers often use another certificate, or connections that are already open.
  'certificate',
  'monitor-stall',
  'leader-churn',
];

/** Prior likelihood of each cause, in dB. */
export const PRIOR_DB: Readonly<Record<CauseKind, number>> = {
  'process-gone': -27,
  'host-gone': -30,
  'cut-off': -33,
  restart: -16,
  'crash-loop': -18,
  frozen: -28,
  slow: -20,
  errors: -21,
  overload: -21,
  'disk-full': -24,
  'clock-skew': -24,
  certificate: -26,
  dns: -28,
  rejected: -24,
  'zone-outage': -38,
  partition: -32,
  'one-way': -20,
  'monitor-network': -26,
  'monitor-stall': -20,
  'leader-churn': -16,
  'split-brain': -28,
};
/** Added to the prior of a partition if one side can't be heard: an outage of that side is more common. */
export const UNHEARD_SIDE_DB = -11;
/** Added to the prior of a one-way fault on several links: a single link fails more often. */
export const ONE_WAY_MANY_DB = -8;

/** Maximum weight of a piece of evidence, so that nothing is ever impossible. */
const MAX_DB = 35;

const probability = (kind: EvidenceKind, given: Distribution, value: string): number => {
  const listed = given[value];
  if (listed !== undefined) return listed;
  const healthy = HEALTHY[kind];
  const rest = Object.keys(healthy).filter((each) => given[each] === undefined);
  const sum = (of: Distribution, values: readonly string[]): number =>
    values.reduce((total, each) => total + (of[each] ?? 0), 0);
  const left = Math.max(0, 1 - sum(given, Object.keys(given)));
  return (left * (healthy[value] ?? 0)) / sum(healthy, rest);
};

/**
 * Log-likelihood ratio of a value under the cause versus a healthy node, in dB; negative if it contradicts the
 * cause.
 */
export const ratioDb = (kind: EvidenceKind, given: Distribution, value: string): number => {
  const ratio = 10 * Math.log10(probability(kind, given, value) / (HEALTHY[kind][value] ?? 1));
  return Math.max(-MAX_DB, Math.min(MAX_DB, ratio));
};

/** How well this evidence separates two causes, in dB: the smaller of the two Kullback–Leibler divergences. */
export const separationDb = (kind: EvidenceKind, a: Distribution | null, b: Distribution | null): number => {
  const [p, q] = [a ?? HEALTHY[kind], b ?? HEALTHY[kind]];
  const divergence = (from: Distribution, to: Distribution): number =>
    Object.keys(HEALTHY[kind]).reduce((sum, value) => {
      const [x, y] = [probability(kind, from, value), probability(kind, to, value)];
      return sum + (x === 0 ? 0 : x * 10 * Math.log10(x / Math.max(y, 1e-6)));
    }, 0);
  return Math.min(divergence(p, q), divergence(q, p));
};

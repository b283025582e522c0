import { SKEW_MS } from '#lib/detection/nodes/clocks.ts';
import { LOG_SYMPTOMS } from '#lib/model/clusters/symptom.ts';

import type { Scope } from './cause.ts';
import { atom } from './evidence.ts';
import type { Atom } from './evidence.ts';
import { summaryOf } from './probe-summary.ts';
import type { ProbeResult } from './probe-summary.ts';
import type { ClusterSnapshot, Measures, NodeSnapshot, Snapshot } from './snapshot.ts';

const NOTICED_PHI = 1;
const SUSPICIOUS_PHI = 3;
const MANY_RESTARTS = 3;
/** How long a single restart counts as evidence. */
const RESTARTED_MS = 60_000;
/** Peers report a restarted node as up this long after they can hear it again. */
export const NOTICED_AGAIN_MS = 10_000;
const CPU_SATURATED_SHARE = 0.95;
const ONCE = 0.5;

export const isSkewed = ({ clockOffset }: Pick<Measures, 'clockOffset'>): boolean =>
  clockOffset !== null && Math.abs(clockOffset.ms) > clockOffset.errorMs + SKEW_MS;

const connectionOf = (
  result: ProbeResult,
  node: string,
  monitor: string,
  reliability: number,
  accepts: boolean | null,
  isSlow: boolean,
): Atom[] => {
  const [tcp, http] = [
    (value: 'ok' | 'timeout' | 'refused' | 'reset' | 'unreachable') =>
      atom('tcp', value, node, monitor, reliability),
    (value: 'ok' | 'slow' | 'timeout' | '5xx' | '4xx') => atom('http', value, node, monitor, reliability),
  ];
  switch (result) {
    case 'ok':
      return [tcp('ok'), http(isSlow ? 'slow' : 'ok')];
    case '5xx':
    case '4xx':
      return [tcp('ok'), http(result)];
    case 'wrong':
      return [tcp('ok')];
    case 'timeout':
      // A request timeout doesn't show whether the connection was accepted.
      return [http('timeout'), ...(accepts === null ? [] : [tcp(accepts ? 'ok' : 'timeout')])];
    case 'dns':
      return [atom('dns', 'failed', node, monitor, reliability)];
    case 'tls':
    case 'expired':
      return [tcp('ok'), atom('tls', result === 'tls' ? 'failed' : 'expired', node, monitor, reliability)];
    default:
      return [tcp(result)];
  }
};

const suspicionOf = ({ id, phi, downLimit }: NodeSnapshot, monitor: string): Atom[] =>
  phi === null
    ? []
    : [
        atom(
          'phi',
          phi < NOTICED_PHI ? 'low' : phi < SUSPICIOUS_PHI ? 'mid' : phi < downLimit ? 'high' : 'extreme',
          id,
          monitor,
        ),
      ];

/** One atom if the value is known, none if it is null. */
const known = <T>(value: T | null, make: (value: T) => Atom): Atom[] => (value === null ? [] : [make(value)]);

const measuresOf = ({ id, measures }: NodeSnapshot): Atom[] => {
  const { isLagging, clockOffset, isDiskFull, cpuShare, wasKilledForMemory } = measures;
  return [
    ...known(isLagging, () => atom('lag', isLagging === true ? 'high' : 'ok', id, id)),
    ...known(clockOffset, () => atom('clock', isSkewed(measures) ? 'skewed' : 'ok', id, id)),
    ...(isDiskFull ? [atom('disk', 'full', id, id)] : []),
    ...known(cpuShare, (share) => atom('cpu', share > CPU_SATURATED_SHARE ? 'saturated' : 'ok', id, id)),
    ...known(wasKilledForMemory, (was) => atom('oom', was ? 'yes' : 'no', id, id)),
  ];
};

/** A single restart or pause was the end of an earlier silence, and says nothing about the current one. */
const isOfThisSilence = ({ kind, value }: Atom): boolean =>
  (kind === 'start' && value === 'many') || (kind === 'boot' && value === 'changed');

/** What has happened to a node's process and machine lately. */
const historyOf = ({ id, restartsAgoMs, isRebooted, workedWhileSilent, isReporting }: NodeSnapshot): Atom[] =>
  [
    ...known(restartsAgoMs, (ages) => {
      const isRecent = ages.some((age) => age < RESTARTED_MS);
      return atom('start', ages.length >= MANY_RESTARTS ? 'many' : isRecent ? 'once' : 'same', id, id);
    }),
    ...known(isRebooted, (is) => atom('boot', is ? 'changed' : 'same', id, id)),
    ...known(workedWhileSilent, (did) => atom('work', did ? 'advanced' : 'frozen', id, id)),
  ].filter((each) => isReporting || isOfThisSilence(each));

/**
 * What members report about each other. That they still hear a node that we don't counts only once they can have
 * noticed its silence.
 */
const statementsOf = (nodes: readonly NodeSnapshot[], { peerSilenceMs }: ClusterSnapshot): Atom[] => {
  const known = new Map(nodes.map((node) => [node.id, node]));
  const isEarly = (peer: string): boolean => {
    const { phi = null, silentMs = null } = known.get(peer) ?? {};
    return (phi ?? 0) >= NOTICED_PHI && (silentMs ?? Infinity) < peerSilenceMs;
  };
  return nodes.flatMap(({ id, peers }) =>
    peers.flatMap((peer) =>
      peer.up === null || !known.has(peer.id) || (peer.up && isEarly(peer.id))
        ? []
        : [atom('peer', peer.up ? 'up' : 'down', peer.id, id, peer.isRepeated ? 1 : ONCE)],
    ),
  );
};

/**
 * What logs and traces say about a node: one symptom of each kind, so that a talkative log doesn't weigh
 * more. A node that lost its leader says nothing about itself.
 */
const symptomsOf = ({ id, symptoms }: NodeSnapshot, { id: cluster }: ClusterSnapshot): Atom[] => {
  const logged = LOG_SYMPTOMS.flatMap(
    (value) => symptoms.find((each) => each.kind === 'log' && each.value === value) ?? [],
  )[0];
  const [requested] = symptoms.filter(({ kind }) => kind === 'requests');
  return [logged, requested].flatMap((symptom) => {
    if (symptom === undefined) return [];
    const { observer, quote } = symptom;
    const made =
      symptom.kind === 'log'
        ? atom('log', symptom.value, symptom.value === 'election' ? cluster : id, observer)
        : atom('requests', symptom.value, id, observer);
    return { ...made, quote };
  });
};

const clusterAtoms = (cluster: ClusterSnapshot): Atom[] => {
  const { id, leader, leaderlessMs, rivalMs, electionTimeoutMs, isChurning, isCommitStalled } = cluster;
  const isLasting = (forMs: number): boolean => forMs >= 2 * electionTimeoutMs;
  const terms = leader?.claims.map(({ term }) => term?.text ?? null) ?? [];
  const leadership = (): Atom[] => {
    if (leader === null) return [];
    if (isLasting(rivalMs))
      return [atom('leaders', new Set(terms).size < terms.length ? 'same-term' : 'two-terms', id, id)];
    if (leader.state === 'one') return [atom('leaders', 'one', id, id)];
    return leader.state === 'none' && isLasting(leaderlessMs) ? [atom('leaders', 'none', id, id)] : [];
  };
  return [
    ...leadership(),
    ...known(isChurning, (is) => atom('elections', is ? 'high' : 'normal', id, id)),
    ...known(isCommitStalled, (is) => atom('commit', is ? 'stalled' : 'advancing', id, id)),
  ];
};

export const scopeOf = (snapshots: readonly Snapshot[]): Scope => ({
  cluster: snapshots[0]?.cluster.id ?? '',
  nodes: snapshots[0]?.nodes.map(({ id, host, rack, zone }) => ({ id, host, rack, zone })) ?? [],
  monitors: snapshots.map(({ monitor: { id } }) => ({ id })),
  settled: snapshots
    .slice(0, 1)
    .flatMap(({ nodes, cluster: { peerSilenceMs } }) =>
      nodes
        .filter(({ restartsAgoMs }) => restartsAgoMs?.every((age) => age > NOTICED_AGAIN_MS + peerSilenceMs))
        .map(({ id }) => id),
    ),
});

/** The evidence in one monitor's snapshot of a cluster. */
const gatherOne = ({ monitor, cluster, nodes }: Snapshot): Atom[] => [
  atom('canary', monitor.canaryAnswers ? 'ok' : 'failed', monitor.id, monitor.id),
  atom('delay', monitor.isDelayed ? 'high' : 'ok', monitor.id, monitor.id),
  ...nodes.flatMap((node) => {
    const { id, probes, accepts, hostAnswers, isReporting } = node;
    const summary = summaryOf(probes);
    // How fast it once responded says nothing about a node that no longer does.
    const isSlow = isReporting ? node.isSlow : null;
    return [
      ...(summary === null
        ? []
        : connectionOf(summary.result, id, monitor.id, summary.reliability, accepts, isSlow === true)),
      ...suspicionOf(node, monitor.id),
      ...known(hostAnswers, (does) => atom('host', does ? 'up' : 'down', id, monitor.id)),
      atom('self', isReporting ? 'up' : 'down', id, monitor.id),
      ...historyOf(node),
      ...measuresOf(node),
      ...symptomsOf(node, cluster),
      ...known(isSlow, (is) => atom('latency', is ? 'outlier' : 'ok', id, monitor.id)),
    ];
  }),
  ...statementsOf(nodes, cluster),
  ...clusterAtoms(cluster),
];

/**
 * The evidence in the snapshots of all monitors of a cluster. A member's report counts once, even if several
 * monitors read it.
 */
export const gather = (snapshots: readonly Snapshot[]): Atom[] => {
  const atoms = snapshots.flatMap(gatherOne);
  if (snapshots.length < 2) return atoms;
  const keyed = atoms.map((each) => [`${each.kind} ${each.subject} ${each.observer}`, each] as const);
  return [...new Map(keyed.toReversed()).values()];
};

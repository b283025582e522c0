import { hasFinding } from '#lib/consensus/findings/lookup.ts';
import type { FindingKind } from '#lib/consensus/findings/registry.ts';
import { JOINING } from '#lib/consensus/view/view.ts';
import type { ClusterSnapshot } from '#lib/consensus/view/view.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import { NOTICED_AGAIN_MS } from './gather.ts';
import type { Measures, NodeSnapshot, ProbeSeen, Snapshot } from './snapshot.ts';

/** A node as failure detection sees it. */
export interface ObservedNode extends Omit<
  NodeSnapshot,
  'probes' | 'isReporting' | 'restartsAgoMs' | 'peers' | 'measures'
> {
  readonly probes: readonly (ProbeSeen & { readonly at: Ms })[];
  readonly isMaintained: boolean;
  /** Identifies the process; null if the node doesn't report it. */
  readonly incarnation: string | null;
  /** Measurements from metrics. The others come from the verdict. */
  readonly measures: Omit<Measures, 'isLagging' | 'isDiskFull'>;
}

/** One monitor's view of a cluster at one point in time. */
export interface Observation {
  readonly monitor: Snapshot['monitor'];
  readonly id: string;
  readonly nodes: readonly ObservedNode[];
  /** Consensus state as the members report it; null if there is none or the monitor is offline. */
  readonly snapshot:
    | (Pick<ClusterSnapshot, 'stalled' | 'members' | 'peers'> & { readonly status: ClusterStatus })
    | null;
  readonly electionTimeoutMs: Ms;
  readonly peerSilenceMs: Ms;
  /** The members whose disks the verdict has found full. */
  readonly fullDisks: readonly NodeId[];
}

interface NodeMemory {
  readonly incarnation: string | null;
  /** Without those during a maintenance. */
  readonly restarts: readonly Ms[];
  readonly isMaintained: boolean;
  /** When it may last have been in maintenance, which ends between two observations. */
  readonly maintainedAt: Ms;
}
/** State carried over from earlier observations. */
export interface Memory {
  readonly nodes: ReadonlyMap<NodeId, NodeMemory>;
  readonly leaderlessSince: Ms | null;
  readonly rivalsSince: Ms | null;
  /** Links reported as broken, as `<from> <to>`. */
  readonly missed: ReadonlySet<string>;
}
export const NO_MEMORY: Memory = {
  nodes: new Map(),
  leaderlessSince: null,
  rivalsSince: null,
  missed: new Set(),
};

/** From this suspicion (φ) on, the last heartbeat no longer counts as current. */
const SILENT_PHI = 1;
const RESTARTS_MS = 600_000;
/** A new process may only show in an endpoint that is read rarely, and so after its maintenance has ended. */
const RECOGNIZED_MS = 60_000;

const rememberNode = (before: NodeMemory | undefined, node: ObservedNode, at: Ms): NodeMemory => {
  const { incarnation = null, restarts = [] } = before ?? {};
  const isOther = incarnation !== null && node.incarnation !== null && node.incarnation !== incarnation;
  const maintainedAt =
    node.isMaintained || before?.isMaintained === true ? at : (before?.maintainedAt ?? -Infinity);
  const isPlanned =
    at - maintainedAt < RECOGNIZED_MS &&
    node.probes.every((probe) => probe.outcome === 'ok' || probe.at <= maintainedAt);
  return {
    incarnation: node.incarnation ?? incarnation,
    restarts: [...restarts, ...(isOther && !isPlanned ? [at] : [])].filter(
      (restart) => at - restart < RESTARTS_MS,
    ),
    isMaintained: node.isMaintained,
    maintainedAt,
  };
};

const missedIn = (snapshot: Observation['snapshot']): Set<string> =>
  new Set(snapshot?.peers.flatMap(({ from, to, up }) => (up === false ? [`${from} ${to}`] : [])));

/** Whether the cluster's verdict has a finding of any of these kinds. */
const shows = (snapshot: Observation['snapshot'], ...kinds: readonly FindingKind[]): boolean =>
  snapshot !== null && hasFinding(snapshot.status, ...kinds);

const remember = (before: Memory, { nodes, snapshot }: Observation, at: Ms): Memory => ({
  nodes: new Map(nodes.map((node) => [node.id, rememberNode(before.nodes.get(node.id), node, at)])),
  leaderlessSince: snapshot?.status.leader?.state === 'none' ? (before.leaderlessSince ?? at) : null,
  rivalsSince: shows(snapshot, 'split', 'contested') ? (before.rivalsSince ?? at) : null,
  missed: missedIn(snapshot),
});

/**
 * Combines the current observation with earlier ones into the input of a diagnosis.
 * @param before the memory returned by the last call; `NO_MEMORY` at first
 */
export const observe = (
  before: Memory,
  observation: Observation,
  at: Ms,
): { readonly memory: Memory; readonly snapshot: Snapshot } => {
  const { monitor, id, nodes, snapshot, electionTimeoutMs, peerSilenceMs, fullDisks } = observation;
  const memory = remember(before, observation, at);
  const joining = new Set(
    snapshot?.status.members.flatMap(({ node, nativeRole }) => (nativeRole === JOINING ? node : [])),
  );
  const members = new Map(snapshot?.members.map((member) => [member.node, member]));
  // The parts of a split cluster reject each other, however well the network works.
  const statements = Map.groupBy(shows(snapshot, 'split') ? [] : (snapshot?.peers ?? []), ({ from }) => from);
  const sinceMs = (since: Ms | null): Ms => (since === null ? 0 : at - since);
  const sinceMaintenance = (node: NodeId): Ms => at - (memory.nodes.get(node)?.maintainedAt ?? -Infinity);
  /** A maintenance explains a broken link until both ends can have noticed that it is over. */
  const isSettling = (node: NodeId): boolean => sinceMaintenance(node) <= NOTICED_AGAIN_MS + peerSilenceMs;
  const snapshotOf = ({ incarnation, isMaintained, measures, ...node }: ObservedNode): NodeSnapshot => {
    const known = memory.nodes.get(node.id);
    const isSpeaking = statements.has(node.id) || (node.phi ?? SILENT_PHI) < SILENT_PHI;
    return {
      ...node,
      // What a node went through in its maintenance is no evidence afterwards.
      probes: node.probes.filter(
        (probe) => isMaintained || probe.outcome === 'ok' || at - probe.at <= sinceMaintenance(node.id),
      ),
      isRebooted: sinceMaintenance(node.id) < RESTARTS_MS ? null : node.isRebooted,
      isReporting: isSpeaking,
      restartsAgoMs:
        (incarnation ?? known?.incarnation ?? null) === null
          ? null
          : (known?.restarts.map((restart) => at - restart) ?? []),
      peers: (statements.get(node.id) ?? []).map(({ to, up }) => ({
        id: to,
        up: up === false && (isSettling(node.id) || isSettling(to)) ? null : up,
        isRepeated: up !== false || before.missed.has(`${node.id} ${to}`),
      })),
      measures: {
        ...measures,
        isLagging: members.get(node.id)?.isLagging ?? null,
        isDiskFull: fullDisks.includes(node.id),
      },
    };
  };
  return {
    memory,
    snapshot: {
      monitor,
      cluster: {
        id,
        leader: snapshot?.status.leader ?? null,
        leaderlessMs: sinceMs(memory.leaderlessSince),
        rivalMs: sinceMs(memory.rivalsSince),
        electionTimeoutMs,
        peerSilenceMs,
        isChurning: snapshot === null ? null : shows(snapshot, 'leader-churn'),
        isCommitStalled: snapshot?.stalled ?? null,
      },
      // They refuse connections as if they were down.
      nodes: nodes.filter(({ id: node }) => !joining.has(node)).map(snapshotOf),
    },
  };
};

import type { NodeLookup } from '#lib/consensus/findings/safe-step.ts';
import { unmonitoredGone } from '#lib/events/projection.ts';
import { detailOf, headlineOf } from '#lib/consensus/findings/sentences/wording.ts';
import { cutOffIn, sidesOf } from '#lib/consensus/view/quorum/reach.ts';
import type { ReplicationGroup } from '#lib/consensus/view/partitions/replication-groups.ts';
import type { State } from '#lib/detection/api/state.ts';
import type { LiveCluster, LiveNode, NodeDetail, ProbeRecord } from '#lib/detection/live.ts';
import { explain } from '#lib/diagnosis/explain/explain.ts';
import type { Explanation } from '#lib/diagnosis/explain/explain.ts';
import { clusterSummary } from '#lib/diagnosis/summary/cluster-summary.ts';
import { shortened } from '#lib/diagnosis/summary/sentences.ts';
import { summaryDto } from '#lib/events/api/dto.ts';
import type { NodeStatus } from '#lib/events/projection.ts';
import { currentTitles, iso, isoOrNull, textDto, textOrNull, visibleOrNull } from '#lib/http/dto.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { message } from '#lib/messages/message.ts';
import { visible, visibleLabels } from '#lib/messages/visible.ts';
import { placeOf } from '#lib/model/clusters/place.ts';
import { shownState } from '#lib/model/clusters/shown.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import type { ClusterId, Level, NodeId, NodeState } from '#lib/model/clusters/node.ts';
import { writesOf } from '#lib/model/clusters/writes.ts';
import { countStatuses } from '#lib/model/status.ts';
import type { Status } from '#lib/model/status.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';
import { titleIn } from '#lib/model/titles.ts';
import { logUnitOf, systemOf } from '#lib/systems/registry.ts';

import type {
  ClusterDto,
  ClusterRowDto,
  NodeDto,
  NodeRowDto,
  NodesDto,
  ReplicationGroupDto,
} from './schema.ts';
import { firingOf, statusOfCluster, statusOfNode } from './subjects.ts';
import type { Subjects } from './subjects.ts';

/** Null for plain nodes and generic protocols. */
const triedText = (system: string): Text | null => {
  const versions = systemOf(system)?.tried;
  if (versions === undefined) return null;
  return versions === null ? message('consensus.untried') : message('consensus.tried', { versions });
};

/** Converts engine state to the API's types, in the user's language and with the current titles. */

/** One segment of a cluster's six-hour status strip. */
export interface StripSegment {
  readonly from: Ms;
  readonly to: Ms;
  readonly level: Level;
}

const titleDto = (kind: 'cluster' | 'node', id: string): { title?: string } => {
  const title = titleIn(currentTitles(), kind, id);
  return title === undefined ? {} : { title };
};

export const nodeRowDto = (node: LiveNode, subjects: Subjects): NodeRowDto => ({
  id: node.status.id,
  name: visible(node.status.name),
  ...titleDto('node', node.status.id),
  labels: visibleLabels(node.status.labels),
  ...((node.status.place ?? node.status.address) !== undefined && { place: placeOf(node.status) }),
  clusters: node.clusters.map((membership) => ({ ...membership })),
  at: iso(subjects.at),
  state: node.status.state,
  ...statusOfNode(subjects, node),
  flags: [...node.status.flags],
  since: iso(node.status.since),
  phi: node.phi,
  downLimit: node.downLimit,
  silentSince: isoOrNull(node.silentSince),
  ...(node.silenceLimits && { silenceLimits: node.silenceLimits }),
  ...(node.status.failure === undefined
    ? {}
    : { failure: { ...node.status.failure, error: visible(node.status.failure.error) } }),
  ...(node.status.conditions === undefined
    ? {}
    : {
        conditions: node.status.conditions.map((each) =>
          each.kind === 'errors' ? { ...each, error: visible(each.error) } : each,
        ),
      }),
});

/** Counts nodes by state. Nodes in maintenance are counted separately. */
export const countStates = (nodes: Iterable<NodeStatus>): NodesDto['counts'] => {
  const counts = {
    up: 0,
    suspect: 0,
    down: 0,
    unknown: 0,
    recovering: 0,
    maintenance: 0,
  };
  for (const node of nodes) {
    if (node.flags.includes('maintenance')) counts.maintenance += 1;
    else counts[node.state] += 1;
  }
  return counts;
};

const degradedIn = (nodes: readonly NodeStatus[]): { degradedNodes?: number } => {
  const { length } = nodes.filter((node) => shownState(node) === 'degraded');
  return length === 0 ? {} : { degradedNodes: length };
};

export type Strips = Pick<ReadonlyMap<ClusterId, readonly StripSegment[]>, 'get'>;

/** The state of the clusters, with their recent levels. */
export interface ClustersState extends Subjects {
  readonly strips: Strips;
}

const membersOf = ({ status }: LiveCluster, { nodes }: Pick<State, 'nodes'>): LiveNode[] =>
  status.members.flatMap(({ node }) => nodes.get(node) ?? []);

const statusOf = (id: NodeId, subjects: Subjects): Status => {
  const node = subjects.nodes.get(id);
  return node === undefined ? 'unknown' : statusOfNode(subjects, node).status;
};

const stateOf = (id: NodeId, { nodes }: Pick<State, 'nodes'>): NodeState =>
  nodes.get(id)?.status.state ?? 'unknown';

const maintenanceOf = (id: NodeId, { nodes }: Pick<State, 'nodes'>): { isMaintained?: true } =>
  isMaintained(nodes.get(id)?.status) ? { isMaintained: true } : {};

const diagnosisDto = ({ diagnosed, next }: Explanation, lang: Lang): ClusterRowDto['verdict']['diagnosis'] =>
  diagnosed.length === 0
    ? null
    : {
        since: iso(Math.min(...diagnosed.map(({ since }) => since))),
        news: diagnosed.flatMap(({ why }) => why.map((text) => textDto(shortened(text), lang))),
        next: textOrNull(next && shortened(next), lang),
        isQuiet: diagnosed.every(({ isQuiet }) => isQuiet === true),
      };

const rowDto = (cluster: LiveCluster, shown: Subjects, lang: Lang, strips: Strips): ClusterRowDto => {
  const { status } = cluster;
  const { at, places } = shown;
  const nodeOf: NodeLookup = (id) => shown.nodes.get(id)?.status;
  const cutOff = cutOffIn(status, (node) => stateOf(node, shown));
  const explanation = explain(status, nodeOf);
  const members = membersOf(cluster, shown);
  const { basis, writeMs = basis?.kind === 'written' ? (basis.durationMs ?? 0) : undefined } = cluster;
  const unwritten = cluster.seesClients ? 'expected' : 'unchecked';
  const hasWrites = status.quorum !== null || status.leader !== null || writeMs !== undefined;
  return {
    id: status.id,
    name: status.name,
    ...titleDto('cluster', status.id),
    system: status.system,
    protocol: status.protocol,
    at: iso(at),
    ...statusOfCluster(shown, status),
    readingAgeMs: cluster.observedAt === null ? null : Math.max(0, at - cluster.observedAt),
    writes: hasWrites ? writesOf(status, nodeOf, writeMs === undefined ? unwritten : 'confirmed') : null,
    ...(writeMs !== undefined && { writeMs: Math.round(writeMs) }),
    ...(status.namespace !== undefined && { namespace: status.namespace }),
    ...(status.dependsOn && { dependsOn: [...status.dependsOn] }),
    verdict: {
      level: status.level,
      summary: summaryDto(clusterSummary(status, nodeOf, explanation), lang),
      sentence: textDto(status.sentence, lang),
      headline: textDto(headlineOf(status), lang),
      detail: textOrNull(detailOf(status), lang),
      why: textOrNull(status.why, lang),
      since: iso(status.since),
      diagnosis: diagnosisDto(explanation, lang),
      ...(status.findings === undefined
        ? {}
        : {
            findings: status.findings.map(
              ({
                why: _why,
                extendedAt: _extendedAt,
                state: _state,
                limit: _limit,
                pods: _pods,
                ...each
              }) => ({
                ...each,
                subjects: [...each.subjects],
                since: iso(each.since),
              }),
            ),
          }),
    },
    leader:
      status.leader === null
        ? null
        : {
            state: status.leader.state,
            node: status.leader.node,
            term: status.leader.term,
            since: isoOrNull(status.leader.since),
          },
    quorum:
      status.quorum === null
        ? null
        : {
            voters: status.quorum.voters,
            quorumSize: status.quorum.quorumSize,
            rule: status.quorum.rule,
            alive: status.quorum.alive,
            margin: status.quorum.margin,
          },
    sides: sidesOf(status, (node) => stateOf(node, shown)),
    summary: {
      voters: status.members
        .filter((member) => member.membership === 'voter')
        .map(({ node }) => ({
          node,
          state: stateOf(node, shown),
          isCutOff: cutOff.includes(node),
          ...maintenanceOf(node, shown),
        })),
      nodes: countStates(members.map((node) => node.status)),
      ...degradedIn(members.map((node) => node.status)),
      statuses: countStatuses(members.map((node) => statusOfNode(shown, node))),
      mostSuspect:
        cluster.mostSuspect === null
          ? null
          : { ...cluster.mostSuspect, spark: [...cluster.mostSuspect.spark] },
      firing: firingOf(places, status.id),
      strip: (strips.get(status.id) ?? []).map(({ from, to, level }) => ({
        from: iso(from),
        to: iso(to),
        level,
      })),
    },
  };
};

export const clusterRowDto = (cluster: LiveCluster, shown: ClustersState, lang: Lang): ClusterRowDto =>
  rowDto(cluster, shown, lang, shown.strips);

export const NO_STRIPS: Strips = new Map();

/** A row for the pages, which draw no strip, and φ only while a member is suspect. So that of a calm cluster doesn't change. */
export const briefRowDto = (cluster: LiveCluster, subjects: Subjects, lang: Lang): ClusterRowDto => {
  const isSuspect = membersOf(cluster, subjects).some(({ status }) => status.state === 'suspect');
  return rowDto(isSuspect ? cluster : { ...cluster, mostSuspect: null }, subjects, lang, NO_STRIPS);
};

/** Names of topics and queues come from their users. */
export const replicationGroupDto = ({
  replicaIds: _replicaIds,
  inSyncIds: _inSyncIds,
  isExempt: _isExempt,
  isFaultTolerant: _isFaultTolerant,
  ...group
}: ReplicationGroup): ReplicationGroupDto => ({
  ...group,
  id: visible(group.id),
});

const noHeading = { sentence: message('heading.unknown'), value: null, unit: '' } as const;

export const clusterDto = (cluster: LiveCluster, shown: ClustersState, lang: Lang): ClusterDto => {
  const { status } = cluster;
  const row = clusterRowDto(cluster, shown, lang);
  const numbers = new Map(cluster.members.map((member) => [member.node, member]));
  const heading = (value: { sentence: Text; value: number | null; unit: string }) => ({
    ...value,
    sentence: textDto(value.sentence, lang),
  });
  return {
    ...row,
    ...(cluster.basis === undefined ? {} : { basis: { ...cluster.basis, at: isoOrNull(cluster.basis.at) } }),
    tried: textOrNull(triedText(status.system), lang),
    leader:
      status.leader === null || row.leader === null
        ? null
        : {
            ...row.leader,
            claims: status.leader.claims.map((claim) => ({ ...claim, why: textDto(claim.why, lang) })),
            statements: status.members.map((member) => ({
              node: member.node,
              leader: member.leader,
              term: member.term,
              observedAt: isoOrNull(numbers.get(member.node)?.observedAt ?? null),
            })),
          },
    quorum:
      status.quorum === null || row.quorum === null
        ? null
        : { ...row.quorum, zones: status.quorum.zones.map((zone) => ({ ...zone })) },
    commit:
      cluster.commit === null
        ? null
        : {
            index: cluster.commit.index,
            unit: logUnitOf(status.system),
            // At a past time, the last samples may be from before the outage.
            advancing:
              status.level === 'lost' && cluster.commit.advancedAt === null
                ? false
                : cluster.commit.advancing,
            advancedAt: isoOrNull(cluster.commit.advancedAt),
          },
    headings: {
      consistency: heading(cluster.headings?.consistency ?? noHeading),
      faultTolerance: heading(cluster.headings?.faultTolerance ?? noHeading),
      scalability: heading(cluster.headings?.scalability ?? noHeading),
      performance: heading(cluster.headings?.performance ?? noHeading),
    },
    members: status.members.map((member) => {
      const seen = numbers.get(member.node);
      return {
        node: member.node,
        aliases: [...(seen?.aliases ?? [])],
        membership: member.membership,
        role: member.role,
        nativeRole: member.nativeRole,
        ...(member.words && { words: member.words.map(visible) }),
        term: member.term,
        leader: member.leader,
        ...(member.source !== undefined && { source: member.source }),
        agrees: member.agrees,
        commitIndex: seen?.commitIndex ?? null,
        appliedIndex: seen?.appliedIndex ?? null,
        firstIndex: seen?.firstIndex ?? null,
        lastIndex: seen?.lastIndex ?? null,
        truncation: seen?.truncation ?? null,
        lag: seen?.lag ?? null,
        lagMs: seen?.lagMs ?? null,
        isLagging: seen?.isLagging ?? null,
        performance: seen?.performance ?? null,
        observedAt: isoOrNull(seen?.observedAt ?? null),
        lastKnownIndex: seen?.lastKnownIndex ?? null,
        readError: visibleOrNull(member.readError),
        state: stateOf(member.node, shown),
        status: statusOf(member.node, shown),
        ...maintenanceOf(member.node, shown),
        ...(shown.nodes.get(member.node)?.status.conditions === undefined ? {} : { isDegraded: true }),
        phi: shown.nodes.get(member.node)?.phi ?? null,
      };
    }),
    peers: cluster.peers.map((peer) => ({ ...peer, observedAt: isoOrNull(peer.observedAt) })),
    droppedMembers: [...(status.dropped ?? [])],
    missingMembers: [...(status.size?.missing ?? [])],
    missingUnmonitored: unmonitoredGone(status),
    splitLeaders: [...(status.splitLeaders ?? [])],
    brokenLinks: cluster.status.brokenLinks.map((cut) => ({ ...cut })),
    groups:
      cluster.groups === null
        ? null
        : {
            ...cluster.groups,
            observedAt: iso(cluster.groups.observedAt),
            worst: cluster.groups.worst.map(replicationGroupDto),
          },
    consumers:
      cluster.consumers === null
        ? null
        : {
            ...cluster.consumers,
            observedAt: iso(cluster.consumers.observedAt),
            worst: cluster.consumers.worst.map((group) => ({ ...group, id: visible(group.id) })),
          },
  };
};

const probeDto = (probe: ProbeRecord) => ({ at: iso(probe.at), outcome: probe.outcome, rttMs: probe.rttMs });

export const nodeDto = (
  node: LiveNode,
  detail: NodeDetail,
  subjects: Subjects,
  monitor: string,
  lang: Lang,
): NodeDto => {
  const last = detail.recent.at(-1);
  const heldRequests = (detail.heldRequests ?? []).map((each) => ({
    ...each,
    since: iso(each.since),
    until: iso(each.until),
  }));
  const heardBy = [...subjects.clusters.values()].flatMap((cluster) =>
    cluster.peers
      .filter((peer) => peer.to === node.status.id && peer.by === 'member')
      .map((peer) => ({
        node: peer.from,
        cluster: cluster.status.id,
        up: peer.up,
        lastHeardMs: peer.lastHeardMs,
      })),
  );
  return {
    ...nodeRowDto(node, subjects),
    certainty: { ...node.status.certainty },
    suspicion: {
      phi: node.phi,
      suspectLimit: detail.suspectLimit,
      downLimit: detail.downLimit,
      silentMs: detail.silentMs,
      timeToSuspectMs: detail.timeToSuspectMs,
      timeToDownMs: detail.timeToDownMs,
      downBy: detail.downBy,
      ...(detail.limits && { limits: detail.limits }),
      maxSilenceMs: detail.maxSilenceMs,
      detector: detail.detector,
      explain: textDto(detail.explain, lang),
      limitedBy: textOrNull(detail.limitedBy, lang),
    },
    observers: detail.observers?.slice() ?? [{ monitor, phi: detail.phi, silentMs: detail.silentMs }],
    incarnation: { id: node.status.incarnation.id, startedAt: isoOrNull(node.status.incarnation.startedAt) },
    lastProbe:
      last === undefined
        ? null
        : {
            ...probeDto(last),
            error: visibleOrNull(last.error),
            ...(last.accepted !== undefined && { accepted: last.accepted }),
          },
    recent: detail.recent.map(probeDto),
    phiHistory: detail.phiHistory.map((point) => ({ at: iso(point.at), phi: point.phi })),
    detector: {
      samples: detail.samples,
      meanMs: detail.meanMs,
      stdDevMs: detail.stdDevMs,
      poolSamples: detail.poolSamples,
      histogram: detail.histogram.map((bucket) => ({ ...bucket })),
      tail: detail.tail.map((point) => ({ ...point })),
    },
    heardBy,
    ...(heldRequests.length > 0 && { heldRequests }),
  };
};

import type { Topology } from '#lib/alerting/node-clusters.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import type { Samples } from '#lib/infrastructure/sources.ts';
import { fingerprint } from '#lib/model/alerts/fingerprint.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { placeOf } from '#lib/model/clusters/place.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import { MEMBER_RISKS, RISK_ALERTS, RISK_METRIC, VERSION_METRIC } from '#lib/model/risks/standing.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { listed } from '#lib/model/strings/listed.ts';
import type { Task } from '#lib/model/task.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';

import { vectorAt } from './readings.ts';
import type { Risk } from './risk.ts';

/** What the checks of one cluster may read. */
interface Known {
  readonly cluster: ClusterStatus;
  readonly topology: Topology;
  /** The labels of its members' series. */
  readonly risks: readonly Labels[];
  readonly versions: readonly Labels[];
  readonly earlierVersions: readonly Labels[];
  readonly skewed: ReadonlySet<string | undefined>;
}

/** Its texts are the messages `risk.KIND`, `why.risk.KIND` and `next.risk.KIND`. */
interface Found {
  readonly kind: string;
  readonly nodes: readonly NodeId[];
  readonly params?: Text['params'];
  /** A warning that says the same, which accepting the risk mutes. */
  readonly alert?: string;
}

const NAMED_NODES = 5;
/** An upgrade takes less. */
const MIXED_MS: Ms = 2 * 86_400_000;
const QUERIES = {
  risks: parsePromql(RISK_METRIC),
  versions: parsePromql(VERSION_METRIC),
  // Quorate may have been stopped at that very time.
  earlierVersions: parsePromql(`last_over_time(${VERSION_METRIC}[1h])`),
  skews: parsePromql('quorate_node_clock_skew_seconds != 0'),
};

/** The members of which some must be left, and how many. */
const neededIn = ({ quorum, members }: ClusterStatus): { nodes: NodeId[]; needed: number } | null => {
  if (quorum === null) return { nodes: members.map(({ node }) => node), needed: 1 };
  const voters = members.filter(({ membership }) => membership === 'voter' || membership === 'witness');
  const { needsMajority, hasSentinels } = QUORUM[quorum.rule];
  if (!needsMajority && !hasSentinels) return { nodes: members.map(({ node }) => node), needed: 1 };
  // Voters that aren't monitored may be anywhere.
  return voters.length < quorum.voters || ['weighted', 'hierarchical'].includes(quorum.rule)
    ? null
    : { nodes: voters.map(({ node }) => node), needed: quorum.quorumSize };
};

/** A host says more than the zone that it is in. */
const onePlace = ({ cluster, topology }: Known): Found[] => {
  const { nodes = [], needed = 0 } = neededIn(cluster) ?? {};
  if (nodes.length <= needed) return [];
  const placeIn = (kind: 'host' | 'zone') => (id: NodeId) => {
    const node = topology.nodes.get(id);
    return node && placeOf(node)[kind];
  };
  for (const kind of ['host', 'zone'] as const)
    for (const [place, there] of Map.groupBy(nodes, placeIn(kind)))
      if (place !== undefined && nodes.length - there.length < needed)
        return [{ kind: `one-${kind}`, nodes: there, params: { [kind]: place, total: nodes.length } }];
  return [];
};

const evenVoters = ({ cluster: { quorum } }: Known): Found[] =>
  quorum !== null &&
  QUORUM[quorum.rule].needsMajority &&
  quorum.voters === 2 * (quorum.quorumSize - 1) &&
  quorum.voters > 0
    ? [{ kind: 'even-voters', nodes: [], params: { voters: quorum.voters, margin: quorum.quorumSize - 2 } }]
    : [];

const singleMember = ({ cluster: { members, quorum } }: Known): Found[] =>
  members.length === 1 && quorum?.voters === 1
    ? [{ kind: 'single-member', nodes: members.map(({ node }) => node) }]
    : [];

const mixedVersions = ({ versions, earlierVersions }: Known): Found[] => {
  const namesIn = (series: readonly Labels[]): Set<string> =>
    new Set(series.map(({ version = '' }) => version));
  const lasting = [...namesIn(versions).intersection(namesIn(earlierVersions))].sort();
  return lasting.length < 2
    ? []
    : [{ kind: 'mixed-versions', nodes: [], params: { versions: listed(lasting, NAMED_NODES) } }];
};

const clocks = ({ cluster, skewed }: Known): Found[] => {
  const nodes = cluster.members.map(({ node }) => node).filter((node) => skewed.has(node));
  return nodes.length === 0 ? [] : [{ kind: 'clocks', nodes, alert: 'MemberClockSkewed' }];
};

const reported = ({ risks }: Known): Found[] =>
  MEMBER_RISKS.map((kind) => ({
    kind,
    ...((kind === 'inactive-slot' || kind === 'failing-archive') && { alert: RISK_ALERTS[kind] }),
    nodes: risks.flatMap(({ risk, node = '' }) => (risk === kind ? node : [])).sort(),
  })).filter(({ nodes }) => nodes.length > 0);

/** In the order in which they are listed. */
const CHECKS = [onePlace, singleMember, reported, clocks, mixedVersions, evenVoters];

const riskOf = ({ id: cluster, system }: ClusterStatus, { kind, nodes, params, alert }: Found): Risk => {
  const all = { cluster, system, nodes: listed(nodes, NAMED_NODES), count: nodes.length, ...params };
  const labels = { cluster, risk: kind };
  return {
    id: fingerprint(labels),
    kind,
    clusters: [cluster],
    nodes,
    title: { code: `risk.${kind}`, params: all },
    why: { code: `why.risk.${kind}`, params: all },
    next: { code: `next.risk.${kind}`, params: all },
    limit: null,
    warnings: alert === undefined ? { names: [], labels } : { names: [alert], labels: { cluster } },
  };
};

/** Finds the standing risks of all clusters. Jobs have none: nothing says that their nodes belong together. */
export function* standingRisks(samples: Samples, topology: Topology, now: Ms): Task<Risk[]> {
  function* byCluster(name: keyof typeof QUERIES, at: Ms): Task<Map<string | undefined, Labels[]>> {
    const series = (yield* vectorAt(samples, QUERIES[name], at)).map(({ labels }) => labels);
    return Map.groupBy(series, ({ cluster }) => cluster);
  }
  const risks = yield* byCluster('risks', now);
  const versions = yield* byCluster('versions', now);
  const isMixed = versions.values().some((own) => new Set(own.map(({ version }) => version)).size > 1);
  const earlier = isMixed ? yield* byCluster('earlierVersions', now - MIXED_MS) : null;
  const skewed = new Set((yield* vectorAt(samples, QUERIES.skews, now)).map(({ labels }) => labels.node));
  return [...topology.clusters.values()]
    .filter(({ system }) => system !== 'heartbeats')
    .flatMap((cluster) => {
      const known: Known = {
        cluster,
        topology,
        risks: risks.get(cluster.id) ?? [],
        versions: versions.get(cluster.id) ?? [],
        earlierVersions: earlier?.get(cluster.id) ?? [],
        skewed,
      };
      return CHECKS.flatMap((check) => check(known)).map((found) => riskOf(cluster, found));
    });
}

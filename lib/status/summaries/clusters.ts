import type { Lang } from '#lib/messages/lang.ts';
import { localeOf } from '#lib/messages/lang.ts';
import { message } from '#lib/messages/message.ts';
import type { Translate } from '#lib/messages/translator.ts';
import { verdictRank } from '#lib/model/clusters/shown.ts';
import { isFleet } from '#lib/model/clusters/size.ts';
import { isWell, statusRank } from '#lib/model/status.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import type { Text } from '#lib/model/text.ts';

const hasPeers = ({ quorum }: ClusterRowDto): boolean => (quorum?.voters ?? 0) > 1;

/** Within a status, those with a worse verdict or a diagnosis come first, then those with several voters. */
const byStatus = (a: ClusterRowDto, b: ClusterRowDto): number =>
  statusRank(a.status) - statusRank(b.status) ||
  verdictRank(a.verdict) - verdictRank(b.verdict) ||
  Number(a.verdict.diagnosis === null) - Number(b.verdict.diagnosis === null) ||
  Number(!hasPeers(a)) - Number(!hasPeers(b)) ||
  Number(a.quorum === null) - Number(b.quorum === null) ||
  compareNaturally(a.title ?? a.name, b.title ?? b.name);

const byVerdict = (a: ClusterRowDto, b: ClusterRowDto): number =>
  verdictRank(a.verdict) - verdictRank(b.verdict) ||
  Number(hasNews(b)) - Number(hasNews(a)) ||
  byStatus(a, b);

export const worstFirst = (clusters: readonly ClusterRowDto[]): ClusterRowDto[] =>
  clusters.toSorted(byStatus);

/** The cluster with the worst verdict, which a headline tells of beside the critical alerts. */
export const worstVerdict = (clusters: readonly ClusterRowDto[]): ClusterRowDto | undefined =>
  clusters.reduce((worst, each) => (worst && byVerdict(worst, each) <= 0 ? worst : each), clusters[0]);

/** Whether the verdict on a cluster says that something is wrong. */
export const hasNews = ({ verdict }: ClusterRowDto): boolean =>
  verdict.level !== 'healthy' || verdict.diagnosis !== null;

/** Whether a cluster must be listed even if others are left out. */
export const standsOut = (cluster: ClusterRowDto): boolean => !isWell(cluster.status) || hasNews(cluster);

/** Whether it stands out, or an alert fires for it. */
export const needsLook = (cluster: ClusterRowDto): boolean =>
  standsOut(cluster) || cluster.summary.firing.critical + cluster.summary.firing.warning > 0;

/** The number of its nodes. */
export const sizeOf = ({ summary }: ClusterRowDto): number =>
  Object.values(summary.nodes).reduce((sum, count) => sum + count, 0);

/** Whether it is a check of one address, rather than a cluster or a group of nodes. */
export const isCheck = (cluster: ClusterRowDto): boolean =>
  cluster.system === 'heartbeats' && sizeOf(cluster) === 1;

/** Whether it is a group without consensus that is too large to name its nodes. */
export const isLargeGroup = (cluster: ClusterRowDto): boolean =>
  cluster.protocol === 'none' && isFleet(sizeOf(cluster));

/** The largest group without consensus, if it is too large for a row in the table; otherwise null. */
export const largestFleet = (clusters: readonly ClusterRowDto[]): ClusterRowDto | null =>
  clusters
    .filter(isLargeGroup)
    .toSorted((a, b) => sizeOf(b) - sizeOf(a) || a.name.localeCompare(b.name))[0] ?? null;

/** What is monitored, by kind. The API lists all of these as clusters. */
export interface Kinds {
  readonly clusters: readonly ClusterRowDto[];
  readonly checks: readonly ClusterRowDto[];
  /** Jobs of node exporters. While something is wrong with one, it also has a row among the others, but counts as hosts. */
  readonly hosts: readonly ClusterRowDto[];
}

/** @param exporters for each node that exports the metrics of a host, the id of its cluster */
export const kindsOf = (all: readonly ClusterRowDto[], exporters: readonly string[]): Kinds => {
  const byCluster = Map.groupBy(exporters, (id) => id);
  const isOfHosts = (cluster: ClusterRowDto): boolean =>
    byCluster.get(cluster.id)?.length === sizeOf(cluster);
  const kinds = Object.groupBy(all, (cluster): keyof Kinds => {
    if (!needsLook(cluster) && isOfHosts(cluster)) return 'hosts';
    return isCheck(cluster) ? 'checks' : 'clusters';
  });
  return { clusters: [], checks: [], ...kinds, hosts: all.filter(isOfHosts) };
};

/**
 * One sentence about all clusters: that of the worst one, or that all are healthy.
 * @param hosts those of them that stand for hosts
 */
export const clustersTitle = (
  worst: ClusterRowDto,
  clusters: readonly ClusterRowDto[],
  hosts: readonly ClusterRowDto[],
  lang: Lang,
  translate: Translate,
): Text => {
  if (hasNews(worst) || (clusters.length === 1 && isLargeGroup(worst))) return worst.verdict.summary.title;
  if (clusters.length === 1) return message('ui.heading.one-well', { name: worst.name });
  const checks = clusters.filter((each) => isCheck(each) && !hosts.includes(each)).length;
  const counts = {
    cluster: clusters.length - checks - hosts.length,
    check: checks,
    host: hosts.reduce((sum, job) => sum + sizeOf(job), 0),
  };
  if (counts.cluster === clusters.length) return message('ui.heading.all-agree', { count: clusters.length });
  const things = Object.entries(counts).flatMap(([kind, count]) =>
    count === 0 ? [] : translate(message('ui.heading.count', { kind, count })),
  );
  return message('ui.heading.all-well', { things: new Intl.ListFormat(localeOf(lang)).format(things) });
};

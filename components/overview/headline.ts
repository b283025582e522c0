import { useLang, useText, useTranslations } from '#components/translations.tsx';
import { verdictRank } from '#lib/model/clusters/shown.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import type { Level } from '#lib/model/clusters/node.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import { isFleet } from '#lib/view/topology/fleet.ts';

const hasPeers = ({ quorum }: ClusterRowDto): boolean => (quorum?.voters ?? 0) > 1;

/** Sorts clusters worst first. Within a level, those with a diagnosis come first, then those with several voters. */
export const worstFirst = (clusters: readonly ClusterRowDto[]): ClusterRowDto[] =>
  clusters.toSorted(
    (a, b) =>
      verdictRank(a.verdict) - verdictRank(b.verdict) ||
      Number(a.verdict.diagnosis === null) - Number(b.verdict.diagnosis === null) ||
      Number(!hasPeers(a)) - Number(!hasPeers(b)) ||
      Number(a.quorum === null) - Number(b.quorum === null) ||
      compareNaturally(a.title ?? a.name, b.title ?? b.name),
  );

/** Whether something is wrong with a cluster. */
export const hasNews = ({ verdict }: ClusterRowDto): boolean =>
  verdict.level !== 'healthy' || verdict.diagnosis !== null;

interface Headline {
  readonly level: Level;
  readonly sentence: string;
  /** What to say besides the summary. */
  readonly lede: string;
}

/** The number of its nodes. */
export const sizeOf = ({ summary }: ClusterRowDto): number =>
  Object.values(summary.nodes).reduce((sum, count) => sum + count, 0);

/** Whether it is a check of one address, rather than a cluster or a group of nodes. */
export const isCheck = (cluster: ClusterRowDto): boolean =>
  cluster.system === 'heartbeats' && sizeOf(cluster) === 1;

const isLargeGroup = (cluster: ClusterRowDto): boolean =>
  cluster.protocol === 'none' && isFleet(sizeOf(cluster));

/** The largest group without consensus, if it is too large for a row in the table; otherwise null. */
export const largestFleet = (clusters: readonly ClusterRowDto[]): ClusterRowDto | null =>
  clusters
    .filter(isLargeGroup)
    .toSorted((a, b) => sizeOf(b) - sizeOf(a) || a.name.localeCompare(b.name))[0] ?? null;

/**
 * One sentence about all clusters: that of the worst one, or that all are healthy.
 * @param ofHosts those of them that stand for hosts
 */
export const useHeadline = (
  clusters: readonly ClusterRowDto[],
  ofHosts: readonly ClusterRowDto[] = [],
): Headline | null => {
  const t = useTranslations();
  const lang = useLang();
  const write = useText();
  const [worst] = worstFirst(clusters);
  if (worst === undefined) return null;
  const { level, summary } = worst.verdict;
  const said = { level, sentence: write(summary.title) };
  if (clusters.length === 1 && isLargeGroup(worst)) return { ...said, lede: t('fleet.no-quorum') };
  if (hasNews(worst)) return { ...said, lede: '' };
  const checks = clusters.filter((each) => isCheck(each) && !ofHosts.includes(each)).length;
  const counts = {
    cluster: clusters.length - checks - ofHosts.length,
    check: checks,
    host: ofHosts.reduce((sum, job) => sum + sizeOf(job), 0),
  };
  const things = new Intl.ListFormat(lang === 'en' ? 'en-GB' : lang).format(
    Object.entries(counts).flatMap(([kind, count]) =>
      count === 0 ? [] : t('ui.heading.count', { kind, count }),
    ),
  );
  const all =
    clusters.length === 1
      ? t('ui.heading.one-well', { name: worst.name })
      : counts.cluster === clusters.length
        ? t('ui.heading.all-agree', { count: clusters.length })
        : t('ui.heading.all-well', { things });
  const weakest = clusters
    .flatMap(({ name, quorum }) => (quorum === null ? [] : [{ name, margin: quorum.margin.pessimistic }]))
    .toSorted((a, b) => a.margin - b.margin)[0];
  return {
    level,
    sentence: all,
    lede:
      weakest === undefined
        ? ''
        : t('ui.heading.weakest', { name: weakest.name, margin: Math.max(0, weakest.margin) }),
  };
};

import { useTranslations } from '#components/translations.tsx';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import type { Level } from '#lib/model/clusters/node.ts';
import { isFleet } from '#lib/view/topology/fleet.ts';

import { useVerdictTexts } from './verdict-text.ts';

const RANK: Readonly<Record<Level, number>> = { lost: 0, 'at-risk': 1, degraded: 2, unknown: 3, healthy: 4 };

/** Sorts clusters worst first. Clusters with the same level keep their order. */
export const worstFirst = (clusters: readonly ClusterRowDto[]): ClusterRowDto[] =>
  clusters.toSorted((a, b) => RANK[a.verdict.level] - RANK[b.verdict.level]);

interface Headline {
  readonly level: Level;
  readonly sentence: string;
  readonly lede: string;
}

/** The number of its nodes. */
export const sizeOf = ({ summary }: ClusterRowDto): number =>
  Object.values(summary.nodes).reduce((sum, count) => sum + count, 0);

const isLargeGroup = (cluster: ClusterRowDto): boolean =>
  cluster.protocol === 'none' && isFleet(sizeOf(cluster));

/** The largest group without consensus, if it is too large for a row in the table; otherwise null. */
export const largestFleet = (clusters: readonly ClusterRowDto[]): ClusterRowDto | null =>
  clusters
    .filter(isLargeGroup)
    .toSorted((a, b) => sizeOf(b) - sizeOf(a) || a.name.localeCompare(b.name))[0] ?? null;

/** One sentence about all clusters: that of the worst one, or that all are healthy, after problems that don't affect this. */
export const useHeadline = (clusters: readonly ClusterRowDto[]): Headline | null => {
  const t = useTranslations();
  const { verdictText: textOf, newsText: newsOf, between } = useVerdictTexts();
  const [worst] = worstFirst(clusters);
  if (worst === undefined) return null;
  const { level } = worst.verdict;
  const { sentence, lede: reason } = textOf(worst.verdict);
  if (clusters.length === 1 && isLargeGroup(worst))
    return { level, sentence, lede: `${reason} ${t('fleet.no-quorum')}`.trim() };
  const well = clusters.filter((cluster) => cluster.verdict.level === 'healthy').length;
  if (level !== 'healthy')
    return {
      level,
      sentence,
      lede: t('ui.heading.some', { well, count: clusters.length, worst: reason }),
    };
  const news = clusters.filter(({ verdict }) => verdict.diagnosis !== null);
  const all =
    clusters.length === 1
      ? t('ui.heading.one-well', { name: worst.name })
      : t('ui.heading.all-agree', { count: clusters.length });
  if (news.length > 0) {
    const texts = news.map(({ verdict }) => newsOf(verdict));
    return {
      level,
      sentence: [...texts.map((each) => each.sentence), all].join(between),
      lede: texts.map((each) => each.lede).join(between),
    };
  }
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

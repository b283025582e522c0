import { useTranslations } from '#components/translations.tsx';
import type { SiteRowDto } from '#lib/sites/api/schema.ts';

export const sumOf = (counts: Readonly<Record<string, number>>): number =>
  Object.values(counts).reduce((sum, count) => sum + count, 0);

/** A link to a page of a site, if the site has told its address. */
export const SiteLink = ({ url, children }: { url: string | null; children: string }) =>
  url === null ? (
    children
  ) : (
    <a href={url} rel="noreferrer" className="quiet text-ink">
      {children}
    </a>
  );

/** In milliseconds. Ages aren't known more precisely. */
export const wholeSeconds = (ms: number): number => Math.max(1, Math.round(ms / 1000)) * 1000;

export const Age = ({ ms }: { ms: number | null }) => {
  const t = useTranslations();
  return ms === null ? '–' : t('ui.age', { ageMs: wholeSeconds(ms) });
};

/** The most important sentence about a site. */
export const useSiteText = (): ((site: SiteRowDto) => string) => {
  const t = useTranslations();
  return ({ state, level, clusters: [worst], counts }) => {
    if (state !== 'current') return t(`sites.state.${state}`);
    if (worst === undefined) return t('ui.heading.nothing');
    if (level !== 'healthy' || worst.text !== '') return worst.text;
    const count = counts.clusters.healthy;
    return count === 1
      ? t('ui.heading.one-well', { name: worst.name })
      : t('ui.heading.all-agree', { count });
  };
};

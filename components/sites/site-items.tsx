import { AlertMark } from '#components/alerts/marks.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { StatusMark } from '#components/marks/state.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { SiteItemDto } from '#lib/sites/api/schema.ts';

import { SiteLink, wholeSeconds } from './marks.tsx';

/** Clusters, alerts or incidents of sites, each with the age of its state. */
export const SiteItems = ({
  title,
  items,
  omitted,
  namesSites = false,
}: {
  title: string;
  items: readonly SiteItemDto[];
  omitted: number;
  namesSites?: boolean;
}) => {
  const t = useTranslations();
  if (items.length === 0) return null;
  return (
    <section className="@container mb-6 min-w-0">
      <SectionHead title={title} />
      <ul>
        {items.map((item, i) => (
          <li key={i} className="flex items-start gap-x-3 border-b border-line py-1.5 @max-md:flex-wrap">
            <span className="flex w-24 shrink-0">
              {'level' in item ? (
                <StatusMark status={item.status} />
              ) : (
                <AlertMark alert={{ state: 'firing', severity: item.severity }} />
              )}
            </span>
            <span className="min-w-0 wrap-anywhere @max-md:order-last @max-md:w-full">
              {namesSites && <b className="font-strong">{item.site} · </b>}
              <SiteLink url={item.url}>{item.name}</SiteLink> <span className="text-ink-2">{item.text}</span>
            </span>
            <span className="ml-auto whitespace-nowrap text-ink-2">
              {t('sites.lasting', { spanMs: wholeSeconds(item.ageMs) })}
            </span>
          </li>
        ))}
      </ul>
      {omitted > 0 && <p className="mt-2 text-ink-2">{t('sites.omitted', { count: omitted })}</p>}
    </section>
  );
};

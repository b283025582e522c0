import { Button } from '#components/marks/button.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useTranslations } from '#components/translations.tsx';

import { sumOf } from './marks.tsx';
import type { SiteList } from './use-sites.ts';

/** The heading, search and paging around a table of sites. */
export const SiteSection = ({ list, children }: { list: SiteList; children: React.ReactNode }) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  const { data, error, search, setSearch, more, showMore } = list;
  return (
    <section className="mb-6" data-testid="sites">
      <SectionHead title={t('sites.title')} className="items-center">
        {data !== undefined && (search !== '' || sumOf(data.counts.sites) > 1) && (
          <input
            type="search"
            className="field ml-auto w-56"
            aria-label={t('sites.search')}
            placeholder={t('sites.search')}
            value={search}
            onChange={({ target }) => setSearch(target.value)}
          />
        )}
      </SectionHead>
      {isPast ? <p className="text-ink-2">{t('sites.past')}</p> : children}
      <Failure message={error?.message} />
      {!isPast && data === undefined && error === undefined && <div className="skeleton h-24" />}
      {data?.found === 0 && search !== '' && <p className="mt-2 text-ink-2">{t('sites.none-found')}</p>}
      {more > 0 && (
        <Button className="mt-2" onClick={showMore}>
          {t('ui.show-more', { count: more })}
        </Button>
      )}
    </section>
  );
};

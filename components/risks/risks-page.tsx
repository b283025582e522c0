'use client';

import { useRef } from 'react';

import { EmbedButton } from '#components/actions/snippet-dialog.tsx';
import { Button } from '#components/marks/button.tsx';
import { glyphOfMark } from '#components/marks/glyphs.tsx';
import { Failure, Loading } from '#components/shell/failure.tsx';
import { Lead } from '#components/shell/headline.tsx';
import { risksHref } from '#components/shell/hrefs.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { useOptions } from '#components/shell/use-options.ts';
import { useRowKeys } from '#components/shell/use-row-keys.ts';
import { useTranslate, useTranslations } from '#components/translations.tsx';
import type { RisksDto } from '#lib/risks/api/schema.ts';
import { risksHeadline } from '#lib/status/summaries/risks.ts';

import { RiskRow } from './risk-row.tsx';
import { useRisks } from './use-risks.ts';

const PAGE = 50;
const MAX_LISTED = 1000;

const Head = ({ listing, children }: { listing: RisksDto | null; children: React.ReactNode }) => {
  const { mark, title } = risksHeadline(listing);
  return (
    <Lead glyph={glyphOfMark(mark)} headline={useTranslate()(title)} className="min-w-0 flex-1">
      <div className="lede col-start-2 mt-1 empty:hidden">{children}</div>
    </Lead>
  );
};

/** Limits that are near and standing risks, the most urgent first. */
export const RisksPage = () => {
  const t = useTranslations();
  const { isPast } = useInstant();
  const { options, setOptions } = useOptions();
  const cluster = options.get('cluster') || null;
  const limit = Math.min(MAX_LISTED, Math.max(PAGE, Math.floor(Number(options.get('show'))) || PAGE));
  const { data, error, refresh } = useRisks({ cluster, limit });
  useRowKeys('[data-risk]', useRef(null));
  if (isPast)
    return (
      <Head listing={null}>
        <p>{t('risks.past-note')}</p>
        <Button className="mt-3" onClick={() => setOptions({ at: null })}>
          {t('risks.show-present')}
        </Button>
      </Head>
    );
  if (data === undefined)
    return (
      <Loading error={error}>
        <div className="skeleton h-14 max-w-2xl" />
        <div className="skeleton h-96" />
      </Loading>
    );
  const { at, counts, risks } = data;
  const unlisted = counts.open + counts.accepted - risks.length;
  return (
    <>
      <div className="mb-4 flex items-start gap-x-6">
        <Head listing={data}>
          {cluster !== null && (
            <p>
              {t('risks.only-of', { cluster })}{' '}
              <Link href={risksHref()} className="quiet">
                {t('risks.show-all')}
              </Link>
            </p>
          )}
          {risks.length === 0 && (
            <p>
              {t('risks.empty')}{' '}
              <Link href="/help/risks" className="quiet">
                {t('risks.what-is-checked')}
              </Link>
            </p>
          )}
        </Head>
        <span className="wide">
          <EmbedButton panel="risks" cluster={cluster} />
        </span>
      </div>
      <Failure message={error?.message} className="mb-3" />
      {risks.length > 0 && (
        <ul className="@container border-t border-line-2" aria-label={t('risks.title')}>
          {risks.map((risk) => (
            <RiskRow key={risk.id} risk={risk} at={at} onChange={refresh} />
          ))}
        </ul>
      )}
      {unlisted > 0 && limit < MAX_LISTED && (
        <Button className="mt-3" onClick={() => setOptions({ show: String(limit + PAGE) })}>
          {t('ui.show-more', { count: Math.min(PAGE, unlisted) })}
        </Button>
      )}
    </>
  );
};

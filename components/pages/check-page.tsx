'use client';

import { NodePage } from '#components/node/node-page.tsx';
import { Lead } from '#components/shell/headline.tsx';
import { clusterHref } from '#components/shell/hrefs.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { hasNodes, useSnapshot } from '#components/shell/live.ts';
import { useTranslations } from '#components/translations.tsx';
import { checkIn } from '#lib/model/titles.ts';

import { CheckFacts } from '#components/checks/check-facts.tsx';
import { TargetButtons } from '#components/checks/target-buttons.tsx';

const Paused = ({ id }: { id: string }) => {
  const t = useTranslations();
  return (
    <>
      <Lead glyph="unknown" headline={t('checks.paused', { cluster: id })} className="mb-5">
        <p className="lede col-start-2 mt-1">{t('checks.paused-lede')}</p>
        <div className="col-start-2 mt-3 flex flex-wrap gap-2">
          <TargetButtons id={id} />
        </div>
      </Lead>
      <dl className="flex flex-wrap gap-x-8 gap-y-3 border-t border-line-2 py-2.5">
        <CheckFacts id={id} />
      </dl>
    </>
  );
};

/** A check of one address: the page of its node, or that it is paused. */
export const CheckPage = ({ id }: { id: string }) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  const snapshot = useSnapshot();
  const check = checkIn(snapshot.naming, id);
  // It may have had another address at a past time.
  const node = isPast
    ? snapshot.nodes.values().find(({ clusters }) => clusters.some((each) => each.id === id))?.id
    : check?.node;
  if (node === null) return <Paused id={id} />;
  if (node !== undefined) return <NodePage id={node} />;
  if (!hasNodes(snapshot)) return <div className="skeleton h-56" />;
  const isGroup = snapshot.clusters.some((each) => each.id === id);
  return (
    <Lead glyph="unknown" headline={t(isGroup ? 'checks.several' : 'checks.unmonitored', { cluster: id })}>
      <Link href={isGroup ? clusterHref(id) : '/'} className="btn col-start-2 mt-3 justify-self-start">
        {isGroup ? t('alerts.open-cluster', { cluster: id }) : t('ui.to-overview')}
      </Link>
    </Lead>
  );
};

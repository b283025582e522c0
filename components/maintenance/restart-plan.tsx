import { SectionHead } from '#components/marks/section-head.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { useText, useTranslations } from '#components/translations.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';
import { address } from '#lib/view/api.ts';

import { AnswerMark, NoAnswer } from './answer.tsx';
import { useCurrent } from './use-current.ts';

const ROW = 'flex flex-wrap items-center gap-x-2 border-t border-line py-1 wrap-anywhere';

/** The order to restart a cluster's members in, and the places that it can't do without. Only for the present. */
export const RestartPlan = ({ cluster }: { cluster: ClusterDto }) => {
  const t = useTranslations();
  const text = useText();
  const { isPast } = useInstant();
  const { data, error } = useCurrent(
    isPast ? null : address('/api/clusters/{cluster}/restart-plan', { cluster: cluster.id }),
  );
  const hasOrder = cluster.protocol !== 'none';
  const points = data?.singlePoints;
  if (isPast || (!hasOrder && (points ?? []).length === 0)) return null;
  return (
    <div className="my-3.5 grid grid-cols-1 gap-x-10 gap-y-4 border-t border-line-2 pt-3 xl:grid-cols-[minmax(0,620px)_minmax(0,1fr)]">
      {hasOrder && (
        <section data-testid="restart-order">
          <SectionHead title={t('stop.order')} note={t('stop.order-note')} />
          {data === undefined && <NoAnswer error={error} />}
          <ol>
            {data?.order.map(({ node, answer, reason, stopsLeader }, i) => (
              <li key={node} className={ROW}>
                <span className="min-w-4 text-ink-3">{i + 1}</span>
                <Link href={nodeHref(node)} prefetch={false} className="font-strong">
                  <Name kind="node" id={node} />
                </Link>
                {stopsLeader && <span className="tag">{t('ui.role.leader')}</span>}
                <span className="ml-auto text-12">
                  <AnswerMark answer={answer} />
                </span>
                {answer !== 'yes' && <span className="note w-full pl-6">{text(reason)}</span>}
              </li>
            ))}
          </ol>
        </section>
      )}
      {points !== undefined && (
        <section data-testid="single-points">
          <SectionHead title={t('stop.points')} note={t('stop.points-note')} />
          {(points ?? []).length === 0 && (
            <p className="text-ink-2">{t(points === null ? 'stop.points-unknown' : 'stop.points-none')}</p>
          )}
          <ul>
            {points?.map(({ kind, name, reason }) => (
              <li key={`${kind} ${name}`} className={ROW}>
                <b>{t(`place.${kind}`, { name })}</b> <span className="note">{text(reason)}</span>
              </li>
            ))}
          </ul>
        </section>
      )}
    </div>
  );
};

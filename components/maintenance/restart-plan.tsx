import { Glyph } from '#components/marks/glyphs.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { RestartPlanDto } from '#lib/maintenance/api/schema.ts';

import { NoAnswer } from './answer.tsx';
import type { Current } from './use-current.ts';

/** The order to restart a cluster's members in, and the places that it can't do without. */
export const RestartPlan = ({ plan: { data, error } }: { plan: Current<RestartPlanDto> }) => {
  const t = useTranslations();
  if (data === undefined) return <NoAnswer error={error} />;
  const { order, singlePoints: points } = data;
  return (
    <>
      {order.length > 0 && (
        <section className="border-t border-line pt-3" data-testid="restart-order">
          <h3 className="font-head">{t('stop.order')}</h3>
          <p className="note mb-1">{t('stop.order-note')}</p>
          <ol className="list-inside list-decimal marker:text-ink-3">
            {order.map(({ node, stopsLeader }) => (
              <li key={node}>
                <Name kind="node" id={node} /> {stopsLeader && <Glyph name="leader" />}
              </li>
            ))}
          </ol>
        </section>
      )}
      <section className="border-t border-line pt-3" data-testid="single-points">
        <h3 className="font-head">{t('stop.points')}</h3>
        <p className="note mb-1">
          {t(
            points === null
              ? 'stop.points-unknown'
              : points.length === 0
                ? 'stop.points-none'
                : 'stop.points-note',
          )}
        </p>
        <ul className="flex flex-wrap gap-x-4">
          {points?.map(({ kind, name, reason }) => (
            <li key={`${kind} ${name}`} title={reason.text}>
              {t(`place.${kind}`, { name })}
            </li>
          ))}
        </ul>
      </section>
    </>
  );
};

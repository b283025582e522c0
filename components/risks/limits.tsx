import { useLatest } from '#components/charts/use-latest.ts';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { risksHref } from '#components/shell/hrefs.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { Pending } from '#components/shell/opening.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useText, useTranslations } from '#components/translations.tsx';
import { roughSpan, usedPercent } from '#lib/model/risks/figures.ts';
import type { LimitDto } from '#lib/risks/api/schema.ts';
import type { NodeRowDto } from '#lib/status/schema.ts';
import { address } from '#lib/view/api.ts';
import { getJson } from '#lib/view/client/http.ts';
import { amountText } from '#lib/view/risks/amount-text.ts';

import { REFRESH_MS } from './use-risks.ts';

const MAX_SHOWN = 12;
/** Each takes a request. */
const MAX_NODES = 20;
const NEAR_SHARE = 0.9;

const Use = ({ limit, at }: { limit: LimitDto; at: string }) => {
  const t = useTranslations();
  const lang = useLang();
  const { clock } = useTimes();
  const { unit, allowed, usedShare, forecast } = limit;
  if (unit === 'expiry') return forecast && t('limits.valid-until', { time: clock(forecast.fullAt) });
  const leftMs = forecast === null ? 0 : Date.parse(forecast.fullAt) - Date.parse(at);
  const isConfirmed = forecast?.isConfirmed === true;
  const percent = usedPercent(limit);
  return (
    <>
      <span className="flex items-center gap-2">
        <svg width="50" height="6" aria-hidden="true" className="flex-none">
          <rect x=".5" y=".5" width="49" height="5" fill="none" stroke="var(--line-2)" />
          <rect
            width={Math.min(100, percent) / 2}
            height="6"
            fill={usedShare >= NEAR_SHARE ? 'var(--st-suspect)' : 'var(--role-follower)'}
          />
        </svg>
        {t('limits.share-of', { percent, allowed: amountText(allowed, unit, lang) })}
      </span>
      {leftMs > 0 && (
        <Link href={risksHref()} prefetch={false} className="quiet text-12">
          {t(isConfirmed ? 'limits.runs-out' : 'limits.may-run-out', { leftMs: roughSpan(leftMs) })}
        </Link>
      )}
    </>
  );
};

/** The fullest limits of some nodes, and whether a disk is unknown. Limits are only known for the present. */
export const Limits = ({
  nodes,
  className = '',
}: {
  nodes: readonly Pick<NodeRowDto, 'id' | 'state'>[];
  className?: string;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const write = useText();
  const { isPast } = useInstant();
  const ids = nodes.map(({ id }) => id).toSorted();
  const isRead = !isPast && ids.length > 0 && ids.length <= MAX_NODES;
  const { data, error, isLoading } = useLatest(
    isRead ? ['limits', ids, lang] : null,
    null,
    () => Promise.all(ids.map((node) => getJson(address('/api/limits', { node, lang })))),
    REFRESH_MS,
  );
  if (!isRead) return null;
  if (isLoading && error === undefined) return <Pending />;
  const answers = data ?? [];
  const limits = new Map(
    answers.flatMap(({ at, limits }) => limits.map((limit) => [limit.id, { at, limit }])),
  )
    .values()
    .toArray()
    .sort((a, b) => b.limit.usedShare - a.limit.usedShare);
  // A node that is down reports nothing, whatever it can.
  const lacksDisk = nodes.every(
    ({ id, state }) => state === 'up' && answers.some(({ withoutDisk }) => withoutDisk.includes(id)),
  );
  if (limits.length === 0 && !lacksDisk && error === undefined) return null;
  return (
    <section className={className} data-testid="limits">
      <SectionHead
        title={t('limits.title')}
        {...(limits.length > MAX_SHOWN && { note: t('limits.fullest', { count: MAX_SHOWN }) })}
      />
      <Failure message={error?.message} />
      {limits.length > 0 && (
        <dl className="flex flex-wrap gap-x-8 gap-y-3">
          {limits.slice(0, MAX_SHOWN).map(({ at, limit }) => (
            <div key={limit.id} className="min-w-0" data-limit={limit.resource}>
              <dt className="note wrap-anywhere first-letter:uppercase">
                {write(limit.name)}
                {ids.length > 1 && limit.nodes.length === 1 && (
                  <>
                    {' · '}
                    <Name kind="node" id={limit.nodes.join()} />
                  </>
                )}
              </dt>
              <dd>
                <Use limit={limit} at={at} />
              </dd>
            </div>
          ))}
        </dl>
      )}
      {lacksDisk && (
        <p className="note mt-2">
          {t('limits.without-disk')}{' '}
          <Link href="/help/risks#hosts-and-volumes" className="quiet">
            {t('limits.add-source')}
          </Link>
        </p>
      )}
    </section>
  );
};

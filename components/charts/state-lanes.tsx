import { useInstant } from '#components/shell/instant.tsx';
import { useJson } from '#components/shell/read.ts';
import { useNow } from '#components/shell/use-now.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { Ms } from '#lib/model/time.ts';

import { LaneBar } from './lane-bar.tsx';
import { TimeAxis } from './time-axis.tsx';
import { timeScale } from './time-scale.ts';
import { useWidth } from './use-width.ts';

const LABEL = 110;
const ROW = 30;
const REFRESH_MS = 5000;

/** Node states over a range that ends at the page's time, one lane per node. Gaps are missing observations. */
export const StateLanes = ({
  of,
  spanMs,
}: {
  /** One node, or all members of a cluster, which share one lane with `merge`. */
  of: { readonly node: string } | { readonly cluster: string; readonly merge?: 'worst' };
  spanMs: Ms;
}) => {
  const t = useTranslations();
  const now = useNow();
  const [box, width] = useWidth<HTMLDivElement>();
  const { isPast } = useInstant();
  const to = isPast ? now : Math.ceil(now / REFRESH_MS) * REFRESH_MS;
  const { data } = useJson(
    now === 0
      ? null
      : address('/api/timeline', {
          from: new Date(Math.max(0, to - spanMs)).toISOString(),
          to: new Date(to).toISOString(),
          kinds: ['state'],
          ...of,
        }),
    { keepPreviousData: true },
  );
  if (data === undefined) return <div className="skeleton" style={{ height: ROW * 3 }} />;
  const { lanes } = data;
  if (lanes.every(({ segments }) => segments.length === 0))
    return <p className="text-ink-3">{t('ui.no-data')}</p>;
  const height = lanes.length * ROW;
  const scale = timeScale(now - spanMs, now, LABEL, Math.max(LABEL + 1, width - 1));
  return (
    <div ref={box} className="w-full min-w-0">
      {width > LABEL && (
        <svg width={width} height={height + 22} className="block" role="img" aria-label={t('ui.state')}>
          <TimeAxis scale={scale} top={0} bottom={height} />
          {lanes.map((lane, row) => (
            <g key={lane.subject} transform={`translate(0 ${row * ROW})`}>
              <text x="0" y="22" fontSize="12" fill="var(--ink-2)">
                {lane.subject === '' ? t('ui.nodes') : lane.subject.slice(0, 16)}
              </text>
              <path d={`M${LABEL} ${ROW - 3.5}H${width}`} stroke="var(--line)" />
              {lane.segments.map((segment, i) => {
                if (Date.parse(segment.from) > now) return null; // stale data, while the selected time loads
                const isLast = i === lane.segments.length - 1;
                const stands = isLast && Date.parse(segment.to) >= to - 2 * REFRESH_MS;
                return (
                  <LaneBar
                    key={segment.from}
                    word={segment.value}
                    from={scale.x(Date.parse(segment.from))}
                    to={stands ? scale.right : scale.x(Date.parse(segment.to))}
                    base={ROW - 4}
                  />
                );
              })}
            </g>
          ))}
        </svg>
      )}
    </div>
  );
};

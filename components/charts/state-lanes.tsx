import { useShortNames } from '#components/marks/short-name.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { LoadingChart } from '#components/shell/failure.tsx';
import { useNow } from '#components/shell/use-now.ts';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import { shownValue } from '#lib/model/clusters/shown.ts';
import { address } from '#lib/view/api.ts';
import { getJson } from '#lib/view/client/http.ts';
import type { Ms } from '#lib/model/time.ts';

import { labelColumn } from './label-column.ts';
import { LaneBar } from './lane-bar.tsx';
import { TimeAxis } from './time-axis.tsx';
import { timeScale } from './time-scale.ts';
import { useLatest } from './use-latest.ts';
import { useWidth } from './use-width.ts';
import { useZoom } from './use-zoom.tsx';

const LEAST_LEFT = 132;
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
  const instant = useInstant();
  const { data, error, isLoading } = useLatest(
    ['states', of, spanMs],
    null,
    async () => {
      const to = instant.now();
      const range = {
        from: new Date(Math.max(0, to - spanMs)).toISOString(),
        to: new Date(to).toISOString(),
      };
      const { lanes } = await getJson(address('/api/timeline', { ...range, kinds: ['state'], ...of }));
      return { lanes, to };
    },
    REFRESH_MS,
  );
  const nameOf = useNameOf();
  const ids = data?.lanes.map(({ subject }) => subject) ?? [];
  const { widthPx: left, maxChars } = labelColumn(
    ids.map((id) => nameOf('node', id)),
    width,
    LEAST_LEFT,
  );
  const names = useShortNames(ids, maxChars, 'node');
  const scale = timeScale(now - spanMs, now, left, Math.max(left + 1, width - 1));
  const zoom = useZoom(scale);
  if (data === undefined || isLoading || error !== undefined)
    return <LoadingChart error={error} className="h-[52px]" />;
  const { lanes, to } = data;
  if (lanes.every(({ segments }) => segments.length === 0))
    return <p className="text-ink-3">{t('ui.no-data')}</p>;
  const height = lanes.length * ROW;
  return (
    <div ref={box} className="w-full min-w-0">
      {width > left && (
        <svg
          width={width}
          height={height + 22}
          className="block"
          role="img"
          aria-label={t('ui.state')}
          {...zoom.handlers}
        >
          <TimeAxis scale={scale} top={0} bottom={height} />
          {lanes.map((lane, row) => (
            <g key={lane.subject} transform={`translate(0 ${row * ROW})`}>
              <text x="0" y="22" fontSize="12" fill="var(--ink-2)" data-name={lane.subject}>
                {lane.subject === '' ? t('ui.nodes') : names.get(lane.subject)}
              </text>
              <path d={`M${left} ${ROW - 3.5}H${width}`} stroke="var(--line)" />
              {lane.segments.map((segment, i) => {
                const isLast = i === lane.segments.length - 1;
                const stands = isLast && Date.parse(segment.to) >= to - 2 * REFRESH_MS;
                return (
                  <LaneBar
                    key={segment.from}
                    word={shownValue(segment)}
                    from={scale.x(Date.parse(segment.from))}
                    to={stands ? scale.right : scale.x(Date.parse(segment.to))}
                    base={ROW - 4}
                  />
                );
              })}
            </g>
          ))}
          {zoom.selection}
        </svg>
      )}
    </div>
  );
};

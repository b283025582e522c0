import { createContext, use, useId, useMemo } from 'react';

import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import type { Ms } from '#lib/model/time.ts';
import { address } from '#lib/view/api.ts';

import type { TimeScale } from './time-scale.ts';

const STARTS = 100;
/** In pixels. */
const LABEL_WIDTH = 170;

const DowntimesContext = createContext<readonly { readonly from: Ms; readonly to: Ms }[]>([]);

/** Tells the charts of a page when Quorate wasn't running. */
export const DowntimesProvider = ({ children }: React.PropsWithChildren) => {
  const lastStart = useSnapshot().events.find(({ kind }) => kind === 'monitor.started')?.id;
  const { data } = useRead(
    address('/api/events', { kind: ['monitor.started'], limit: STARTS }),
    0,
    lastStart,
  );
  const downtimes = useMemo(
    () =>
      (data?.events ?? []).flatMap(({ at, detail: { lastAliveAt } }) =>
        typeof lastAliveAt === 'number' ? { from: lastAliveAt, to: Date.parse(at) } : [],
      ),
    [data],
  );
  return <DowntimesContext value={downtimes}>{children}</DowntimesContext>;
};

/** Hatches the times at which Quorate wasn't running, so that an empty lane isn't taken for a calm one. */
export const Downtimes = ({ scale, top, bottom }: { scale: TimeScale; top: number; bottom: number }) => {
  const t = useTranslations();
  const pattern = useId();
  const bands = use(DowntimesContext)
    .map(({ from, to }) => ({ x: scale.x(from), width: scale.x(to) - scale.x(from) }))
    .filter(({ width }) => width >= 1);
  if (bands.length === 0) return null;
  return (
    <g data-testid="downtimes">
      <title>{t('ui.downtime')}</title>
      <pattern id={pattern} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <path d="M3 0V6" stroke="var(--line-2)" />
      </pattern>
      {bands.map(({ x, width }) => (
        <g key={x}>
          <rect x={x} y={top} width={width} height={bottom - top} fill={`url(#${pattern})`} />
          {width > LABEL_WIDTH && (
            <text
              x={x + width / 2}
              y={(top + bottom) / 2 - 4}
              textAnchor="middle"
              fontSize="11"
              fill="var(--ink-2)"
            >
              {t('ui.downtime')}
            </text>
          )}
        </g>
      ))}
    </g>
  );
};

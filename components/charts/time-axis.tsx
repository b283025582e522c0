import { useInstant } from '#components/shell/instant.tsx';
import { useLang, useTimeZone, useTranslations } from '#components/translations.tsx';
import { axisTime } from '#lib/view/format/time.ts';

import { Downtimes } from './downtimes.tsx';
import type { TimeScale } from './time-scale.ts';
import { ticksOf } from './time-scale.ts';

/** Grid lines at round times with their labels below, and a solid line at the end of the range. */
export const TimeAxis = ({
  scale,
  top,
  bottom,
  hasRoom = false,
}: {
  scale: TimeScale;
  top: number;
  bottom: number;
  /** Whether there is room to the right of the plot. */
  hasRoom?: boolean;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const timeZone = useTimeZone();
  const { isPast } = useInstant();
  const isBeside = hasRoom && !isPast; // a timestamp doesn't fit there
  return (
    <g>
      <Downtimes {...{ scale, top, bottom }} />
      {ticksOf(scale, timeZone).map((at) => (
        <g key={at}>
          <path d={`M${scale.x(at)} ${top}V${bottom}`} stroke="var(--grid)" />
          {scale.x(at) < scale.right - (isBeside ? 24 : 72) && scale.x(at) > scale.left + 12 && (
            <text x={scale.x(at)} y={bottom + 17} textAnchor="middle" fontSize="11" fill="var(--ink-3)">
              {axisTime(at, scale.stepMs, lang, timeZone)}
            </text>
          )}
        </g>
      ))}
      <path d={`M${scale.right} ${top}V${bottom}`} stroke="var(--ink)" strokeWidth="1.5" />
      <text
        x={isBeside ? scale.right + 6 : scale.right}
        y={bottom + 17}
        textAnchor={isBeside ? 'start' : 'end'}
        fontSize="11"
        fill="var(--ink)"
      >
        {isPast ? axisTime(scale.to, 1000, lang, timeZone) : t('ui.now')}
      </text>
    </g>
  );
};

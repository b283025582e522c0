import { useId } from 'react';

import { useTranslations } from '#components/translations.tsx';
import type { Ms } from '#lib/model/time.ts';
import type { SensitivityDto } from '#lib/status/schema.ts';

const WEEK_MS: Ms = 7 * 86_400_000;
const BAR_PX = 56;

interface Props {
  report: SensitivityDto;
  pickedMs: Ms | null;
  onPick: (silenceMs: Ms) => void;
}

/** Compares the current limit with the picked one, or else with the shortest one without false alarms. */
const Summary = ({ report, pickedMs }: Omit<Props, 'onPick'>) => {
  const t = useTranslations();
  const { recordedMs, downAfterMs, falseAlarms, limits } = report;
  const other = limits.find((limit) =>
    pickedMs === null ? falseAlarms > 0 && limit.falseAlarms === 0 : limit.silenceMs === pickedMs,
  );
  const sentences = downAfterMs === null ? [] : [t('sensitivity.now', { downAfterMs })];
  if (recordedMs === 0) sentences.push(t('sensitivity.no-record'));
  else {
    const span = recordedMs < WEEK_MS ? 'part' : 'week';
    if (downAfterMs !== null)
      sentences.push(t('sensitivity.happened', { count: falseAlarms, span, recordedMs }));
    if (other !== undefined && other.silenceMs !== downAfterMs)
      sentences.push(t('sensitivity.with', { silenceMs: other.silenceMs, count: other.falseAlarms }));
    if (span === 'part') sentences.push(t('sensitivity.short-record'));
  }
  return <p>{sentences.join(' ')}</p>;
};

/** Fits above a narrow bar. */
const shortCount = (count: number): string => (count < 1000 ? String(count) : `${Math.round(count / 1000)}k`);

/** The false alarms that each limit of silence would have caused. Each bar is a radio button that picks its limit. */
export const LimitChart = ({ report, pickedMs, onPick }: Props) => {
  const t = useTranslations();
  const group = useId();
  const isRecorded = report.recordedMs > 0;
  const most = Math.max(1, ...report.limits.map(({ falseAlarms }) => falseAlarms));
  return (
    <>
      <fieldset className="min-w-0">
        <legend className="note mb-1">{t('sensitivity.chart')}</legend>
        <div className="flex text-center text-11 tabular-nums">
          {report.limits.map(({ silenceMs, falseAlarms: count }) => (
            <label
              key={silenceMs}
              className="relative flex min-w-0 flex-1 flex-col justify-end text-ink-2 hover:bg-hover has-checked:font-semibold has-checked:text-ink"
            >
              <input
                type="radio"
                className="absolute inset-0 size-full cursor-pointer appearance-none rounded-sm border-ink checked:border"
                name={group}
                aria-label={
                  isRecorded
                    ? t('sensitivity.point', { silenceMs, count })
                    : t('sensitivity.unknown-point', { silenceMs })
                }
                checked={silenceMs === pickedMs}
                onChange={() => onPick(silenceMs)}
              />
              <span className="pt-1">{isRecorded ? shortCount(count) : '?'}</span>
              {/* The scale is logarithmic, so that one alarm shows beside hundreds. */}
              <span
                className="mx-1 bg-suspect"
                style={{ height: isRecorded ? (BAR_PX * Math.log1p(count)) / Math.log1p(most) : 0 }}
              />
              <span className="border-t border-line-2 py-1">{silenceMs / 1000}</span>
            </label>
          ))}
        </div>
        <p className="note text-right">{t('sensitivity.axis')}</p>
      </fieldset>
      <Summary report={report} pickedMs={pickedMs} />
    </>
  );
};

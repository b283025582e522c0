import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { roughSpan, usedPercent } from '#lib/model/risks/figures.ts';
import type { LimitDto } from '#lib/risks/api/schema.ts';
import { plotOf } from '#lib/view/risks/limit-plot.ts';
import type { Point } from '#lib/view/risks/limit-plot.ts';
import { amountText } from '#lib/view/risks/amount-text.ts';

const WIDTH = 260;
const HEIGHT = 48;
/** Room for the dots at the edges. */
const EDGE = 4;

const xOf = (x: number): number => Number((x * (WIDTH - EDGE)).toFixed(1));
const yOf = (y: number): number => Number((HEIGHT - y * (HEIGHT - EDGE)).toFixed(1));
const lineOf = (points: readonly Point[]): string => points.map(([x, y]) => `${xOf(x)},${yOf(y)}`).join(' ');
const areaOf = (run: readonly Point[]): string =>
  lineOf([[run[0]?.[0] ?? 0, 0], ...run, [run.at(-1)?.[0] ?? 0, 0]]);

/** How a limit has been used, and where that leads. A forecast that isn't confirmed is dotted and gray. */
export const LimitChart = ({ limit, at }: { limit: LimitDto; at: string }) => {
  const t = useTranslations();
  const lang = useLang();
  const { clock } = useTimes();
  const { unit, used, allowed, forecast } = limit;
  if (unit === 'expiry')
    return forecast && <p className="note">{t('limits.valid-until', { time: clock(forecast.fullAt) })}</p>;
  const now = Date.parse(at);
  const plot = plotOf(limit, now);
  const isConfirmed = forecast?.isConfirmed === true;
  const color = isConfirmed ? 'var(--st-suspect)' : 'var(--ink-3)';
  const amounts = { used: amountText(used, unit, lang), allowed: amountText(allowed, unit, lang) };
  return (
    <figure className="text-11 text-ink-3" style={{ width: WIDTH }} data-testid="limit-chart">
      <figcaption className="flex justify-between gap-2">
        <span>
          <b className="text-12 text-ink">{usedPercent(limit)}%</b> {amounts.used}
        </span>
        <span>{t('limits.limit', amounts)}</span>
      </figcaption>
      <svg
        width={WIDTH}
        height={HEIGHT + 1}
        aria-hidden="true"
        className="block overflow-visible"
        fill="none"
      >
        <path d={`M0 ${HEIGHT + 0.5}H${xOf(1)}`} stroke="var(--line-2)" />
        {plot.runs.map((run, i) => (
          <g key={i}>
            <polygon points={areaOf(run)} fill="var(--role-follower)" opacity=".18" />
            <polyline points={lineOf(run)} stroke="var(--ink)" strokeWidth="1.4" strokeLinejoin="round" />
          </g>
        ))}
        <path d={`M0 ${yOf(plot.limitY)}H${xOf(1)}`} stroke="var(--threshold)" strokeDasharray="4 3" />
        {plot.ahead !== null && (
          <polyline
            points={lineOf([plot.now, plot.ahead])}
            stroke={color}
            strokeWidth={isConfirmed ? 2 : 1.6}
            strokeLinecap="round"
            strokeDasharray={isConfirmed ? undefined : '0.1 4'}
            data-forecast={isConfirmed ? 'confirmed' : 'tentative'}
          />
        )}
        <circle cx={xOf(plot.now[0])} cy={yOf(plot.now[1])} r="2.5" fill="var(--ink)" />
      </svg>
      <div className="flex justify-between gap-2">
        <span>{t('limits.ago', { spanMs: roughSpan(now - plot.from) })}</span>
        <span>
          {plot.ahead === null
            ? t('ui.now')
            : t(isConfirmed ? 'limits.ahead' : 'limits.ahead-tentative', {
                spanMs: roughSpan(plot.to - now),
              })}
        </span>
      </div>
    </figure>
  );
};

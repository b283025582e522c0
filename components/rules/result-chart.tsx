import { LineKey } from '#components/charts/line-key.tsx';
import { linesOf } from '#components/charts/lines-of.ts';
import TimeLines from '#components/charts/time-lines.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { PreviewDto } from '#lib/alerting/rules/api/schema.ts';
import { quantityText, thresholdText } from '#lib/messages/unit-text.ts';
import { knownScaleOf } from '#lib/model/units/scales.ts';

import { useSeriesNames } from './use-series-names.ts';

/** The left side of the rule's comparison over the range, with the limit that it is compared to. */
const ResultChart = ({
  preview,
  critical,
  recovery,
  unit,
  from,
  to,
}: {
  preview: PreviewDto;
  critical: PreviewDto['limit'];
  recovery: number | null;
  unit: string;
  from: number;
  to: number;
}) => {
  const lang = useLang();
  const names = useSeriesNames()(preview.series.map(({ labels }) => labels));
  const t = useTranslations();
  const instants = [
    ...new Set(preview.series.flatMap(({ points }) => points.map(([at]) => Date.parse(at)))),
  ].sort((a, b) => a - b);
  const lines = linesOf(
    preview.series.map(({ labels, points }) => {
      const values = new Map(points.map(([at, value]) => [Date.parse(at), value]));
      return { labels, values: instants.map((at) => values.get(at) ?? null) };
    }),
  ).map((line, i) => ({ ...line, name: names[i] ?? line.name }));
  const textOf = ({ op, value }: NonNullable<PreviewDto['limit']>): string =>
    `${op} ${thresholdText(value, unit, lang)}`;
  const { limit } = preview;
  const red = { stroke: 'var(--threshold)', ink: 'var(--st-down-ink)' };
  const amber = { stroke: 'var(--st-suspect-ink)', ink: 'var(--st-suspect-ink)' };
  const limits = [
    limit && {
      value: limit.value,
      text: t('ui.rules.limit', { limit: textOf(limit) }),
      ...(critical === null ? red : amber),
    },
    critical && {
      value: critical.value,
      text: t('ui.rules.critical-limit', { limit: textOf(critical) }),
      ...red,
    },
    recovery === null
      ? null
      : {
          value: recovery,
          text: t('sentence.recovery', { threshold: thresholdText(recovery, unit, lang) }),
          stroke: 'var(--ink-3)',
          ink: 'var(--ink-2)',
        },
  ].filter((each) => each !== null);
  const lastOf = (values: readonly (number | null)[]): string => {
    const last = values.at(-1);
    return last == null ? '?' : quantityText(last, unit, lang);
  };
  return (
    <>
      {/* Within the chart, the labels of near thresholds would overlap. */}
      <ul className="flex flex-wrap justify-end gap-x-4 text-12" data-testid="limits">
        {limits.map(({ text, stroke, ink }) => (
          <li key={text} className="flex items-center gap-1.5" style={{ color: ink }}>
            <span className="w-4 border-t border-dashed" style={{ borderColor: stroke }} />
            {text}
          </li>
        ))}
      </ul>
      <TimeLines
        instants={instants}
        lines={lines}
        from={from}
        to={to}
        limits={limits.map((each) => ({ ...each, text: '' }))}
        {...(knownScaleOf(unit) !== undefined && {
          tickOf: (value: number) => quantityText(value, unit, lang),
        })}
        domain={[
          (low) => Math.min(0, low, ...limits.map(({ value }) => value)),
          (high) => Math.max(high, ...limits.map(({ value }) => value * 1.1)) || 1,
        ]}
        label={t('ui.rules.result')}
      />
      <LineKey lines={lines.map((line) => ({ ...line, last: lastOf(line.values) }))} />
    </>
  );
};
export default ResultChart;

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
  unit,
  from,
  to,
}: {
  preview: PreviewDto;
  critical: PreviewDto['limit'];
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
  const limits = (
    [
      ['ui.rules.limit', preview.limit],
      ['ui.rules.critical-limit', critical],
    ] as const
  ).flatMap(([code, limit]) =>
    limit === null
      ? []
      : {
          value: limit.value,
          text: t(code, { limit: `${limit.op} ${thresholdText(limit.value, unit, lang)}` }),
          stroke: 'var(--threshold)',
          ink: 'var(--st-down-ink)',
        },
  );
  const lastOf = (values: readonly (number | null)[]): string => {
    const last = values.at(-1);
    return last == null ? '?' : quantityText(last, unit, lang);
  };
  return (
    <>
      <TimeLines
        instants={instants}
        lines={lines}
        from={from}
        to={to}
        limits={limits}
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

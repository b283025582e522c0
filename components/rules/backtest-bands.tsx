import type { LaneBand } from '#components/charts/lanes/lane.tsx';
import type { LaneRow } from '#components/charts/lanes/lanes-chart.tsx';
import { LanesChart } from '#components/charts/lanes/lanes-chart.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { PreviewDto } from '#lib/alerting/rules/api/schema.ts';
import { alertMark, bandOf } from '#lib/model/state-shapes.ts';

import { labelText } from '#components/marks/label-text.ts';
import { useSeriesNames } from './use-series-names.ts';

type Band = PreviewDto['bands'][number];

const bandsText = (bands: readonly Band[]): string =>
  bands
    .map((band) => `${labelText(band.labels)}: ${band.segments.map((segment) => segment.state).join(', ')}`)
    .join('; ');

/** When a draft would have fired over the range, above the same for the saved rule, on one axis. */
export const BacktestBands = ({
  isCritical,
  bands,
  critical,
  saved,
  from,
  to,
}: {
  /** False for a warning. */
  isCritical: boolean;
  bands: readonly Band[];
  /** Those past the critical threshold, which are drawn over the others. */
  critical: readonly Band[];
  /** Null if there is no saved rule or it is identical. */
  saved: { readonly name: string; readonly bands: readonly Band[] } | null;
  from: number;
  to: number;
}) => {
  const t = useTranslations();
  const namesOf = useSeriesNames();
  const drawn = (band: Band | undefined, severity: string): LaneBand[] =>
    (band?.segments ?? []).map((segment) => bandOf(segment, alertMark({ state: segment.state, severity })));
  const rowsOf = (id: string, name: string, own: readonly Band[], above: readonly Band[]): LaneRow[] => {
    const names = namesOf(own.map(({ labels }) => labels));
    const lanes = own.map((band, i) => {
      const labels = labelText({ ...band.labels, severity: 'critical' });
      const worse = above.find((each) => labelText(each.labels) === labels);
      return {
        id: `${id} ${i}`,
        name: names[i] ?? '',
        bands: [...drawn(band, isCritical ? 'critical' : 'warning'), ...drawn(worse, 'critical')],
      };
    });
    return [{ id, name, look: 'heading' }, ...lanes];
  };
  return (
    <LanesChart
      rows={[
        ...rowsOf('draft', t('ui.rules.this'), bands, critical),
        ...(saved === null ? [] : rowsOf('saved', saved.name, saved.bands, [])),
      ]}
      from={from}
      to={to}
      label={`${t('ui.rules.backtest')}: ${bandsText(bands)}`}
      data-testid="backtest"
      data-firing={bands.some((band) => band.segments.some((segment) => segment.state === 'firing'))}
    />
  );
};

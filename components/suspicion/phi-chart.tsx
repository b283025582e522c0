import { LineKey } from '#components/charts/line-key.tsx';
import { chartLines } from '#components/explore/chart-lines.ts';
import { useRanges } from '#components/explore/use-answers.ts';
import { ValueChart } from '#components/explore/value-chart.tsx';
import { LoadingChart } from '#components/shell/failure.tsx';
import { useRange } from '#components/shell/time-range.ts';
import { useNow } from '#components/shell/use-now.ts';
import { useTranslations } from '#components/translations.tsx';
import { timeGrid } from '#lib/model/time-grid.ts';
import { NO_UNITS } from '#lib/model/units/unit-of.ts';
import type { NodeDto } from '#lib/status/schema.ts';

import { usePhiLimits } from './phi-limits.ts';

/** The highest φ of each step, with both limits. It is cut off above them, as it grows without bound. */
export const PhiChart = ({ node }: { node: NodeDto }) => {
  const t = useTranslations();
  const steps = timeGrid(useNow(), useRange().spanMs);
  const phi = `quorate_node_suspicion_phi{node=${JSON.stringify(node.id)}}`;
  const {
    data = [],
    grid,
    error,
    isLoading,
  } = useRanges([`max(max_over_time(${phi}[${steps.stepMs}ms]) or ${phi})`], steps);
  const { limits, top } = usePhiLimits(node.state, node.suspicion);
  const failure = error ?? data.find((answered) => 'error' in answered)?.error;
  if (grid === null || isLoading || failure !== undefined)
    return <LoadingChart error={failure} className="h-56" />;
  const [line] = chartLines(data, grid, NO_UNITS);
  if (line === undefined) return <p className="text-ink-3">{t('dashboards.no-data')}</p>;
  const values = line.values
    // Samples are stored a moment later than the state is shown.
    .with(-1, node.suspicion.phi)
    .map((value) => (value === null ? null : Math.min(value, top)));
  const marks = limits.map(({ value, text, stroke }) => ({
    ...line,
    key: text,
    name: text,
    colour: stroke,
    isDashed: true,
    values: values.map(() => value),
  }));
  return (
    <div data-testid="phi-chart">
      <ValueChart
        lines={[{ ...line, name: 'φ', colour: 'var(--ink)', values }, ...marks]}
        grid={grid}
        events={[]}
        isStacked={false}
        height={200}
      />
      <LineKey lines={marks.map((mark) => ({ ...mark, dashed: true, last: '' }))} />
    </div>
  );
};

import { HeatMap } from '#components/charts/heat-map.tsx';
import type { TimeGrid } from '#lib/model/time-grid.ts';
import type { Unit } from '#lib/model/unit.ts';
import { metricUnitOf } from '#lib/view/format/measure.ts';
import { heatMapOf } from '#lib/view/heat-map.ts';

import type { Answered } from './use-answers.ts';
import { useUnits } from './use-units.ts';

type Found = Extract<Answered, { answer: unknown }>;

/**
 * Separates the results that are drawn as heat maps: native histograms always are, classic ones if that is wanted.
 * In `others`, they keep their place but have no series.
 */
export const splitHistograms = (
  answers: readonly Answered[],
  isWanted: boolean,
): { readonly histograms: readonly Found[]; readonly others: readonly Answered[] } => {
  const histograms = answers
    .filter((answered) => 'answer' in answered)
    .filter(
      ({ answer: { result } }) =>
        (isWanted || result.some((series) => series.histograms !== undefined)) && heatMapOf(result) !== null,
    );
  const others = answers.map((answered) =>
    'answer' in answered && histograms.includes(answered)
      ? { ...answered, answer: { ...answered.answer, series: [] } }
      : answered,
  );
  return { histograms, others };
};

/** One heat map for each result. */
export const HeatMaps = ({
  histograms,
  grid,
  height,
  unit = null,
}: {
  histograms: readonly Found[];
  grid: TimeGrid;
  height: number;
  /** Of the bounds of the buckets. By default, that of the metrics. */
  unit?: Unit | null;
}) => {
  const units = useUnits();
  return histograms.map(({ expr, answer }) => (
    <HeatMap
      key={expr}
      result={answer.result}
      {...grid}
      height={height}
      unit={unit ?? metricUnitOf(expr, units)}
      label={expr}
    />
  ));
};

import { HeatMap } from '#components/charts/heat-map.tsx';
import type { EventDto } from '#lib/events/api/schema.ts';
import type { TimeGrid } from '#lib/model/time-grid.ts';
import type { Unit } from '#lib/model/series/unit.ts';
import { metricUnitOf } from '#lib/model/units/unit-of.ts';
import { heatMapOf } from '#lib/view/heat-map.ts';

import type { Answered } from './use-answers.ts';
import { useUnits } from './use-units.ts';

type Found = Extract<Answered, { answer: unknown }>;

/** Whether a result has native histograms, which can only be drawn as a heat map. */
export const isNative = (answered: Answered): boolean =>
  'answer' in answered && answered.answer.series.some(({ histograms }) => histograms.length > 0);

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
    .filter((answered) => (isWanted || isNative(answered)) && heatMapOf(answered.answer.result) !== null);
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
  events,
  height,
  unit = null,
}: {
  histograms: readonly Found[];
  grid: TimeGrid;
  events: readonly EventDto[];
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
      events={events}
      height={height}
      unit={unit ?? metricUnitOf(expr, units)}
      label={expr}
    />
  ));
};

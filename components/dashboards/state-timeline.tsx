import { useMemo } from 'react';

import { useCursor } from '#components/charts/cursor.tsx';
import { LanesChart } from '#components/charts/lanes/lanes-chart.tsx';
import { useTranslations } from '#components/translations.tsx';
import { linesOf, statesOf } from '#lib/dashboards/plot.ts';
import { visible } from '#lib/messages/visible.ts';
import { stepOf } from '#lib/model/time-grid.ts';

import { colourOf, FILLS } from './colours.ts';
import type { Drawn } from './use-panel-data.ts';

/** A lane for each series, with its state at the cursor. */
export const StateTimeline = ({ data, reader }: Drawn) => {
  const t = useTranslations();
  const { grid } = data;
  const at = useCursor().at ?? grid.to;
  const lanes = useMemo(
    () => linesOf(data).map((line) => ({ name: visible(line.title), runs: statesOf(line, reader) })),
    [data, reader],
  );
  const states = [...new Set(lanes.flatMap(({ runs }) => runs.map(({ text }) => text)))].sort();
  const timeOf = (step: number): number => grid.from + Math.max(0, step) * grid.stepMs;
  const step = stepOf(grid, at);
  const rows = lanes.map(({ name, runs }, i) => ({
    id: String(i),
    name: `${name}: ${runs.find(({ first, last }) => first <= step && step <= last)?.text ?? '–'}`,
    bands: runs.map(({ first, last, text, tone }) => ({
      from: timeOf(first - 1),
      to: timeOf(last),
      state: text,
      title: text,
      colour: tone === 'neutral' ? colourOf(states.indexOf(text)) : FILLS[tone],
    })),
  }));
  return (
    <LanesChart
      rows={rows}
      from={grid.from}
      to={grid.to}
      label={t('dashboards.kind.states')}
      said={rows.map(({ name }) => name).join('; ')}
      isStacked
    />
  );
};

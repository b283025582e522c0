import { useMemo } from 'react';

import { CursorChart, CursorMark, useCursor } from '#components/charts/cursor.tsx';
import { TimeAxis } from '#components/charts/time-axis.tsx';
import { timeScale } from '#components/charts/time-scale.ts';
import { useWidth } from '#components/charts/use-width.ts';
import { useTranslations } from '#components/translations.tsx';
import { linesOf, statesOf } from '#lib/dashboards/plot.ts';
import { visible } from '#lib/messages/visible.ts';
import { stepOf } from '#lib/model/time-grid.ts';

import { colourOf, FILLS } from './colours.ts';
import type { Drawn } from './use-panel-data.ts';

const LANE = 34;

/** A lane for each series, with its state at the cursor. */
export const StateTimeline = ({ data, reader }: Drawn) => {
  const t = useTranslations();
  const { grid } = data;
  const at = useCursor().at ?? grid.to;
  const [box, width] = useWidth<HTMLDivElement>();
  const lanes = useMemo(
    () => linesOf(data).map((line) => ({ name: visible(line.title), runs: statesOf(line, reader) })),
    [data, reader],
  );
  const states = [...new Set(lanes.flatMap(({ runs }) => runs.map(({ text }) => text)))].sort();
  const scale = timeScale(grid.from, grid.to, 0, Math.max(1, width - 2));
  const x = (step: number): number => scale.x(grid.from + Math.max(0, step) * grid.stepMs);
  const step = stepOf(grid, at);
  const said = lanes.map(
    ({ name, runs }) =>
      `${name}: ${runs.find(({ first, last }) => first <= step && step <= last)?.text ?? '–'}`,
  );
  const bottom = lanes.length * LANE;
  return (
    <div ref={box}>
      <CursorChart
        scale={scale}
        at={at}
        width={width}
        height={bottom + 24}
        label={t('dashboards.kind.states')}
        said={said.join('; ')}
      >
        <TimeAxis scale={scale} top={0} bottom={bottom} />
        {lanes.map(({ runs }, i) => (
          <g key={i} transform={`translate(0 ${i * LANE})`}>
            <text y="12" fontSize="12" fill="var(--ink)">
              {said[i]}
            </text>
            {runs.map(({ first, last, text, tone }) => (
              <rect
                key={first}
                x={x(first - 1)}
                y="17"
                width={Math.max(1, x(last) - x(first - 1) - 1)}
                height="12"
                fill={tone === 'neutral' ? colourOf(states.indexOf(text)) : FILLS[tone]}
              >
                <title>{text}</title>
              </rect>
            ))}
          </g>
        ))}
        <CursorMark scale={scale} top={0} bottom={bottom} />
      </CursorChart>
    </div>
  );
};

import { useCursor } from '#components/charts/cursor.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Table } from '#components/marks/table.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { stepOf } from '#lib/model/time-grid.ts';
import type { TimeGrid } from '#lib/model/time-grid.ts';
import { measureText } from '#lib/view/format/measure.ts';

import type { ChartLine } from './chart-lines.ts';

const Swatch = ({ line }: { line: ChartLine }) => (
  <svg width="16" height="10" aria-hidden="true" className="flex-none">
    <path
      d="M0 5h16"
      stroke={line.colour}
      strokeWidth="2.5"
      {...(line.isDashed ? { strokeDasharray: '5 3' } : {})}
    />
  </svg>
);

const Row = ({
  line,
  grid,
  isOnly,
  toggle,
}: {
  line: ChartLine;
  grid: TimeGrid;
  isOnly: boolean;
  toggle: () => void;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const { clock } = useTimes();
  const { at } = useCursor();
  const write = (value: number | null): string =>
    value === null ? '–' : measureText(value, line.unit, lang);
  const present = line.values.flatMap((value) => value ?? []);
  const last = line.values.findLastIndex((value) => value !== null);
  const isOver = last < line.values.length - 2;
  return (
    <tr>
      <td className="wrap">
        <button
          type="button"
          className="flex items-center gap-2.5 py-1 text-left hover:underline"
          aria-pressed={isOnly}
          title={t(isOnly ? 'explore.show-all' : 'explore.show-only')}
          onClick={toggle}
        >
          <Swatch line={line} />
          <span className="font-mono text-12">
            {line.letter} {line.labels}
          </span>
        </button>
      </td>
      <td className="num">{write(at === null ? null : (line.values[stepOf(grid, at)] ?? null))}</td>
      <td className={`num ${isOver ? 'text-ink-3' : 'font-semibold'}`}>
        {isOver
          ? t('explore.no-data-since', { endedAt: clock(grid.from + last * grid.stepMs) })
          : write(line.values[last] ?? null)}
      </td>
      <td className="num wide">
        {write(present.length === 0 ? null : present.reduce((a, b) => Math.min(a, b)))}
      </td>
      <td className="num wide">
        {write(present.length === 0 ? null : present.reduce((a, b) => Math.max(a, b)))}
      </td>
      <td className="num wide text-ink-3">
        {t('explore.points', { present: present.length, count: line.values.length })}
      </td>
    </tr>
  );
};

/** The exact values of each line of the chart: at the cursor, at the end, and the extremes. */
export const SeriesTable = ({
  lines,
  grid,
  only,
  choose,
}: {
  lines: readonly ChartLine[];
  grid: TimeGrid;
  /** The key of the only line that the chart shows; null: all. */
  only: string | null;
  choose: (key: string | null) => void;
}) => {
  const t = useTranslations();
  const { clock } = useTimes();
  const { isPast } = useInstant();
  const { at } = useCursor();
  return (
    <>
      <SectionHead
        className="mt-4"
        title={at === null ? t('explore.series') : t('explore.at', { time: clock(at) })}
        note={t('explore.cursor-keys')}
      />
      <Table
        testId="explore-series"
        columns={[
          'ui.rules.series',
          ['explore.at-cursor', 'num'],
          [isPast ? 'ui.time.this-instant' : 'ui.now', 'num'],
          ['explore.min', 'num wide'],
          ['explore.max', 'num wide'],
          ['explore.with-data', 'num wide'],
        ]}
      >
        {lines.map((line) => (
          <Row
            key={line.key}
            line={line}
            grid={grid}
            isOnly={only === line.key}
            toggle={() => choose(only === line.key ? null : line.key)}
          />
        ))}
      </Table>
    </>
  );
};

import { TimeAxis } from '#components/charts/time-axis.tsx';
import { timeScale } from '#components/charts/time-scale.ts';
import { useWidth } from '#components/charts/use-width.ts';
import { useShortNames } from '#components/marks/short-name.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { PreviewDto } from '#lib/alerting/rules/api/schema.ts';

import { labelText } from './label-text.ts';
import { useSeriesNames } from './use-series-names.ts';

/** Below this width, names get less room and the axis has fewer ticks. */
const NARROW = 640;
const CHARACTER = 6.4;
const ROW = 26;

type Band = PreviewDto['bands'][number];

const Segments = ({
  band,
  x,
  isCritical,
}: {
  band: Band;
  x: (at: number) => number;
  isCritical: boolean;
}) => (
  <>
    {band.segments.map((segment) => {
      const from = x(Date.parse(segment.from));
      const width = Math.max(2, x(Date.parse(segment.to)) - from);
      return segment.state === 'firing' ? (
        <rect
          key={segment.from}
          x={from}
          y={isCritical ? 7 : 9.5}
          width={width}
          height={isCritical ? 12 : 7}
          fill={isCritical ? 'var(--st-down)' : 'var(--st-suspect)'}
        />
      ) : (
        <rect
          key={segment.from}
          x={from + 0.75}
          y={9.75}
          width={Math.max(1, width - 1.5)}
          height={7}
          fill="none"
          stroke="var(--st-suspect)"
          strokeWidth="1.5"
        />
      );
    })}
  </>
);

/** One row: the name of a rule, or one of its alerts. Pending is outlined, firing is solid. */
const Lane = ({
  name,
  band,
  row,
  x,
  width,
  short,
  isCritical,
}: {
  name: string;
  band: Band | null;
  row: number;
  x: (at: number) => number;
  width: number;
  short: string;
  isCritical: boolean;
}) => (
  <g transform={`translate(0 ${row * ROW})`}>
    <text data-name={name} x="0" y="17" fontSize="12" fill={band === null ? 'var(--ink)' : 'var(--ink-2)'}>
      <title>{name}</title>
      {short}
    </text>
    <path d={`M0 ${ROW - 0.5}H${width}`} stroke="var(--line)" />
    {band !== null && <Segments band={band} x={x} isCritical={isCritical} />}
  </g>
);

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
  const [box, width] = useWidth<HTMLDivElement>();
  const label = width < NARROW ? 104 : 190;
  const namesOf = useSeriesNames();
  const names = namesOf(bands.map(({ labels }) => labels));
  const savedNames = namesOf((saved?.bands ?? []).map(({ labels }) => labels));
  const rows: { readonly name: string; readonly band: Band | null }[] = [
    { name: t('ui.rules.this'), band: null },
    ...bands.map((band, i) => ({ name: names[i] ?? '', band })),
    ...(saved === null
      ? []
      : [
          { name: saved.name, band: null },
          ...saved.bands.map((band, i) => ({ name: savedNames[i] ?? '', band })),
        ]),
  ];
  const shortNames = useShortNames(
    rows.map(({ name }) => name),
    Math.floor(label / CHARACTER),
  );
  const height = rows.length * ROW;
  const scale = timeScale(from, to, label, Math.max(label + 1, width - 1));
  return (
    <div ref={box}>
      {width > 0 && (
        <svg
          width={width}
          height={height + 20}
          className="block"
          role="img"
          aria-label={`${t('ui.rules.backtest')}: ${bandsText(bands)}`}
          data-testid="backtest"
          data-firing={bands.some((band) => band.segments.some((segment) => segment.state === 'firing'))}
        >
          <TimeAxis scale={scale} top={0} bottom={height} />
          {rows.map(({ name, band }, row) => (
            <Lane
              key={`${row} ${name}`}
              {...{ name, band, row, width, isCritical }}
              short={shortNames.get(name) ?? name}
              x={scale.x}
            />
          ))}
          {bands.map(({ labels }, i) => {
            const band = critical.find(
              (each) => labelText(each.labels) === labelText({ ...labels, severity: 'critical' }),
            );
            return (
              band && (
                <g key={labelText(labels)} transform={`translate(0 ${(i + 1) * ROW})`}>
                  <Segments band={band} x={scale.x} isCritical />
                </g>
              )
            );
          })}
        </svg>
      )}
    </div>
  );
};

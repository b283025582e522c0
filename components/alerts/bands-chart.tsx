import { useId } from 'react';

import { CursorChart, CursorMark, useCursor } from '#components/charts/cursor.tsx';
import { Hatch } from '#components/charts/legend.tsx';
import { EventMarks } from '#components/charts/event-marks.tsx';
import { labelColumn } from '#components/charts/label-column.ts';
import { TimeAxis } from '#components/charts/time-axis.tsx';
import { timeScale } from '#components/charts/time-scale.ts';
import type { TimeScale } from '#components/charts/time-scale.ts';
import { useWidth } from '#components/charts/use-width.ts';
import { Name, useShortNames } from '#components/marks/short-name.tsx';
import { TableHead } from '#components/marks/table-head.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import { subjectOf } from '#lib/model/alerts/subject.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Band, BandLane, Bands } from './use-bands.ts';

const NARROW = 640;
const LEAST_COLUMN = 148;
/** On a phone, a name shares its line with the rule. */
const NARROW_CHARS = 34;
const TOP = 28;
const MARK_Y = 14;
const FILL = {
  critical: 'var(--st-down)',
  warning: 'var(--st-suspect)',
  info: 'var(--st-unknown)',
} as const;
/** More severe alerts are taller. */
const HEIGHT = { critical: 12, warning: 7, info: 5 } as const;

const BandShape = ({
  band,
  lane,
  scale,
  y,
  hatch,
}: {
  band: Band;
  lane: BandLane;
  scale: TimeScale;
  y: number;
  hatch: string;
}) => {
  if (band.to <= scale.from || band.from >= scale.to) return null;
  const x = scale.x(band.from);
  const width = Math.max(1.5, scale.x(band.to) - x);
  const height = band.state === 'suppressed' ? 6 : HEIGHT[lane.severity];
  const colour = FILL[lane.severity];
  if (band.state === 'firing')
    return <rect x={x} y={y - height / 2} width={width} height={height} fill={colour} data-band="firing" />;
  return (
    <rect
      x={x + 0.75}
      y={y - height / 2 + 0.75}
      width={Math.max(0.5, width - 1.5)}
      height={height - 1.5}
      fill={band.state === 'suppressed' ? `url(#${hatch})` : 'var(--ground)'}
      stroke={band.state === 'suppressed' ? 'var(--st-unknown)' : colour}
      strokeWidth={band.state === 'suppressed' ? 0.75 : 1.5}
      data-band={band.state}
    />
  );
};

const whereOf = ({ labels }: BandLane): string => subjectOf(labels) ?? '';

const codeOf = ({ severity }: BandLane, { state }: Band) =>
  `alerts.${state === 'firing' ? severity : state}` as const;
const bandAt = (lane: BandLane, at: Ms): Band | undefined =>
  lane.bands.find((band) => band.from <= at && at < band.to);

/** When each alert was pending, firing or suppressed, on the same time axis as other events. */
export const BandsChart = ({ bands, spanMs }: { bands: Bands; spanMs: Ms }) => {
  const t = useTranslations();
  const { now: end, clock } = useTimes();
  const hatch = useId();
  const [box, width] = useWidth<HTMLDivElement>();
  const cursor = useCursor();
  const isNarrow = width < NARROW;
  const nameOf = useNameOf();
  const ruleNames = bands.lanes.map(({ rule }) => rule);
  const ofRules = labelColumn(ruleNames, width / 2, LEAST_COLUMN);
  const ofPlaces = labelColumn(
    bands.lanes.map((lane) => nameOf('subject', whereOf(lane))),
    width,
    LEAST_COLUMN,
  );
  const left = ofRules.widthPx + ofPlaces.widthPx;
  const rules = useShortNames(ruleNames, ofRules.maxChars + 2);
  const places = useShortNames(
    bands.lanes.map(whereOf),
    isNarrow ? NARROW_CHARS : ofPlaces.maxChars,
    'subject',
  );
  const row = isNarrow ? 32 : 20;
  const scale = timeScale(
    end - spanMs,
    end,
    isNarrow ? 1 : left,
    Math.max(left + 1, width - (isNarrow ? 1 : 34)),
  );
  const bottom = TOP + row * bands.lanes.length + 4;
  const at = cursor.at ?? end - 1;
  const labelled = bands.lanes.flatMap((lane) => {
    const band = bandAt(lane, at);
    return band === undefined
      ? []
      : [`${lane.rule} ${nameOf('subject', whereOf(lane))} ${t(codeOf(lane, band))}`];
  });
  const said = t('alerts.at', {
    time: clock(at),
    said: labelled.length === 0 ? t('alerts.nothing-at') : labelled.join('; '),
  });
  return (
    <div ref={box} className="w-full min-w-0">
      {width > 0 && (
        <CursorChart
          scale={scale}
          at={at}
          width={width}
          height={bottom + 26}
          label={t('alerts.bands-label', {
            count: bands.lanes.length,
            from: clock(scale.from),
            to: clock(end),
          })}
          said={said}
          data-testid="bands"
        >
          <defs>
            <Hatch id={hatch} colour="var(--st-unknown)" width={1.6} />
          </defs>
          <TimeAxis scale={scale} top={TOP - 2} bottom={bottom} hasRoom={!isNarrow} />
          {!isNarrow && (
            <text x="0" y={MARK_Y + 4} fontSize="12" fill="var(--ink-2)">
              {t('alerts.marks')}
            </text>
          )}
          <EventMarks
            events={bands.marks}
            labelOf={(event) => event.title.text}
            scale={scale}
            y={MARK_Y}
            line={[TOP - 4, bottom]}
          />
          {bands.lanes.map((lane, i) => {
            const top = TOP + i * row;
            const y = top + (isNarrow ? 23 : row / 2);
            const isQuiet = bandAt(lane, end - 1)?.state !== 'firing';
            return (
              <g key={lane.id} data-lane={lane.id}>
                <path d={`M0 ${top + row - 0.5}H${scale.right}`} stroke="var(--line)" />
                <text
                  x="0"
                  y={isNarrow ? top + 12 : y + 4}
                  fontSize="12"
                  fill={isQuiet ? 'var(--ink-3)' : 'var(--ink)'}
                >
                  {rules.get(lane.rule)}
                  {isNarrow && (
                    <tspan data-name={whereOf(lane)} dx="6" fill="var(--ink-3)">
                      {places.get(whereOf(lane))}
                    </tspan>
                  )}
                </text>
                {!isNarrow && (
                  <text
                    data-name={whereOf(lane)}
                    x={left - 12}
                    y={y + 4}
                    textAnchor="end"
                    fontSize="11"
                    fill="var(--ink-3)"
                  >
                    {places.get(whereOf(lane))}
                  </text>
                )}
                {lane.bands.map((band) => (
                  <BandShape key={band.from} {...{ band, lane, scale, y, hatch }} />
                ))}
              </g>
            );
          })}
          <CursorMark scale={scale} top={TOP - 2} bottom={bottom} />
        </CursorChart>
      )}
      {cursor.at !== null && (
        <p className="text-12 text-ink-2" aria-hidden="true">
          {said}
        </p>
      )}
    </div>
  );
};

/** The same data as a table, for screen readers. */
export const BandsTable = ({ bands }: { bands: Bands }) => {
  const t = useTranslations();
  const { now, clock } = useTimes();
  return (
    <div className="sr-only">
      <table data-testid="bands-table">
        <caption>{t('alerts.bands')}</caption>
        <TableHead columns={['alerts.alert', 'alerts.where', 'ui.state', 'alerts.from', 'alerts.until']} />
        <tbody>
          {bands.lanes.flatMap((lane) =>
            lane.bands.map((band) => (
              <tr key={`${lane.id} ${band.from}`}>
                <td>{lane.rule}</td>
                <td>
                  <Name kind="subject" id={whereOf(lane)} />
                </td>
                <td>{t(codeOf(lane, band))}</td>
                <td>{clock(band.from)}</td>
                <td>{band.to >= now ? '–' : clock(band.to)}</td>
              </tr>
            )),
          )}
        </tbody>
      </table>
    </div>
  );
};

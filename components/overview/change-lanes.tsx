import { EventMarks } from '#components/charts/event-marks.tsx';
import { LaneBar } from '#components/charts/lane-bar.tsx';
import { TimeAxis } from '#components/charts/time-axis.tsx';
import { timeScale } from '#components/charts/time-scale.ts';
import type { TimeScale } from '#components/charts/time-scale.ts';
import { openEnd, useEventLog } from '#components/charts/use-event-log.ts';
import { useWidth } from '#components/charts/use-width.ts';
import { useZoom } from '#components/charts/use-zoom.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useNow } from '#components/shell/use-now.ts';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import type { TimelineDto } from '#lib/status/schema.ts';
import type { EventDto } from '#lib/events/api/schema.ts';
import type { MessageCode } from '#lib/messages/message.ts';
import type { Ms } from '#lib/model/time.ts';

const LEFT = 110;
const ROW = 28;
const BASE = 23;
const ROWS = ['ui.leaders', 'ui.nodes', 'alerts.title', 'ui.faults-notes'] as const;
const HEIGHT = ROW * ROWS.length + 24;
const BARS = [
  { row: 1, kind: 'state' },
  { row: 2, kind: 'alert' },
] as const;
const MARK_KINDS = ['leader.elected', 'fault.injected', 'deploy', 'annotation'] as const;

/** The worst state at each time, with the number of nodes or alerts in that state. */
const Bars = ({
  segments,
  readTo,
  scale,
  base,
}: {
  segments: TimelineDto['lanes'][number]['segments'];
  readTo: Ms;
  scale: TimeScale;
  base: number;
}) => {
  const t = useTranslations();
  return segments.map(({ from, to, value, detail }) => {
    const end = openEnd(to, readTo);
    if (Date.parse(from) > scale.to || end < scale.from) return null; // stale data, while the selected time loads
    return (
      <LaneBar
        key={from}
        word={value}
        from={scale.x(Date.parse(from))}
        to={scale.x(end)}
        base={base}
        title={`${String(detail.count)} ${t(codeOf(value))}`}
      />
    );
  });
};

const NODE_STATES = ['up', 'degraded', 'suspect', 'down', 'recovering', 'unknown', 'maintenance'] as const;
const ALERT_KINDS = ['critical', 'warning', 'info', 'pending', 'suppressed'] as const;
const codeOf = (word: string): MessageCode => {
  const state = NODE_STATES.find((each) => each === word);
  if (state !== undefined) return `ui.state.${state}`;
  return `alerts.${ALERT_KINDS.find((each) => each === word) ?? 'info'}`;
};

/** Leaders, nodes, alerts and faults on one time axis, over a range that ends at the page's time. */
export const ChangeLanes = ({ spanMs }: { spanMs: Ms }) => {
  const t = useTranslations();
  const nameOf = useNameOf();
  const now = useNow();
  const [box, width] = useWidth<HTMLDivElement>();
  const { events } = useSnapshot();
  const { log, error } = useEventLog(
    spanMs,
    { lanes: { kinds: ['state', 'alert'], merge: 'worst' }, events: { kind: MARK_KINDS } },
    events[0]?.id,
  );
  const scale = timeScale(now - spanMs, now, LEFT, Math.max(LEFT + 1, width - 1));
  const zoom = useZoom(scale);
  if (error !== undefined && log === undefined) return <p className="text-down-ink">{error.message}</p>;
  if (log === undefined || now === 0) return <div className="skeleton" style={{ height: HEIGHT }} />;
  const bottom = ROW * ROWS.length;
  const isLeader = ({ kind }: EventDto): boolean => kind === 'leader.elected';
  return (
    <div ref={box} className="w-full min-w-0" style={{ height: HEIGHT }}>
      {width > LEFT && (
        <svg
          width={width}
          height={HEIGHT}
          className="block"
          role="img"
          aria-label={t('ui.what-changed')}
          data-testid="change-lanes"
          {...zoom.handlers}
        >
          <TimeAxis scale={scale} top={0} bottom={bottom} />
          {ROWS.map((code, row) => (
            <g key={code}>
              <text x="0" y={row * ROW + 18} fontSize="12" fill="var(--ink-2)">
                {t(code)}
              </text>
              <path d={`M0 ${(row + 1) * ROW - 0.5}H${width}`} stroke="var(--line)" />
            </g>
          ))}
          {BARS.map(({ row, kind }) => (
            <g key={kind} data-lane={kind}>
              <Bars
                segments={log.timeline.lanes.find((lane) => lane.kind === kind)?.segments ?? []}
                readTo={log.to}
                scale={scale}
                base={row * ROW + BASE}
              />
              {kind === 'alert' && log.timeline.hasTooManyAlerts && (
                <text x={LEFT} y={row * ROW + 18} fontSize="12" fill="var(--ink-3)">
                  {t('alerts.too-many-drawn')}
                </text>
              )}
            </g>
          ))}
          <EventMarks
            events={log.events.events.filter(isLeader)}
            labelOf={({ cluster, title }) => (cluster === null ? title.text : nameOf('cluster', cluster))}
            scale={scale}
            y={ROW / 2}
            // Only through the rows that have no text.
            line={[ROW / 2 + 8, ROW * (log.timeline.hasTooManyAlerts ? 2 : 3)]}
          />
          <EventMarks
            events={log.events.events.filter((event) => !isLeader(event))}
            labelOf={({ title }) => title.text}
            scale={scale}
            y={ROW * 3.5}
          />
          {zoom.selection}
        </svg>
      )}
    </div>
  );
};

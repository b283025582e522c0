import { labelColumn } from '#components/charts/label-column.ts';
import { LaneBar } from '#components/charts/lane-bar.tsx';
import { LegendItem } from '#components/charts/legend.tsx';
import { TimeAxis } from '#components/charts/time-axis.tsx';
import { timeScale } from '#components/charts/time-scale.ts';
import { useLatest } from '#components/charts/use-latest.ts';
import { useWidth } from '#components/charts/use-width.ts';
import { LoadingChart } from '#components/shell/failure.tsx';
import { MomentProvider } from '#components/shell/instant.tsx';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';
import type { Effect } from '#lib/model/clusters/finding.ts';
import { memberName } from '#lib/model/clusters/member-name.ts';
import { effectDuring } from '#lib/model/clusters/uptime.ts';
import type { Ms } from '#lib/model/time.ts';
import type { TimelineDto } from '#lib/status/schema.ts';
import { address } from '#lib/view/api.ts';
import { getJson } from '#lib/view/client/http.ts';
import { shortNames } from '#lib/model/strings/short-names.ts';
import type { NameOf } from '#lib/model/titles.ts';

const LEAST_LEFT = 140;
const ROW = 20;
const MAX_LANES = 5;
/** The lane of writes shows only whether they work, not how close the cluster is to failing. */
const MARK_OF_EFFECT: Readonly<Partial<Record<Effect, string>>> = {
  'stops-writes': 'down',
  'stops-some-writes': 'suspect',
  hides: 'unknown',
};
const LEGEND = [
  ['leader', 'ui.role.leader'],
  ['follower', 'ui.role.follower'],
  ['up', 'incidents.writes-work'],
  ['suspect', 'incidents.some-writes-fail'],
  ['down', 'incidents.writes-fail'],
] as const;

interface Row {
  readonly name: string;
  /** Absent for a heading. Later ones are drawn over earlier ones. */
  readonly segments?: TimelineDto['lanes'][number]['segments'];
}

export interface Period {
  readonly from: Ms;
  readonly to: Ms;
}

const iso = (at: Ms): string => new Date(at).toISOString();

/** The levels and alerts of all clusters, and the members of one. */
const readLanes = async (
  { from, to }: Period,
  cluster: string | undefined,
): Promise<TimelineDto['lanes']> => {
  const period = { from: iso(from), to: iso(to) };
  const parts = await Promise.all([
    getJson(address('/api/timeline', { ...period, kinds: ['level', 'alert'] })),
    cluster === undefined
      ? null
      : getJson(address('/api/timeline', { ...period, cluster, kinds: ['role', 'state'] })),
  ]);
  return parts.flatMap((part) => part?.lanes ?? []);
};

const sectionsOf = (
  lanes: TimelineDto['lanes'],
  { summary, clusters, alerts, nodes }: IncidentPageDto,
  nameOf: NameOf,
) => {
  const byKey = new Map(lanes.map(({ kind, subject, segments }) => [`${kind} ${subject}`, segments]));
  const of = (kind: string, subject: string) => byKey.get(`${kind} ${subject}`) ?? [];
  const ids = new Set(
    [...summary.subjects.filter(({ kind }) => kind === 'cluster'), ...clusters].map(({ id }) => id),
  );
  const ofMembers = new Set(lanes.map(({ subject }) => subject.slice(subject.indexOf('/') + 1)));
  const members = lanes.flatMap(({ kind, subject, segments }) => {
    const name = subject.slice(subject.indexOf('/') + 1);
    const isNews = nodes.includes(name) || segments.some(({ value }) => value === 'leader');
    return kind === 'role'
      ? {
          // Among several clusters, only its whole name says whose member it is.
          name:
            ids.size > 1
              ? nameOf('node', name)
              : memberName(subject.slice(0, subject.indexOf('/')), nameOf('node', name), ofMembers),
          isNews,
          segments: [...segments, ...of('state', name).filter(({ value }) => value === 'down')],
        }
      : [];
  });
  return {
    'incidents.writes': [...ids].map((id) => ({
      name: nameOf('cluster', id),
      segments: of('level', id).map((each) => ({
        ...each,
        value: MARK_OF_EFFECT[effectDuring(each)] ?? 'up',
      })),
    })),
    'incidents.roles': members.length > MAX_LANES ? members.filter(({ isNews }) => isNews) : members,
    'alerts.title': [...Map.groupBy(alerts, ({ rule }) => rule)].map(([name, own]) => ({
      name,
      segments: own.flatMap(({ id, severity }) =>
        of('alert', id).map((each) => (each.value === 'firing' ? { ...each, value: severity } : each)),
      ),
    })),
  };
};

/** Writes, roles and alerts on one time axis. A click selects a moment. */
export const IncidentTimeline = ({
  incident,
  period,
  moment,
  onSelect,
}: {
  incident: IncidentPageDto;
  period: Period;
  moment: Ms | null;
  onSelect: (at: Ms) => void;
}) => {
  const t = useTranslations();
  const [box, width] = useWidth<HTMLDivElement>();
  const cluster = incident.impacts.toSorted((a, b) => b.lostMs - a.lostMs || b.elections - a.elections)[0]
    ?.cluster;
  const { data, error } = useLatest(['incident lanes', incident.id, cluster], period.to, async () => ({
    ...period,
    lanes: await readLanes(period, cluster),
  }));
  const sections = sectionsOf(data?.lanes ?? [], incident, useNameOf());
  const rows = (['incidents.writes', 'incidents.roles', 'alerts.title'] as const).flatMap((code): Row[] => {
    const { length: count } = sections[code];
    const name =
      count > MAX_LANES ? `${t(code)} (${t('ui.of-count', { shown: MAX_LANES, count })})` : t(code);
    return count === 0 ? [] : [{ name }, ...sections[code].slice(0, MAX_LANES)];
  });
  const { widthPx: left, maxChars } = labelColumn(
    rows.map(({ name }) => name),
    width,
    LEAST_LEFT,
  );
  const names = new Map(
    Object.values(sections).flatMap((section) => [
      ...shortNames(
        section.slice(0, MAX_LANES).map(({ name }) => name),
        maxChars,
      ),
    ]),
  );
  if (data === undefined) return <LoadingChart error={error} className="h-64" />;
  const scale = timeScale(data.from, data.to, left, Math.max(left + 1, width - 1));
  const bottom = rows.length * ROW + 4;
  return (
    <div ref={box} className="min-w-0">
      <svg
        width={width}
        height={bottom + 22}
        role="img"
        aria-label={t('incidents.timeline')}
        data-testid="incident-timeline"
        className="block cursor-crosshair"
        onPointerUp={({ clientX, currentTarget }) =>
          onSelect(scale.at(clientX - currentTarget.getBoundingClientRect().left))
        }
      >
        <MomentProvider value={incident.state === 'open' ? null : iso(data.to)}>
          <TimeAxis scale={scale} top={0} bottom={bottom} />
        </MomentProvider>
        {rows.map(({ name, segments }, row) => (
          <g key={row}>
            <text
              y={row * ROW + 17}
              fontSize="12"
              data-name={name}
              fill={segments === undefined ? 'var(--ink)' : 'var(--ink-2)'}
              fontWeight={segments === undefined ? 600 : 400}
            >
              {names.get(name) ?? name}
            </text>
            {segments?.map(({ from, to, value }, i) => (
              <LaneBar
                key={i}
                word={value}
                from={scale.x(Date.parse(from))}
                to={scale.x(Date.parse(to))}
                base={row * ROW + 19}
                title={name}
              />
            ))}
          </g>
        ))}
        {moment !== null && (
          <path d={`M${scale.x(moment)} 0V${bottom}`} stroke="var(--ink)" strokeDasharray="3 2" />
        )}
      </svg>
      <div className="flex flex-wrap gap-x-4 text-12 text-ink-2">
        {LEGEND.map(([word, code]) => (
          <LegendItem
            key={word}
            word={t(code)}
            mark={
              <svg width="14" height="16" aria-hidden="true">
                <LaneBar word={word} from={0} to={14} base={14} />
              </svg>
            }
          />
        ))}
      </div>
    </div>
  );
};

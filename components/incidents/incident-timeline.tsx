import { LaneSwatch } from '#components/charts/lanes/lane.tsx';
import type { LaneRow } from '#components/charts/lanes/lanes-chart.tsx';
import { LanesChart } from '#components/charts/lanes/lanes-chart.tsx';
import { useLatest } from '#components/charts/use-latest.ts';
import { LoadingChart } from '#components/shell/failure.tsx';
import { MomentProvider } from '#components/shell/instant.tsx';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';
import type { Effect } from '#lib/model/clusters/finding.ts';
import { memberName } from '#lib/model/clusters/member-name.ts';
import { effectDuring } from '#lib/model/clusters/uptime.ts';
import { bandOf } from '#lib/model/state-shapes.ts';
import type { Ms } from '#lib/model/time.ts';
import type { TimelineDto } from '#lib/status/schema.ts';
import { address } from '#lib/view/api.ts';
import { getJson } from '#lib/view/client/http.ts';
import type { NameOf } from '#lib/model/titles.ts';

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
          name: memberName(subject.slice(0, subject.indexOf('/')), nameOf('node', name), ofMembers),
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
  const cluster = incident.impacts.toSorted((a, b) => b.lostMs - a.lostMs || b.elections - a.elections)[0]
    ?.cluster;
  const { data, error } = useLatest(['incident lanes', incident.id, cluster], period.to, async () => ({
    ...period,
    lanes: await readLanes(period, cluster),
  }));
  const nameOf = useNameOf();
  const sections = sectionsOf(data?.lanes ?? [], incident, nameOf);
  if (data === undefined) return <LoadingChart error={error} className="h-64" />;
  const rows = (['incidents.writes', 'incidents.roles', 'alerts.title'] as const).flatMap(
    (code): LaneRow[] => {
      const { length: count } = sections[code];
      const heading =
        count > MAX_LANES ? `${t(code)} (${t('ui.of-count', { shown: MAX_LANES, count })})` : t(code);
      const lanes = sections[code].slice(0, MAX_LANES).map(({ name, segments }, i) => ({
        id: `${code} ${i}`,
        name,
        bands: segments.map((segment) => ({ ...bandOf(segment, segment.value), title: name })),
      }));
      const isOfOne = code === 'incidents.roles' && incident.clusters.length > 1;
      const text = isOfOne ? nameOf('cluster', cluster ?? '') : undefined;
      return count === 0 ? [] : [{ id: code, name: heading, look: 'heading', text }, ...lanes];
    },
  );
  return (
    <MomentProvider value={incident.state === 'open' ? null : iso(data.to)}>
      <LanesChart
        rows={rows}
        from={data.from}
        to={data.to}
        label={t('incidents.timeline')}
        pick={{ at: moment, choose: onSelect }}
        data-testid="incident-timeline"
      />
      <div className="flex flex-wrap gap-x-4 text-12 text-ink-2">
        {LEGEND.map(([state, code]) => (
          <LaneSwatch key={state} state={state} word={t(code)} />
        ))}
      </div>
    </MomentProvider>
  );
};

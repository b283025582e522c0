import { LaneSwatch } from '#components/charts/lanes/lane.tsx';
import type { LaneRow } from '#components/charts/lanes/lanes-chart.tsx';
import { LanesChart } from '#components/charts/lanes/lanes-chart.tsx';
import { useLatest } from '#components/charts/use-latest.ts';
import { LoadingChart } from '#components/shell/failure.tsx';
import { MomentProvider } from '#components/shell/instant.tsx';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';
import { memberName } from '#lib/model/clusters/member-name.ts';
import { bandOf } from '#lib/model/state-shapes.ts';
import type { Ms } from '#lib/model/time.ts';
import type { TimelineDto } from '#lib/status/schema.ts';
import { address } from '#lib/view/api.ts';
import { getJson } from '#lib/view/client/http.ts';
import type { NameOf } from '#lib/model/titles.ts';

const MAX_LANES = 5;
const SECTIONS = ['incidents.writes', 'incidents.roles', 'alerts.title'] as const;
/** A color means something else in each section. */
const LEGENDS = {
  'incidents.writes': [
    ['expected', 'incidents.writes-work'],
    ['doubtful', 'incidents.writes-doubtful'],
    ['partly', 'incidents.some-writes-fail'],
    ['failing', 'incidents.writes-fail'],
    ['unknown', 'ui.state.unknown'],
  ],
  'incidents.roles': [
    ['leader', 'ui.role.leader'],
    ['follower', 'ui.role.follower'],
    ['candidate', 'ui.role.candidate'],
    ['down', 'ui.state.down'],
  ],
  'alerts.title': [
    ['pending', 'alerts.pending'],
    ['warning', 'alerts.warning'],
    ['critical', 'alerts.critical'],
    ['suppressed', 'alerts.suppressed'],
  ],
} as const;

export interface Period {
  readonly from: Ms;
  readonly to: Ms;
}

const iso = (at: Ms): string => new Date(at).toISOString();

/** The writes and alerts of all clusters, and the members of one. */
const readLanes = async (
  { from, to }: Period,
  cluster: string | undefined,
): Promise<TimelineDto['lanes']> => {
  const period = { from: iso(from), to: iso(to) };
  const parts = await Promise.all([
    getJson(address('/api/timeline', { ...period, kinds: ['writes', 'alert'] })),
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
          bands: [...segments, ...of('state', name).filter(({ value }) => value === 'down')].map((each) =>
            bandOf(each, each.value),
          ),
        }
      : [];
  });
  return {
    'incidents.writes': [...ids].map((id) => ({
      name: nameOf('cluster', id),
      bands: of('writes', id).map((each) => bandOf(each, each.value)),
    })),
    'incidents.roles': members.length > MAX_LANES ? members.filter(({ isNews }) => isNews) : members,
    'alerts.title': [...Map.groupBy(alerts, ({ rule }) => rule)].map(([name, own]) => ({
      name,
      bands: own.flatMap(({ id, severity }) =>
        of('alert', id).map((each) => bandOf(each, each.value === 'firing' ? severity : each.value)),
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
  const rows = SECTIONS.flatMap((code): LaneRow[] => {
    const { length: count } = sections[code];
    const heading =
      count > MAX_LANES ? `${t(code)} (${t('ui.of-count', { shown: MAX_LANES, count })})` : t(code);
    const lanes = sections[code].slice(0, MAX_LANES).map(({ name, bands }, i) => ({
      id: `${code} ${i}`,
      name,
      bands: bands.map((band) => ({ ...band, title: name })),
    }));
    const isOfOne = code === 'incidents.roles' && incident.clusters.length > 1;
    const text = isOfOne ? nameOf('cluster', cluster ?? '') : undefined;
    return count === 0 ? [] : [{ id: code, name: heading, look: 'heading', text }, ...lanes];
  });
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
      {SECTIONS.map((section) => {
        const drawn = new Set(
          sections[section].slice(0, MAX_LANES).flatMap(({ bands }) => bands.map(({ state }) => state)),
        );
        const entries = LEGENDS[section].filter(([state]) => drawn.has(state));
        return (
          entries.length > 0 && (
            <div key={section} className="flex flex-wrap gap-x-4 text-12 text-ink-2">
              <span className="min-w-12 text-ink-3">{t(section)}</span>
              {entries.map(([state, code]) => (
                <LaneSwatch key={state} state={state} word={t(code)} />
              ))}
            </div>
          )
        );
      })}
    </MomentProvider>
  );
};

import type { Lane, Segment } from '#lib/events/lane.ts';
import { iso } from '#lib/http/dto.ts';
import { uptimeOf } from '#lib/model/clusters/uptime.ts';
import { DAY_MS } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import { PUBLIC_STATES } from './api/schema.ts';
import type { Notice, PublicState, PublicStatus, StatusPage } from './api/schema.ts';

const MAX_OUTAGES = 20;
const MAX_PAST_NOTICES = 30;

/** The API has no state of its own for a partial outage, since programs know only the others. */
export type ComponentState = PublicState | 'partial-outage';

/** What Quorate knows of a page's clusters. */
export interface Observed {
  readonly at: Ms;
  /** By cluster. Those that are missing are unknown. */
  readonly states: ReadonlyMap<string, ComponentState>;
  /** Their levels, up to a time that may be a little before `at`. */
  readonly history: { readonly to: Ms; readonly lanes: readonly Lane[] };
}

/** The start of the first of some days in UTC that end with that of `at`. */
export const firstDay = (at: Ms, days: number): Ms => (Math.floor(at / DAY_MS) - days + 1) * DAY_MS;

/** Rounded down, so that 100 means that there was no outage. */
const percentIn = (segments: readonly Segment[], from: Ms, to: Ms): number | null => {
  const { share } = uptimeOf(
    segments
      .filter((each) => each.to > from && each.from < to)
      .map((each) => ({ ...each, from: Math.max(from, each.from), to: Math.min(to, each.to) })),
  );
  return share === null ? null : Math.floor(share * 10_000) / 100;
};

const phaseOf = ({ window, updates }: Notice, at: Ms): PublicStatus['notices'][number]['phase'] => {
  const state = updates.at(-1)?.state;
  if (window === null) return state === 'resolved' ? 'past' : 'current';
  if (state !== 'scheduled' || at >= Date.parse(window.endsAt)) return 'past';
  return at < Date.parse(window.startsAt) ? 'upcoming' : 'current';
};

const endOf = ({ window, updates }: Notice): Ms =>
  Math.max(...[window?.endsAt ?? [], ...updates.map(({ at }) => at)].flat().map(Date.parse));

const worstState = (components: readonly { readonly state: PublicState }[]): PublicState =>
  PUBLIC_STATES.find((state) => components.some((each) => each.state === state)) ?? 'unknown';

/** What a page publishes. Only states and times come from what Quorate observed: no text does. */
export const publicStatus = (
  page: StatusPage,
  allNotices: readonly Notice[],
  { at, states, history }: Observed,
): PublicStatus => {
  const from = firstDay(at, page.days);
  const {
    current = [],
    upcoming = [],
    past = [],
  } = Object.groupBy(allNotices.filter((notice) => notice.page === page.id).reverse(), (notice) =>
    phaseOf(notice, at),
  );
  const segmentsOf = (cluster: string): readonly Segment[] =>
    history.lanes.find(({ subject }) => subject === cluster)?.segments ?? [];
  const components = page.components.map(({ cluster, name, group }) => {
    const segments = segmentsOf(cluster);
    const state = states.get(cluster) ?? 'unknown';
    // An announcement never hides an outage.
    const isPlanned =
      (state === 'operational' || state === 'degraded') &&
      current.some(({ window, clusters }) => window !== null && clusters.includes(cluster));
    return {
      name,
      ...(group ? { group } : {}),
      ...(state === 'partial-outage'
        ? ({ state: 'outage', isPartial: true } as const)
        : { state: isPlanned ? 'maintenance' : state }),
      uptimePercent: percentIn(segments, from, at),
      days: Array.from({ length: page.days }, (_, i) => from + i * DAY_MS).map((day) => ({
        date: iso(day).slice(0, 10),
        uptimePercent: percentIn(segments, day, day + DAY_MS),
      })),
    };
  });
  const worst = worstState(components);
  return {
    title: page.title,
    description: page.description,
    links: page.links,
    state: worst !== 'outage' && current.some(({ window }) => window === null) ? 'incident' : worst,
    components,
    outages: page.components
      .flatMap(({ cluster, name }) =>
        uptimeOf(segmentsOf(cluster)).outages.map((outage) => ({ ...outage, name })),
      )
      .sort((a, b) => b.to - a.to)
      .slice(0, MAX_OUTAGES)
      .map((each) => ({
        component: each.name,
        from: iso(each.from),
        to: each.to === history.to ? null : iso(each.to),
        ...(each.isPartial && { isPartial: true }),
      })),
    notices: [
      ...current,
      ...upcoming,
      ...past.filter((notice) => endOf(notice) >= from).slice(0, MAX_PAST_NOTICES),
    ].map((notice) => ({
      id: notice.id,
      title: notice.title,
      window: notice.window,
      changedAt: notice.changedAt,
      phase: phaseOf(notice, at),
      components: page.components.flatMap(({ cluster, name }) =>
        notice.clusters.includes(cluster) ? name : [],
      ),
      updates: notice.updates.toReversed(),
    })),
  };
};

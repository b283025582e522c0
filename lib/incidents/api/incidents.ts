import 'server-only';

import { readAlerts } from '#lib/alerting/api/alerts.ts';
import { readRecorded } from '#lib/detection/api/recorded-state.ts';
import { nodeSnapshot } from '#lib/detection/api/snapshot.ts';
import type { State } from '#lib/detection/api/state.ts';
import { AROUND_MS, isMinor, isOfIncident } from '#lib/diagnosis/incident-events.ts';
import { plainTitle } from '#lib/diagnosis/summary/past-summary.ts';
import { eventDto, summaryDto } from '#lib/events/api/dto.ts';
import { eventsIn } from '#lib/events/api/read-events.ts';
import { acknowledgedUntil } from '#lib/events/projection.ts';
import type { IncidentStatus } from '#lib/events/projection.ts';
import { closedIncidentOf } from '#lib/events/reduce.ts';
import type { ClosedIncident } from '#lib/events/reduce.ts';
import { currentTitles, iso, isoOrNull, textDto } from '#lib/http/dto.ts';
import { actor, mayRead } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import { promptOr } from '#lib/http/prompt.ts';
import { AT, choices, LANG, page, text } from '#lib/http/query.ts';
import type { QueryOf } from '#lib/http/query.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { Effect } from '#lib/model/clusters/finding.ts';
import type { Event } from '#lib/model/event.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import { effectDuring } from '#lib/model/clusters/uptime.ts';
import type { Ms } from '#lib/model/time.ts';
import { namesBy } from '#lib/model/titles.ts';

import type { LookAgainDto } from './evidence-schema.ts';
import { readEvidence } from './evidence.ts';
import { explanationOf } from './explanation.ts';
import { responseTo } from './response.ts';
import type { IncidentDto, IncidentPageDto, IncidentsDto } from './schema.ts';
import { live } from './services.ts';
import type { IncidentServices } from './services.ts';
import { summaryOf } from './summary.ts';

const INCIDENT_STATES = ['open', 'ending', 'closed'] as const;
const MAX_HISTORY = 500;
const CLOSED_PARTS = [150, 850, 4000];

type Shown = IncidentStatus & Pick<Partial<ClosedIncident>, 'closedAt' | 'into'>;

interface When {
  /** Null: now. */
  readonly at: Ms | null;
  readonly lang: Lang;
}

/** Incidents that aren't closed at a past time; null: now. */
export const openIncidents = async (
  engine: IncidentServices,
  at: Ms | null,
): Promise<readonly IncidentStatus[]> =>
  at === null
    ? (await engine.incidents.list()).open
    : [...(await readRecorded(engine, at)).projection.incidents.values()];

/** Incidents closed by `at`, newest first. They are read in parts, because most callers need only the first. */
async function* closedBy(engine: IncidentServices, at: Ms): AsyncGenerator<ClosedIncident[]> {
  const filter = { from: null, to: at, kinds: ['incident.closed'], cluster: null, node: null };
  let cursor: string | null = null;
  for (const limit of CLOSED_PARTS) {
    const { events, next } = await engine.history.readEvents(filter, limit, cursor);
    yield events.flatMap((event) => closedIncidentOf(event) ?? []);
    if (next === null) return;
    cursor = next;
  }
}

const findClosed = async (
  engine: IncidentServices,
  id: string,
  at: Ms,
): Promise<ClosedIncident | undefined> => {
  for await (const part of closedBy(engine, at)) {
    const found = part.find((each) => each.id === id);
    if (found !== undefined) return found;
  }
  return undefined;
};

/** The sentences of an incident tell of all its clusters, so none of it can be shown to a reader of only one. */
const isReadable = ({ clusters }: Shown): boolean => mayRead(clusters);

const stateOf = ({ closedAt, endedAt }: Shown): IncidentDto['state'] =>
  closedAt !== undefined ? 'closed' : endedAt === null ? 'open' : 'ending';

const acknowledgedBy = (incident: Shown, at: Ms): string | undefined =>
  acknowledgedUntil(incident) > (incident.endedAt ?? at) ? incident.acknowledgement?.by : undefined;

const incidentDto = (incident: Shown, known: State, lang: Lang): IncidentDto => {
  const { clusters } = known;
  const state = stateOf(incident);
  const summary = summaryDto(summaryOf(incident, known), lang);
  const named = incident.clusters.map((id) => ({ id, name: clusters.get(id)?.status.name ?? id }));
  return {
    id: incident.id,
    state,
    severity: incident.severity,
    since: iso(incident.since),
    endedAt: isoOrNull(incident.endedAt),
    isUnmonitored: incident.isUnmonitored,
    clusters: named,
    nodes: [...incident.nodes],
    service: incident.service,
    title:
      state === 'open' || incident.service !== undefined || incident.losses !== undefined
        ? summary.title
        : textDto(
            plainTitle(
              named.map(({ name }) => name),
              incident.severity,
            ),
            lang,
          ),
    summary,
    news: incident.news.map((text) => textDto(text, lang)),
    next: incident.next === null || state !== 'open' ? null : textDto(incident.next, lang),
    correction: incident.correction === null ? null : textDto(incident.correction, lang),
    owner: incident.owner,
    acknowledgedBy: acknowledgedBy(incident, known.at),
    partOf: incident.into ?? null,
  };
};

export const INCIDENTS_QUERY = {
  ...LANG,
  ...AT,
  state: choices(INCIDENT_STATES, 'open, ending, closed, joined by commas; absent: all'),
  cluster: text('only those about this cluster'),
  q: text('only incidents that contain all these words'),
  ...page(100, 1000),
};

const matches = (incident: IncidentDto, status: readonly string[]): boolean => {
  const { id, title, news, correction, owner, clusters, nodes } = incident;
  const text = [
    `#${id}`,
    id,
    owner,
    incident.acknowledgedBy,
    title.text,
    correction?.text,
    ...news.map((each) => each.text),
    ...nodes,
  ]
    .concat(clusters.flatMap((cluster) => [cluster.id, namesBy(currentTitles())('cluster', cluster.id)]))
    .join('\n')
    .toLowerCase();
  return status.every((word) => text.includes(word));
};

/** Returns incidents now or at a past time. Those that turned out to be part of another incident are left out. */
export const readIncidents = async (query: QueryOf<typeof INCIDENTS_QUERY>): Promise<IncidentsDto> => {
  const engine = live();
  const states = new Set(query.state ?? INCIDENT_STATES);
  const start = query.cursor ?? 0;
  const now = nodeSnapshot(engine, query.at);
  const [state, lasting] = await Promise.all([now.state(), openIncidents(engine, query.at)]);
  const open = lasting
    .filter(isReadable)
    .toSorted((a, b) => Number(a.endedAt !== null) - Number(b.endedAt !== null) || b.since - a.since);
  const status = (query.q ?? '').toLowerCase().split(/\s+/).filter(Boolean);
  const matchingOf = (incidents: readonly Shown[]): IncidentDto[] =>
    incidents
      .filter((incident) => states.has(stateOf(incident)))
      .filter(({ clusters }) => query.cluster === null || clusters.includes(query.cluster))
      .map((incident) => incidentDto(incident, state, query.lang))
      .filter((incident) => matches(incident, status));
  const end = start + query.limit;
  const matching = matchingOf(open);
  for await (const part of states.has('closed') ? closedBy(engine, state.at) : [])
    if (matching.push(...matchingOf(part.filter((each) => each.into === null && isReadable(each)))) > end)
      break;
  const current = open.filter(({ endedAt }) => endedAt === null);
  return {
    at: iso(state.at),
    counts: {
      open: current.length,
      critical: current.filter(({ severity }) => severity === 'critical').length,
      unowned: current.filter((each) => (each.owner ?? acknowledgedBy(each, state.at)) === undefined).length,
    },
    incidents: matching.slice(start, end),
    next: end < matching.length ? String(end) : null,
  };
};

/** As many as pages read. */
const MAX_OPEN = 50;

/** The open incidents, for headlines. */
export const readOpenIncidents = async (when: When): Promise<readonly IncidentDto[]> =>
  (await readIncidents({ ...when, state: ['open'], q: null, cursor: null, cluster: null, limit: MAX_OPEN }))
    .incidents;

const historyOf = async (
  engine: IncidentServices,
  incident: Shown,
  { at, clusters }: State,
  isPast: boolean,
): Promise<{ readonly events: readonly Event[]; readonly isCut: boolean }> => {
  const until = Math.min(at, (incident.endedAt ?? at) + AROUND_MS);
  const mustAgree = (id: ClusterId): boolean => (clusters.get(id)?.status.quorum ?? null) !== null;
  const during = await eventsIn(engine, {
    from: incident.since - AROUND_MS,
    to: until,
    kinds: [],
    order: 'oldest',
  });
  // Notes are read even if there are too many other events.
  const others = await eventsIn(engine, {
    from: during.isCut ? incident.since : until + 1,
    to: isPast ? at : null, // the clock may have been set back since a note
    kinds: ['annotation', 'incident.owned', 'incident.closed'],
    order: 'oldest',
  });
  const read = new Set(during.events.map(({ key }) => key));
  const events = [...during.events, ...others.events.filter(({ key }) => !read.has(key))]
    .filter((event) => isOfIncident(incident, event, mustAgree))
    .filter(({ cluster }) => cluster === null || mayRead([cluster])) // a node may be in several
    .toSorted((a, b) => a.at - b.at);
  // The details of a large outage would otherwise take the place of its end.
  const kept = events.length > MAX_HISTORY ? events.filter((event) => !isMinor(event)) : events;
  const notes = new Set(kept.filter(({ kind }) => kind === 'annotation').slice(-MAX_HISTORY));
  return {
    events: kept.filter((event, i) => i < MAX_HISTORY || notes.has(event)),
    isCut: during.isCut || events.length > MAX_HISTORY,
  };
};

/** How long a cluster had no leader, based on its election events up to `until`. */
const leaderlessMs = (history: readonly Event[], until: Ms): Ms => {
  let lostAt: Ms | null = null;
  let total = 0;
  for (const { kind, at } of history) {
    if (kind === 'leader.lost') lostAt ??= at;
    if (kind === 'leader.elected' && lostAt !== null) {
      total += at - lostAt;
      lostAt = null;
    }
  }
  return lostAt === null ? total : total + until - lostAt;
};

const impactsOf = async (
  engine: IncidentServices,
  incident: Shown,
  history: readonly Event[],
  { at, clusters }: State,
): Promise<IncidentPageDto['impacts']> => {
  const until = incident.endedAt ?? at;
  const during = history.filter((event) => event.at <= until); // the history goes on for a while
  const concerned = incident.clusters.filter(
    (id) => (clusters.get(id)?.status.system ?? 'heartbeats') !== 'heartbeats',
  );
  if (concerned.length === 0) return [];
  const { lanes } = await engine.history.timeline({
    from: incident.since,
    to: Math.max(until, incident.since + 1),
    cluster: concerned.length === 1 ? (concerned[0] ?? null) : null,
    node: null,
    kinds: ['level'],
  });
  const lanesOf = Map.groupBy(lanes, ({ subject }) => subject);
  const eventsOf = Map.groupBy(during, ({ cluster }) => cluster);
  return concerned.map((cluster) => {
    const events = eventsOf.get(cluster) ?? [];
    const lasted = (effect: Effect): Ms =>
      (lanesOf.get(cluster) ?? [])
        .flatMap(({ segments }) => segments)
        .filter((segment) => effectDuring(segment) === effect)
        .reduce((sum, { from, to }) => sum + to - from, 0);
    return {
      cluster,
      name: clusters.get(cluster)?.status.name ?? cluster,
      leaderlessMs: leaderlessMs(events, until),
      lostMs: lasted('stops-writes'),
      partlyLostMs: lasted('stops-some-writes'),
      atRiskMs: lasted('endangers'),
      degradedMs: lasted('weakens'),
      elections: events.filter(({ kind }) => kind === 'leader.elected').length,
    };
  });
};

/** An incident's alerts, each in its latest state. For a closed incident, as of the time it was closed. */
const alertsOf = async (
  { id, since, closedAt }: Shown,
  at: Ms | null,
  lang: Lang,
): Promise<IncidentPageDto['alerts']> => {
  const { alerts } = await readAlerts({
    state: ['firing', 'pending', 'suppressed', 'resolved'],
    cluster: null,
    incident: id,
    since: since - AROUND_MS,
    limit: MAX_HISTORY,
    cursor: null,
    at: closedAt ?? at,
    lang,
  });
  const first = new Map(alerts.toReversed().map((alert) => [alert.id, alert]));
  return alerts.filter((alert) => first.get(alert.id) === alert);
};

/** Where each member of its clusters is probed. */
const urlsOf = async (
  engine: IncidentServices,
  { clusters }: Shown,
  around: State,
): Promise<ReadonlyMap<NodeId, string>> => {
  const members = clusters.flatMap((id) => around.clusters.get(id)?.status.members ?? []);
  const targets = await promptOr(
    engine.detection.heartbeatTargets(new Set(members.map(({ node }) => node))),
    [],
  );
  return new Map(targets.flatMap(({ node, kind, url }) => (kind === 'push' ? [] : [[node, url] as const])));
};

/** An incident with the state around it. @throws Problem `not-found` */
const findIncident = async (id: string, at: Ms | null): Promise<{ incident: Shown; around: State }> => {
  const engine = live();
  const now = nodeSnapshot(engine, at);
  const [state, open] = await Promise.all([now.state(), openIncidents(engine, at)]);
  const incident: Shown | undefined =
    open.find((each) => each.id === id) ?? (await findClosed(engine, id, state.at));
  if (incident === undefined || !isReadable(incident))
    throw new Problem('not-found', `no incident has the number ${id}`);
  // Its clusters may not be monitored any more, but they were when it was closed.
  const around =
    incident.closedAt === undefined
      ? state
      : { ...state, clusters: (await nodeSnapshot(engine, incident.closedAt).state()).clusters };
  return { incident, around };
};

/** Returns one incident as lists have it, without reading its history. */
export const readIncidentHead = async (id: string, { at, lang }: When): Promise<IncidentDto> => {
  const { incident, around } = await findIncident(id, at);
  return incidentDto(incident, around, lang);
};

/** Most of the answer about a large outage would be these details, which repeat its alerts and its explanation. */
const REPEATED = /^(?:alert|incident|diagnosis)\./;

/**
 * Returns one incident with its explanation, history, alerts and impact.
 * @param isBrief whether to leave out the details of events that other fields repeat
 */
export const readIncident = async (
  id: string,
  { at, lang }: When,
  isBrief = false,
): Promise<IncidentPageDto> => {
  const engine = live();
  const { incident, around } = await findIncident(id, at);
  const [{ events, isCut }, alerts, evidence] = await Promise.all([
    historyOf(engine, incident, around, at !== null),
    alertsOf(incident, at, lang),
    readEvidence(engine, incident, around),
  ]);
  const response = await responseTo(engine, incident, alerts, incident.closedAt ?? around.at);
  return {
    ...incidentDto(incident, around, lang),
    ...response,
    worstAt: iso(incident.worst?.since ?? (incident.since + (incident.endedAt ?? around.at)) / 2),
    at: iso(around.at),
    explanation: explanationOf(incident, events, await urlsOf(engine, incident, around), lang),
    evidence,
    causes: (incident.causes ?? []).map(({ since, text }) => ({ at: iso(since), text: textDto(text, lang) })),
    history: events.map((event) => ({
      ...eventDto(event, lang),
      ...(isBrief && REPEATED.test(event.kind) && { detail: {} }),
      isMinor: isMinor(event),
    })),
    isHistoryCut: isCut || response.expiredUntil !== null,
    alerts,
    impacts: await impactsOf(engine, incident, events, around),
  };
};

export const ownIncident = async (id: string, owner: string | null): Promise<void> =>
  live().incidents.own(id, owner, owner ?? actor());

/** @throws Problem `not-found`, or `conflict` if its clusters have recovered */
export const lookAgain = async (id: string): Promise<LookAgainDto> => {
  const { incident } = await findIncident(id, null);
  const waitMs =
    incident.endedAt === null ? await live().detection.lookAgain(incident.clusters, actor()) : null;
  if (waitMs === null) throw new Problem('conflict', `no cluster of incident ${id} is in trouble now`);
  return { waitMs: Math.ceil(waitMs) };
};

export const closeIncident = async (id: string): Promise<void> => live().incidents.close(id, actor());

export const noteIncident = async (id: string, note: string, author: string | undefined): Promise<void> =>
  live().incidents.note(id, note, author ?? actor());

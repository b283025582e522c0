import 'server-only';

import { eventsIn } from '#lib/events/api/read-events.ts';
import type { EventRange } from '#lib/events/api/read-events.ts';
import { acknowledgedUntil } from '#lib/events/projection.ts';
import type { AlertStatus } from '#lib/events/projection.ts';
import { alertOf } from '#lib/events/reduce.ts';
import { currentTitles, iso, isoOrNull, textDto, visibleOrNull } from '#lib/http/dto.ts';
import { isConfined, mayRead, principal } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import { AT, choices, count, LANG, page, text } from '#lib/http/query.ts';
import type { QueryOf } from '#lib/http/query.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { message } from '#lib/messages/message.ts';
import { limitInUnit, quantityText } from '#lib/messages/unit-text.ts';
import { visible, visibleLabels } from '#lib/messages/visible.ts';
import { countTerms, MAX_FILTER_TERMS } from '#lib/model/alerts/alert-filter.ts';
import { subjectOf } from '#lib/model/alerts/subject.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Version } from '#lib/storage/state/state-store.ts';

import { stateOf } from '../listing.ts';
import type { Listed, ListedState } from '../listing.ts';
import { clusterOf } from '../rules/cluster-label.ts';
import type { LiveAlert } from '../service/services.ts';
import { silencesAt } from '../silences/api/silences.ts';
import type { SilenceDraft } from '../silences/silence.ts';
import type { AlertDto, AlertsDto } from './schema.ts';
import { live } from './services.ts';
import type { AlertingServices } from './services.ts';
import { alertSnapshot } from './snapshot.ts';

const DAY_MS = 86_400_000;
const LISTED_STATES = ['firing', 'pending', 'suppressed', 'resolved'] as const;
const ACTIVE = ['firing', 'pending', 'suppressed'] as const;

/** The alerts that resolved in a range, if they had fired. */
const resolvedIn = async (engine: AlertingServices, range: Omit<EventRange, 'kinds'>): Promise<Listed[]> =>
  (await eventsIn(engine, { ...range, kinds: ['alert.resolved'] })).events.flatMap((event) => {
    const status = alertOf(event);
    return status === null || status.firedAt === null ? [] : [{ status, resolvedAt: event.at }];
  });

type Silences = ReadonlyMap<string, Version<SilenceDraft>>;

/** The silence that mutes an alert the longest. */
const longestSilence = ({ silencedBy = [] }: AlertStatus, silences: Silences): SilenceDraft | null =>
  silencedBy
    .flatMap((id) => silences.get(id)?.draft ?? [])
    .toSorted((a, b) => b.endsAt - a.endsAt)
    .at(0) ?? null;

const explainSilenced = (
  silence: SilenceDraft | null,
  params: { readonly expr: string; readonly sinceAt: string },
): Text => {
  const { createdBy = '', comment = '', endsAt = null } = silence ?? {};
  const by = {
    ...params,
    author: createdBy === '' ? null : visible(createdBy),
    untilAt: isoOrNull(endsAt),
  };
  return comment === ''
    ? message('alert.explain.suppressed', by)
    : message('alert.explain.suppressed.comment', { ...by, comment: visible(comment) });
};

/**
 * Explains why an alert is in its current state.
 * @param inhibitor the name of the alert that inhibits it
 */
const explain = (
  shown: Listed,
  silence: SilenceDraft | null,
  inhibitor: string | null,
  at: Ms,
  lang: Lang,
): Text => {
  const { status, resolvedAt } = shown;
  const { value, limit, unit = '' } = status;
  const state = stateOf(shown);
  const params = {
    expr: status.expr ?? status.rule,
    value,
    valueText: value === null ? null : quantityText(value, unit, lang),
    bound: limit && limitInUnit(limit, unit, lang),
    sinceAt: iso(status.since),
  };
  const limited = limit === null ? '' : '.limit';
  const isExternal = status.generatorUrl !== undefined; // its expression and value aren't known here
  if (state === 'resolved')
    return message(isExternal ? 'alert.explain.external.resolved' : 'alert.explain.resolved', {
      ...params,
      resolvedAt: iso(resolvedAt ?? at),
    });
  if (state === 'suppressed')
    return (status.silencedBy ?? []).length === 0
      ? message('alert.explain.inhibited', { ...params, source: visibleOrNull(inhibitor) })
      : explainSilenced(silence, params);
  if (status.held !== undefined)
    return message(`alert.explain.${status.held.by}`, { ...params, sinceAt: iso(status.held.since) });
  if (state === 'pending')
    return message(`alert.explain.pending${limited}`, {
      ...params,
      forMs: status.forMs,
      leftMs: Math.max(0, status.since + status.forMs - at),
    });
  if (isExternal) return message('alert.explain.external', params);
  if (status.keptSince != null)
    return message('alert.explain.kept', { ...params, keptAt: iso(status.keptSince) });
  return message(`alert.explain.firing${limited}`, {
    ...params,
    firedAt: iso(status.firedAt ?? status.since),
  });
};

const acknowledgementDto = (status: AlertStatus, now: Ms): AlertDto['acknowledgement'] => {
  if (status.acknowledgement === undefined || acknowledgedUntil(status) <= now) return null;
  const { by, at, until } = status.acknowledgement;
  return { by: visible(by), at: iso(at), until: isoOrNull(until) };
};

const alertDto = (
  shown: LiveAlert,
  fired: ReadonlyMap<string, number>,
  silences: Silences,
  inhibitors: ReadonlyMap<string, string>,
  at: Ms,
  lang: Lang,
): AlertDto => {
  const { status, resolvedAt, notification, deliveries } = shown;
  const state = stateOf(shown);
  const silence = longestSilence(status, silences);
  return {
    id: status.id,
    ruleId: status.ruleId,
    isExternal: status.generatorUrl !== undefined,
    generatorUrl: status.generatorUrl ? status.generatorUrl : null,
    rule: visible(status.rule),
    labels: visibleLabels(status.labels),
    annotations: visibleLabels(status.annotations),
    severity: status.severity,
    cluster: clusterOf(status.labels),
    clusters: [...(shown.clusters ?? [])],
    node: status.labels.node ?? null,
    subject: visibleOrNull(shown.subject ?? subjectOf(status.labels)),
    state,
    since: iso(status.since),
    firedAt: isoOrNull(status.firedAt),
    resolvedAt: isoOrNull(resolvedAt),
    value: status.value,
    limit: status.limit,
    unit: visible(status.unit ?? ''),
    expr: status.expr ?? null,
    forMs: status.forMs,
    incident: status.incident ?? null,
    silencedBy: [...(status.silencedBy ?? [])],
    silencedUntil: silence === null ? null : iso(silence.endsAt),
    inhibitedBy: status.inhibitedBy ?? null,
    acknowledgement: state === 'resolved' ? null : acknowledgementDto(status, at),
    explain: textDto(
      explain(shown, silence, inhibitors.get(status.inhibitedBy ?? '') ?? null, at, lang),
      lang,
    ),
    fired24h: fired.get(status.id) ?? 0,
    notification:
      notification === null
        ? null
        : {
            ...notification,
            at: isoOrNull(notification.at),
            error: visibleOrNull(notification.error),
          },
    ...(deliveries && {
      deliveries: deliveries.map(({ receiver, text: why, state: outcome }) => ({
        receiver: visibleOrNull(receiver),
        text: textDto(why, lang),
        state: outcome,
      })),
    }),
  };
};

/** For a token for one cluster. The silence, the inhibiting alert and the messages of an alert may be about others, too. */
const confinedAlertDto = (
  shown: LiveAlert,
  fired: ReadonlyMap<string, number>,
  at: Ms,
  lang: Lang,
): AlertDto => {
  const { deliveries: _deliveries, ...alert } = alertDto(shown, fired, new Map(), new Map(), at, lang);
  const clusters = alert.clusters.filter((id) => mayRead([id]));
  return { ...alert, clusters, inhibitedBy: null, notification: null };
};

export const ALERTS_QUERY = {
  ...LANG,
  ...AT,
  state: choices(
    LISTED_STATES,
    'firing, pending, suppressed, resolved (of the last 24 h), joined by commas; absent: all but resolved',
  ),
  cluster: text('only those that name this cluster or one of its members'),
  incident: text('only those of this incident'),
  q: text('only those that match all of these words and matchers, such as `cluster="orders"`'),
  id: text('only the one with this id'),
  ...page(200, 1000),
  whole: count(1, 1000, 'ignore `limit` if no more than this many match, at most 1,000'),
};

/**
 * Returns current alerts, or those at a past time from the event log. Resolved alerts are left out by default.
 * @param only the ids of the alerts to return; absent: all
 */
export const readAlerts = async (
  query: Omit<QueryOf<typeof ALERTS_QUERY>, 'q' | 'id' | 'whole'> &
    Partial<QueryOf<typeof ALERTS_QUERY>> & {
      /** None of the alerts in question resolved earlier. A large fleet has thousands a day. */
      readonly since?: Ms;
    },
  only: ReadonlySet<string> | null = query.id == null ? null : new Set([query.id]),
): Promise<AlertsDto> => {
  if (countTerms(query.q ?? '') > MAX_FILTER_TERMS)
    throw new Problem('bad-request', `q: more than ${MAX_FILTER_TERMS} terms; leave some out`, 'q');
  const engine = live();
  const { incident, lang } = query;
  const cluster = principal().cluster ?? query.cluster;
  const states: readonly ListedState[] = query.state ?? ACTIVE;
  const start = query.cursor ?? 0;
  const now = alertSnapshot(engine, query.at);
  const { at } = await now.state();
  const lastDay = { from: at - DAY_MS, to: at };
  const asked = {
    ids: only && [...only],
    cluster,
    incident,
    states,
    filter: query.q ?? '',
    ...(query.q == null ? {} : { titles: currentTitles() }),
    externalLabels: engine.externalLabels(),
    limit: start + query.limit,
    whole: query.whole ?? 0,
  };
  // The log counts all resolved alerts without reading them.
  const needsResolved = states.includes('resolved') || (only ?? cluster ?? incident) !== null;
  // This waits until the log has all events up to now, so it comes before any read of the log.
  const active = await now.alerts(needsResolved ? { ...asked, states: [] } : asked);
  const range = { from: Math.max(lastDay.from, query.since ?? -Infinity), to: at, alert: query.id ?? null };
  const readResolved = (): Promise<Listed[]> =>
    states.includes('resolved') ? resolvedIn(engine, range) : resolvedIn(engine, range).catch(() => []);
  const listing = needsResolved ? await now.alerts(asked, await readResolved()) : active;
  const shown = listing.alerts.slice(start);
  const ids = shown.map(({ status }) => status.id);
  const [{ fired, resolved }, silences] = await Promise.all([
    // What fires now is listed even if the disk can't be read.
    engine.history
      .alertCounts(lastDay.from, lastDay.to, ids)
      .catch(() => ({ fired: new Map<string, number>(), resolved: 0 })),
    shown.some(({ status }) => status.state === 'suppressed') ? silencesAt(query.at).catch(() => []) : [],
  ]);
  const silenceOf = new Map(silences.map((silence) => [silence.id, silence]));
  return {
    at: iso(at),
    counts: (only ?? cluster ?? incident) === null ? { ...listing.counts, resolved } : listing.counts,
    silenced: listing.silenced,
    externalLabels: visibleLabels(asked.externalLabels),
    total: listing.total,
    names: listing.names.map((each) => ({ ...each, rule: visible(each.rule) })),
    alerts: shown.map((alert) =>
      isConfined()
        ? confinedAlertDto(alert, fired, at, lang)
        : alertDto(alert, fired, silenceOf, listing.inhibitors, at, lang),
    ),
    next: listing.alerts.length < listing.total ? String(listing.alerts.length) : null,
  };
};

import { readAlerts } from '#lib/alerting/api/alerts.ts';
import { iso } from '#lib/http/dto.ts';
import { shortSubject } from '#lib/model/alerts/subject.ts';
import { readTimeline } from '#lib/status/read.ts';
import { snapshot } from '#lib/status/snapshot.ts';
import type { AlertLane } from '#lib/status/summaries/alert-rows.ts';
import { alertLanes, alertRows, firesCritical, lanesByLevel } from '#lib/status/summaries/alert-rows.ts';
import { alertsHeadline } from '#lib/status/summaries/alerts.ts';

import { rowOf } from './cluster-row.ts';
import { headlineDto, incidentsFor } from './headline.ts';
import type { EmbedOptions } from './options.ts';
import { frameOf } from './options.ts';
import type { EmbedOf } from './schema.ts';
import { live } from './services.ts';

const MAX_LISTED = 20;
const MAX_ROWS = 50;
/** As many as the page of alerts folds. */
const MAX_FOLDED = 1000;

/** The current alerts, the history of all in the range, and the headline of their page. */
const readAll = async (options: EmbedOptions, panel: 'alerts' | 'timeline') => {
  const cluster = options.cluster === null ? null : (await rowOf(options)).id;
  const { lang, at: past, rangeMs } = options;
  const [listing, { nodes }, incidents] = await Promise.all([
    readAlerts({ lang, at: past, state: null, cluster, incident: null, limit: MAX_FOLDED, cursor: null }),
    snapshot(live(), past).state(),
    // An incident may concern other clusters, too.
    cluster === null ? incidentsFor(options) : [],
  ]);
  const to = Date.parse(listing.at);
  // The listing finds a cluster's alerts by more labels than the timeline does, and picks its own lanes.
  const scope = panel === 'alerts' ? null : cluster;
  const timeline = await readTimeline({
    from: to - rangeMs,
    to,
    cluster: scope,
    node: null,
    kinds: ['alert'],
  });
  const rowsOf = (lanes: readonly AlertLane[], isWhole: boolean): EmbedOf<'alerts'>['rows'] =>
    alertRows(lanes, (id) => (isWhole ? nodes.get(id)?.status : undefined))
      .slice(0, MAX_ROWS)
      .map(({ alerts, where, bands, ...row }) => ({
        ...row,
        count: alerts.length,
        isCountCut: !isWhole,
        since:
          listing.alerts.flatMap(({ id, since }) => (alerts.includes(id) ? since : [])).sort()[0] ?? null,
        where: { ...where, names: [...where.names] },
        periods: bands.map(({ from, to: end, state }) => ({
          from: iso(from),
          to: iso(Math.min(to, end)),
          value: state,
        })),
      }));
  return {
    listing,
    timeline,
    rowsOf,
    lanes: alertLanes(timeline.lanes, to, listing.alerts),
    common: {
      ...frameOf(options, listing.at),
      headline: headlineDto(alertsHeadline(listing, incidents), options),
      hasTooManyAlerts: timeline.hasTooManyAlerts,
    },
  };
};

/** The current alerts, each with its history. */
export const readCurrentAlerts = async (options: EmbedOptions): Promise<EmbedOf<'alerts'>> => {
  const { listing, timeline, lanes, rowsOf, common } = await readAll(options, 'alerts');
  const { resolved: _resolved, ...counts } = listing.counts;
  const bands = new Map(lanes.map((lane) => [lane.id, lane.bands]));
  const current = listing.alerts.map((alert) => ({
    ...alert,
    subject: alert.subject ?? shortSubject(alert.labels),
    bands: bands.get(alert.id) ?? [],
  }));
  const alerts = listing.alerts.slice(0, MAX_LISTED);
  return {
    panel: 'alerts',
    ...common,
    counts,
    total: listing.total,
    rows: rowsOf(current, listing.next === null),
    alerts: alerts.map(({ id, rule, labels, severity, state, since, value, limit }) => ({
      id,
      rule,
      labels,
      severity,
      state,
      since,
      value,
      limit,
    })),
    lanes: timeline.lanes.filter((lane) => alerts.some((alert) => alert.id === lane.subject)),
  };
};

const isFiring = ({ state }: AlertLane): boolean => state === 'firing';

/** The alerts of the panel's range, resolved and silenced ones included. */
export const readAlertTimeline = async (options: EmbedOptions): Promise<EmbedOf<'timeline'>> => {
  const { timeline, lanes, rowsOf, common } = await readAll(options, 'timeline');
  const fired = lanes.filter(({ bands }) => bands.some(({ state }) => state !== 'pending'));
  const drawn = lanesByLevel(lanes);
  const segments = new Map(timeline.lanes.map((lane) => [lane.subject, lane.segments]));
  return {
    panel: 'timeline',
    ...common,
    counts: {
      critical: fired.filter(firesCritical).length,
      firing: fired.filter(isFiring).length,
      total: fired.length,
    },
    total: drawn.length,
    rows: rowsOf(drawn, true),
    alerts: fired
      .toSorted(
        (a, b) =>
          Number(firesCritical(b)) - Number(firesCritical(a)) || Number(isFiring(b)) - Number(isFiring(a)),
      )
      .slice(0, MAX_ROWS)
      .map(({ id, rule, severity, state, labels }) => ({
        id,
        rule,
        severity,
        state,
        subject: shortSubject(labels),
        periods: (segments.get(id) ?? []).flatMap(({ from, to, value }) =>
          value === 'resolved' ? [] : { from, to, value },
        ),
      })),
  };
};

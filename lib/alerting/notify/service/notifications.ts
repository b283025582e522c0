import { isDeepStrictEqual } from 'node:util';

import { currentContext } from '#lib/alerting/context.ts';
import type { Matched } from '#lib/alerting/context.ts';
import { nodeClusters } from '#lib/alerting/node-clusters.ts';
import type { AlertTransition } from '#lib/alerting/rules/alerting.ts';
import { sentLabels } from '#lib/alerting/rules/cluster-label.ts';
import type { Alert } from '#lib/alerting/rules/rule.ts';
import { CANARY_RECEIVER } from '#lib/alerting/self/service/canary.ts';
import type { Canary } from '#lib/alerting/self/service/canary.ts';
import { isExternal } from '#lib/alerting/service/external-alerts.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { StateLog } from '#lib/storage/state-log.ts';
import type { OutboxRow, StateChange, StateReader } from '#lib/storage/state/state-store.ts';

import type { Decision } from '../decision.ts';
import type { Flush } from '../dispatch.ts';
import { reportedIn } from '../notification-log.ts';
import type { NotificationLogEntry } from '../notification-log.ts';
import { createResolutions } from '../resolutions.ts';
import type { Resolution } from '../resolutions.ts';
import { createRoster } from '../rotation.ts';
import type { RoutedAlert } from '../routed-alert.ts';
import { createTreeDispatchers } from '../trees.ts';
import type { TreeDispatchers } from '../trees.ts';
import { createDeliveryStatuses } from './delivery-statuses.ts';
import type { LastDelivery } from './delivery-statuses.ts';
import { createIncidentJoins } from './incident-joins.ts';
import type { IncidentJoinOptions } from './incident-joins.ts';
import { createInhibitions } from './inhibitions.ts';
import type { NotificationSender } from './notification-sender.ts';
import { outboxRow } from './outbox-row.ts';
import type { Routing } from './outbox-row.ts';
import { OutboxSender } from './outbox-sender.ts';
import type { ResponseLinks } from './response-links.ts';

/** Routes alerts, keeps track of what each receiver was notified of, and sends the messages in the outbox. */
export interface Notifications {
  /**
   * Reads the stored state.
   * @returns the stored alerts
   */
  restore(reader: StateReader): Promise<Alert[]>;
  /** Replaces the routing. */
  configure(routing: Routing): void;
  /**
   * What transitions of alerts change on disk: the rows of the alerts, and messages that are due immediately.
   * @param touched alerts that need no notification, but whose row changes
   */
  changeFor(transitions: readonly AlertTransition[], touched: readonly Alert[], at: Ms): StateChange;
  /** Called when a change is stored, or in effect without being stored yet. Its messages can be sent. */
  accepted(change: StateChange): void;
  /** Called when the store refused a change: its messages aren't sent, and their groups are due again later. */
  refused(change: StateChange): Promise<void>;
  /** The firing alert that inhibits an alert; null: none. */
  inhibitedBy(alert: Matched): string | null;
  /** Changes whenever another alert may be inhibited. */
  inhibitions(): number;
  lastOf(alertId: string): LastDelivery | null;
  /** An alert with the incident and the clusters by which it is routed. */
  placed(alert: Alert): Alert;
  /** What each receiver was and will be sent about a firing alert. */
  decisions(alertId: string, at: Ms): Decision[];
  /** What each receiver was sent about the end of an alert, if that was since the start. */
  resolutions(alertId: string): Resolution[];
  receiverState(
    receiver: string,
    webhook: number,
  ): { readonly waiting: number; readonly last: LastDelivery | null };
  /** Processes groups and the outbox until the signal aborts. */
  run(signal: AbortSignal): Promise<void>;
}

export interface NotificationOptions extends IncidentJoinOptions {
  readonly clock: Clock;
  readonly random: () => number;
  readonly log: StateLog;
  readonly sender: NotificationSender;
  readonly links: ResponseLinks;
  readonly canary: Pick<Canary, 'route' | 'receiver'>;
  /** The ids of the active silences of an alert. */
  readonly silencedBy: (alert: Matched, at: Ms) => readonly string[];
  /** When the acknowledgement of an alert ends; 0: nobody acknowledged it. */
  readonly acknowledgedUntil: (alertId: string) => Ms;
  readonly pause: (ms: Ms, signal: AbortSignal) => Promise<void>;
}

const TURN_MS = 100;
/** Without alerts or without routes, nothing becomes due. */
const REST_MS = 1000;
const REFUSED_MS = 1000;
const REMEMBERED_ROWS = 5000;
const WAITING_ROWS = 1_000_000;
const NOWHERE: Routing = {
  routes: [],
  receivers: new Map(),
  inhibitRules: [],
  rotations: [],
  externalUrl: '',
  externalLabels: {},
};

/** The resolution of an alert that was pending again before a receiver was notified of it. */
const endedBefore = (alert: Alert): Alert => ({
  ...alert,
  state: 'resolved',
  firedAt: alert.firedAt ?? alert.activeAt,
  resolvedAt: alert.activeAt,
});

/** Replaces the log entries and alerts in memory with the stored ones. @returns all stored alerts */
const readInto = async (
  memories: Map<string, NotificationLogEntry>,
  alerts: Map<string, Alert>,
  reader: StateReader,
): Promise<Alert[]> => {
  const [entries, stored] = await Promise.all([reader.groups(), reader.alerts()]);
  memories.clear();
  alerts.clear();
  for (const memory of entries) memories.set(memory.id, memory);
  const reported = reportedIn(entries);
  for (const alert of stored)
    if (alert.state !== 'pending') alerts.set(alert.id, alert);
    else if (reported.has(alert.id)) alerts.set(alert.id, endedBefore(alert));
  return stored;
};

/** Whether receivers see the same alerts with both. */
const showsSameAlerts = (a: Routing, b: Routing): boolean =>
  a.externalUrl === b.externalUrl && isDeepStrictEqual(a.externalLabels, b.externalLabels);

/** An alert as receivers see it. */
export const routedAlertOf = (alert: Alert, { externalLabels, externalUrl }: Routing): RoutedAlert => ({
  id: alert.id,
  // Other programs add their own external labels.
  labels: isExternal(alert) ? alert.labels : sentLabels(alert, externalLabels),
  annotations: alert.annotations,
  startsAt: alert.firedAt ?? alert.activeAt,
  endsAt: alert.resolvedAt,
  changedAt: alert.learnedAt ?? alert.resolvedAt ?? alert.firedAt ?? alert.activeAt,
  generatorUrl: alert.generatorUrl ?? `${externalUrl}/rules/${encodeURIComponent(alert.ruleId)}`,
  incident: alert.incident,
  ...(alert.clusters === undefined ? {} : { clusters: alert.clusters }),
});

/** The labels that inhibition rules compare. @param routed the same alert, if it is routed already */
const labelsOf = (alert: Matched, routed: Alert | undefined, routing: Routing): Labels =>
  routed === undefined ? sentLabels(alert, routing.externalLabels) : routedAlertOf(routed, routing).labels;

/** Gives a firing alert its current annotations. */
const freshenBy =
  (current: NotificationOptions['current']) =>
  (alert: RoutedAlert): RoutedAlert => {
    const now = alert.endsAt === null ? current(alert.id) : null;
    return now === null ? alert : { ...alert, annotations: now.annotations };
  };

/** A firing alert stays in its groups, even if an incident opens or its node moves. They have to report its end. */
const placeBy =
  (alerts: ReadonlyMap<string, Alert>, { projection }: NotificationOptions) =>
  (alert: Alert): Alert => {
    const known = alerts.get(alert.id);
    if (known?.state === 'firing') return { ...alert, incident: known.incident, clusters: known.clusters };
    const clusters = isExternal(alert) ? nodeClusters(projection(), alert.labels) : [];
    return clusters.length === 0 ? alert : { ...alert, clusters };
  };

/**
 * The rows of alerts that transitions put and remove.
 * @param alerts firing alerts, and resolved ones that a receiver still has to be notified of
 * @param moved called with each alert that started to fire or resolved
 */
const rowsOf = (
  transitions: readonly AlertTransition[],
  touched: readonly Alert[],
  alerts: ReadonlyMap<string, Alert>,
  inPlace: (alert: Alert) => Alert,
  moved: (alert: Alert) => void,
): { readonly put: Map<string, Alert>; readonly remove: Set<string> } => {
  const put = new Map(touched.map((alert) => [alert.id, inPlace(alert)]));
  const remove = new Set<string>();
  for (const { alert, from, to } of transitions) {
    if (to === 'inactive') {
      const unsent = alerts.get(alert.id); // its earlier resolution, which the pending alert replaced on disk
      if (from !== 'resolved' && unsent === undefined) remove.add(alert.id);
      if (from !== 'resolved' && unsent !== undefined) put.set(alert.id, unsent);
      continue;
    }
    const row = inPlace(alert);
    put.set(alert.id, row);
    remove.delete(alert.id);
    if (to !== 'pending') moved(row);
  }
  return { put, remove };
};

/**
 * Drops resolved alerts that no receiver has to be notified of anymore.
 * @returns those whose row can be deleted; an alert that is pending again keeps it
 */
const releaseFrom = (
  alerts: Map<string, Alert>,
  dispatcher: TreeDispatchers,
  statuses: ReturnType<typeof createDeliveryStatuses>,
  current: NotificationOptions['current'],
): string[] => {
  const done = [...alerts.values()].filter(({ id, state }) => state === 'resolved' && !dispatcher.holds(id));
  for (const { id } of done) {
    alerts.delete(id);
    statuses.forget(id);
  }
  return done.map(({ id }) => id).filter((id) => current(id)?.state !== 'pending');
};

/** Stores a change that the passing of time causes. If the store refuses it, the next turn comes after a pause. */
const storeBy =
  ({ clock, log, pause }: NotificationOptions) =>
  (changeAt: (at: Ms) => StateChange, signal: AbortSignal): Promise<void> =>
    log
      .apply(() => ({ change: changeAt(clock.wall()), result: undefined }))
      .catch(() => pause(REFUSED_MS, signal));

export const createNotifications = (options: NotificationOptions): Notifications => {
  const { clock, log, sender, canary, current, silencedBy, acknowledgedUntil, pause } = options;
  const store = storeBy(options);
  const stopping = new AbortController();
  const memories = new Map<string, NotificationLogEntry>();
  /** Firing alerts, and resolved ones that a receiver still has to be notified of. */
  const alerts = new Map<string, Alert>();
  let routing = NOWHERE;
  const resolutions = createResolutions();
  let isOnCall = createRoster([]);
  let reload = async (): Promise<Alert[]> => [];

  const placed = placeBy(alerts, options);
  const inhibitions = createInhibitions(
    (alert) => routedAlertOf(alert, routing).labels,
    (alert) => currentContext(options.projection(), alert),
  );
  const isMuted = (routed: RoutedAlert, at: Ms): boolean => {
    const alert = alerts.get(routed.id) ?? routed;
    return silencedBy(alert, at).length > 0 || inhibitions.inhibitedBy(routed.labels, alert) !== null;
  };

  const build = (before: TreeDispatchers | null): TreeDispatchers =>
    createTreeDispatchers(
      routing,
      memories.values(),
      () => [...alerts.values()].map((alert) => routedAlertOf(alert, routing)),
      clock.wall(),
      before,
      { isMuted, resolutions, acknowledgedUntil, isOnCall: (receiver, at) => isOnCall(receiver, at) },
    );
  let dispatcher = build(null);

  const statuses = createDeliveryStatuses((receiver) => routing.receivers.get(receiver)?.name ?? receiver);
  const keep = (row: OutboxRow): void => statuses.keep(row, alerts);
  const release = (): string[] => releaseFrom(alerts, dispatcher, statuses, current);

  const changeOf = (flush: Flush): { change: StateChange; rows: OutboxRow[] } => {
    for (const memory of flush.remembered) memories.set(memory.id, memory);
    for (const id of flush.forgotten) memories.delete(id);
    const rows = flush.notifications.flatMap((notification) =>
      outboxRow({ ...notification, alerts: notification.alerts.map(freshenBy(current)) }, routing),
    );
    return { change: { groups: { put: flush.remembered, remove: flush.forgotten }, outbox: rows }, rows };
  };

  const outbox = new OutboxSender({
    ...options,
    receiverOf: (id) => (id === CANARY_RECEIVER ? canary.receiver() : routing.receivers.get(id)),
    signal: stopping.signal,
    incidentMessageOf: ({ groupId, key }) => dispatcher.incidentMessage(groupId, key),
    onEnd: ({ groupId, key, state }, receipt) => {
      const { change } = changeOf(dispatcher.settled(groupId, key, state === 'sent', receipt));
      return { ...change, alerts: { put: [], remove: release() } };
    },
    onStored: keep,
  });

  const flushNow = (at: Ms): StateChange => {
    const { change, rows } = changeOf(dispatcher.flush(at, (id) => outbox.isHeld(id)));
    for (const row of rows) keep(row);
    return change;
  };

  const joins = createIncidentJoins(options);
  const joinNow = (at: Ms): StateChange => {
    const joined = joins.among(alerts.values(), dispatcher.entriesByIncident());
    for (const alert of joined) {
      alerts.set(alert.id, alert);
      dispatcher.join(routedAlertOf(alert, routing), at);
    }
    return joined.length === 0 ? {} : { alerts: { put: joined, remove: [] } };
  };

  return {
    restore: async (reader) => {
      reload = () => readInto(memories, alerts, reader);
      const stored = await reload();
      inhibitions.restart(routing.inhibitRules, alerts.values());
      for (const row of (await reader.recentOutbox(REMEMBERED_ROWS)).reverse()) keep(row);
      outbox.add(await reader.outbox('waiting', WAITING_ROWS));
      return stored;
    },
    configure: (next) => {
      const isSameAlerts = showsSameAlerts(routing, next);
      routing = next;
      isOnCall = createRoster(next.rotations);
      inhibitions.restart(routing.inhibitRules, alerts.values());
      dispatcher = build(isSameAlerts ? dispatcher : null);
    },
    changeFor: (transitions, touched, at) => {
      const now = Math.min(at, clock.wall()); // timestamps of the log never go back, but the clock may
      const { put, remove } = rowsOf(transitions, touched, alerts, placed, (alert) => {
        alerts.set(alert.id, alert);
        inhibitions.update(alert);
        dispatcher.update(routedAlertOf(alert, routing), now);
      });
      const { groups, outbox: rows } = flushNow(now);
      for (const id of release()) {
        put.delete(id);
        remove.add(id);
      }
      return {
        alerts: { put: [...put.values()], remove: [...remove] },
        ...(groups === undefined ? {} : { groups }),
        ...(rows === undefined ? {} : { outbox: rows }),
      };
    },
    accepted: (change) => {
      outbox.add(change.outbox ?? []);
      outbox.turn();
    },
    refused: async (change) => {
      for (const { id } of change.groups?.put ?? []) outbox.hold(id);
      await reload();
      inhibitions.restart(routing.inhibitRules, alerts.values());
      dispatcher = build(null);
    },
    inhibitedBy: (alert) => inhibitions.inhibitedBy(labelsOf(alert, alerts.get(alert.id), routing), alert),
    inhibitions: inhibitions.version,
    placed,
    resolutions: resolutions.of,
    decisions: (alertId, at) => dispatcher.decisions(alertId, at),
    lastOf: (alertId) => {
      const known = statuses.ofAlert(alertId);
      if (known !== null) return known;
      const alert = alerts.get(alertId);
      const isSilent = alert !== undefined && isMuted(routedAlertOf(alert, routing), clock.wall());
      return statuses.waiting(isSilent ? null : dispatcher.owedTo(alertId, clock.wall()));
    },
    receiverState: (receiver, webhook) => ({
      waiting: outbox.waitingFor(receiver, webhook),
      last: statuses.ofReceiver(receiver, webhook),
    }),
    run: async (signal) => {
      signal.addEventListener('abort', () => stopping.abort(), { once: true });
      while (!signal.aborted) {
        if (joins.isDue()) await store(joinNow, signal);
        if (dispatcher.isDue(clock.wall(), (id) => outbox.isHeld(id)))
          await store((at) => ({ ...flushNow(at), alerts: { put: [], remove: release() } }), signal);
        await canary.route(log);
        outbox.turn();
        const isQuiet = alerts.size === 0 || routing.routes.length === 0;
        await pause(isQuiet && outbox.isEmpty() ? REST_MS : TURN_MS, signal);
      }
      await outbox.idle();
      await sender.close();
    },
  };
};

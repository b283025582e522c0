import { isDeepStrictEqual } from 'node:util';

import { LRUCache } from 'lru-cache';

import { linkTo } from '#lib/alerting/link.ts';
import { currentContext } from '#lib/alerting/context.ts';
import type { Matched } from '#lib/alerting/context.ts';
import type { Duty } from '#lib/alerting/duty.ts';
import type { Known } from '#lib/alerting/notice/topic.ts';
import { nodeClusters } from '#lib/alerting/node-clusters.ts';
import type { AlertTransition } from '#lib/alerting/rules/alerting.ts';
import { BUILTIN_IDS } from '#lib/alerting/rules/builtin-rules.ts';
import { sentLabels } from '#lib/alerting/rules/cluster-label.ts';
import { isFromBuilder } from '#lib/alerting/rules/rule.ts';
import type { Alert, Rule } from '#lib/alerting/rules/rule.ts';
import { CANARY_RECEIVER } from '#lib/alerting/self/service/canary.ts';
import type { Canary } from '#lib/alerting/self/service/canary.ts';
import { isExternal } from '#lib/alerting/service/external-alerts.ts';
import type { ReceiverView } from '#lib/alerting/service/services.ts';
import { inMergedIncident } from '#lib/events/merges.ts';
import { RECEIVER_LABEL } from '#lib/model/alerts/receiver-label.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { reportFailureOf } from '#lib/runtime/task-failures.ts';
import { createWakeable } from '#lib/runtime/wakeable.ts';
import type { StateLog } from '#lib/storage/state-log.ts';
import type { OutboxRow, StateChange, StateReader } from '#lib/storage/state/state-store.ts';

import { addressOf } from '../addressing.ts';
import { afterRestore } from '../after-restore.ts';
import type { AfterRestore } from '../after-restore.ts';
import type { Notification } from '../alert-group.ts';
import type { Decision } from '../decision.ts';
import type { Flush } from '../dispatch.ts';
import { alertmanagerFingerprint } from '../fingerprint.ts';
import { currentEntry, reportedIn } from '../notification-log.ts';
import type { NotificationLogEntry } from '../notification-log.ts';
import { createResolutions } from '../resolutions.ts';
import type { Resolution } from '../resolutions.ts';
import { createRoster } from '../rotation.ts';
import type { RoutedAlert } from '../routed-alert.ts';
import { isOutOfHours } from '../rule-hours.ts';
import { alertUntil, entryUntil } from '../set-back.ts';
import { createTreeDispatchers } from '../trees.ts';
import type { TreeDispatchers } from '../trees.ts';
import { RETRIED } from './attempts.ts';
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

export interface NotificationOptions extends IncidentJoinOptions {
  readonly clock: Clock;
  readonly random: () => number;
  readonly log: StateLog;
  readonly sender: NotificationSender;
  readonly links: ResponseLinks;
  readonly duty?: Duty | undefined;
  readonly known: () => Known;
  /** The rule of an alert, as it acts on that alert. Absent: no rule has hours or levels. */
  readonly ruleOf?: (alert: Matched) => Rule | null;
  readonly canary: Pick<Canary, 'route' | 'receiver'>;
  /** The ids of the active silences of an alert. */
  readonly silencedBy: (alert: Matched, at: Ms) => readonly string[];
  /** Whether a maintenance explains an alert that began at `since`. */
  readonly isMaintained?: (alert: Matched, at: Ms, since?: Ms) => boolean;
  /** Whether an alert was evaluated or posted since the start, which was at that time. Absent: all were. */
  readonly isSeenSince?: (alert: Alert, at: Ms) => boolean;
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
  clock: Clock,
): Promise<Alert[]> => {
  const read = await Promise.all([reader.groups(), reader.alerts()]);
  const entries = read[0].map((entry) => entryUntil(entry, clock.wall()));
  const stored = read[1].map((alert) => alertUntil(alert, clock.wall()));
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
export const routedAlertOf = (alert: Alert, routing: Routing): RoutedAlert => ({
  id: alert.id,
  // Other programs add their own external labels.
  labels: isExternal(alert) ? alert.labels : sentLabels(alert, routing.externalLabels),
  annotations: alert.annotations,
  startsAt: alert.firedAt ?? alert.activeAt,
  activeAt: alert.activeAt,
  endsAt: alert.resolvedAt,
  changedAt: alert.learnedAt ?? alert.resolvedAt ?? alert.firedAt ?? alert.activeAt,
  generatorUrl:
    alert.generatorUrl ?? linkTo(routing.externalUrl, `/rules/${encodeURIComponent(alert.ruleId)}`),
  incident: alert.incident,
  ...(BUILTIN_IDS.has(alert.ruleId) && { isBuiltin: true }),
  ...addressOf(alert.labels, routing),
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

/** Routes alerts, keeps track of what each receiver was notified of, and sends the messages in the outbox. */
export class Notifications {
  readonly #options: NotificationOptions;
  readonly #outbox: OutboxSender;
  readonly #joins: ReturnType<typeof createIncidentJoins>;
  readonly #stopping = new AbortController();
  readonly #memories = new Map<string, NotificationLogEntry>();
  /** Firing alerts, and resolved ones that a receiver still has to be notified of. */
  readonly #alerts = new Map<string, Alert>();
  /** The latest messages by key, so that their links work while the store fails. The size counts alerts. */
  readonly recentMessages = new LRUCache<string, Pick<OutboxRow, 'alerts' | 'createdAt'>>({
    maxSize: 20_000,
    sizeCalculation: ({ alerts }) => alerts.length + 1,
  });
  readonly #resolutions = createResolutions();
  readonly #statuses = createDeliveryStatuses((id) => this.#routing.receivers.get(id)?.name ?? id);
  readonly #inhibitions = createInhibitions(
    (alert) => routedAlertOf(alert, this.#routing).labels,
    (alert) => currentContext(this.#options.projection(), alert),
    (alert) => this.#options.ruleOf?.(alert) ?? null,
  );
  readonly #rest = createWakeable((ms, signal) => this.#options.pause(ms, signal));
  /** Null: the data isn't from a backup. */
  #afterRestore: AfterRestore | null = null;
  #routing = NOWHERE;
  #dispatcher: TreeDispatchers;
  #isOnCall = createRoster([]);
  #reload = async (): Promise<Alert[]> => [];

  constructor(options: NotificationOptions) {
    this.#options = options;
    this.#dispatcher = this.#build(null);
    this.#joins = createIncidentJoins(options);
    this.#outbox = new OutboxSender({
      ...options,
      receiverOf: (id) =>
        id === CANARY_RECEIVER ? options.canary.receiver() : this.#routing.receivers.get(id),
      signal: this.#stopping.signal,
      incidentMessageOf: ({ groupId, key }) => this.#dispatcher.incidentMessage(groupId, key),
      isPaused: (groupId) => this.#awaitsEvaluation(groupId),
      firesAny: (ids, fingerprints) => ids.some((id) => this.#firesAs(id, fingerprints)),
      onEnd: ({ groupId, key, state }, receipt) =>
        this.#ended(this.#dispatcher.settled(groupId, key, state === 'sent', receipt)),
      isOutdated: ({ groupId, key, alerts }, isFiring) =>
        this.#dispatcher.isOutdated(groupId, key, options.clock.wall()) ||
        // Its group may be gone with its route.
        (isFiring && !alerts.some((id) => this.#alerts.get(id)?.state === 'firing')),
      refreshed: (row) => {
        const current = this.#dispatcher.current(row.groupId, row.key, row.alerts, options.clock.wall());
        return (current && this.#rowsFor(current)[0]) ?? row;
      },
      onWithdrawn: ({ groupId, key }, mayHaveArrived) =>
        this.#ended(this.#dispatcher.withdraw(groupId, key, options.clock.wall(), mayHaveArrived)),
      rewrite: () => this.#storeDue(this.#stopping.signal),
      onStored: (row) => this.#keep(row),
    });
  }

  /**
   * Reads the stored state.
   * @returns the stored alerts
   */
  async restore(reader: StateReader, isFromBackup = false): Promise<Alert[]> {
    this.#reload = () => readInto(this.#memories, this.#alerts, reader, this.#options.clock);
    const stored = await this.#reload();
    if (isFromBackup) {
      const at = this.#options.clock.wall();
      const firing = new Set(stored.flatMap(({ id, state }) => (state === 'firing' ? id : [])));
      this.#afterRestore = afterRestore(at, firing, (id) => {
        const alert = this.#alerts.get(id);
        return alert === undefined || this.#options.isSeenSince?.(alert, at) !== false;
      });
    }
    this.#inhibitions.restart(this.#routing.inhibitRules, this.#alerts.values());
    for (const row of (await reader.recentOutbox(REMEMBERED_ROWS)).reverse()) this.#keep(row);
    const waiting = await reader.outbox('waiting', WAITING_ROWS);
    this.#outbox.inherit(waiting);
    this.#outbox.add(waiting);
    return stored;
  }

  /**
   * Continues with alerts that only another replica knew, with what it has sent and still had to send about them.
   * @param left what that replica couldn't store
   * @returns what has to be stored
   */
  adopt(alerts: readonly Alert[], left: StateChange): StateChange {
    const ids = new Set(alerts.map(({ id }) => id));
    const outbox = (left.outbox ?? []).filter(
      (row) => row.state === 'waiting' && row.alerts.some((id) => ids.has(id)),
    );
    const keys = new Set(outbox.map(({ key }) => key));
    const entries = (left.groups?.put ?? [])
      .filter((entry) => !this.#memories.has(entry.id) && [...reportedIn([entry])].some((id) => ids.has(id)))
      .map((entry) => ({ ...entry, inFlight: entry.inFlight.filter(({ key }) => keys.has(key)) }));
    for (const alert of alerts) this.#alerts.set(alert.id, alert);
    for (const entry of entries) this.#memories.set(entry.id, entry);
    this.#outbox.inherit(outbox);
    this.#inhibitions.restart(this.#routing.inhibitRules, this.#alerts.values());
    this.#dispatcher = this.#build(null);
    return { alerts: { put: alerts, remove: [] }, groups: { put: entries, remove: [] }, outbox };
  }

  /** Resolves when no message is in flight. */
  idle(): Promise<void> {
    return this.#outbox.idle();
  }

  /** Replaces the routing. */
  configure(next: Routing): void {
    // An alert that names a receiver leaves or enters all other trees when that one comes or goes.
    const isSameAlerts =
      showsSameAlerts(this.#routing, next) &&
      !this.#alerts.values().some(({ labels }) => RECEIVER_LABEL in labels);
    // Entries of earlier versions get their identity from the routing under which they were read.
    const { receivers, externalUrl } = this.#routing;
    for (const [id, entry] of this.#memories)
      this.#memories.set(id, currentEntry(entry, receivers.get(entry.receiver), externalUrl));
    this.#routing = next;
    this.#isOnCall = createRoster(next.rotations);
    this.#inhibitions.restart(this.#routing.inhibitRules, this.#alerts.values());
    this.#dispatcher = this.#build(isSameAlerts ? this.#dispatcher : null);
  }

  /**
   * What transitions of alerts change on disk: the rows of the alerts, and messages that are due immediately.
   * @param touched alerts that need no notification, but whose row changes
   */
  changeFor(transitions: readonly AlertTransition[], touched: readonly Alert[], at: Ms): StateChange {
    const now = Math.min(at, this.#options.clock.wall()); // the log may be ahead of the clock
    const { put, remove } = rowsOf(
      transitions,
      touched,
      this.#alerts,
      (alert) => this.placed(alert),
      (alert) => {
        this.#alerts.set(alert.id, alert);
        this.#inhibitions.update(alert);
        this.#dispatcher.update(this.#dispatched(alert), now);
      },
    );
    const { groups, outbox: rows } = this.#flushNow(now);
    for (const id of this.#release()) {
      put.delete(id);
      remove.add(id);
    }
    return {
      alerts: { put: [...put.values()], remove: [...remove] },
      ...(groups === undefined ? {} : { groups }),
      ...(rows === undefined ? {} : { outbox: rows }),
    };
  }

  /** Called when a change is stored, or in effect without being stored yet. Its messages can be sent. */
  accepted(change: StateChange): void {
    this.#outbox.add(change.outbox ?? []);
    this.#outbox.turn();
    if ((change.alerts?.put.length ?? 0) > 0) this.#rest.wake(); // `group_wait` may be shorter than the rest
  }

  /** Called when the store refused a change: its messages aren't sent, and their groups are due again later. */
  async refused(change: StateChange): Promise<void> {
    for (const { id } of change.groups?.put ?? []) this.#outbox.hold(id);
    await this.#reload();
    this.#inhibitions.restart(this.#routing.inhibitRules, this.#alerts.values());
    this.#dispatcher = this.#build(null);
  }

  /** Called when the last silence of a firing alert has ended. */
  unsilenced(alertId: string): void {
    this.#dispatcher.unsilenced(alertId, this.#options.clock.wall());
  }

  /** The firing alert that inhibits an alert; null: none. */
  inhibitedBy(alert: Matched): string | null {
    return this.#inhibitions.inhibitedBy(labelsOf(alert, this.#alerts.get(alert.id), this.#routing), alert);
  }

  /** Changes whenever another alert may be inhibited. */
  inhibitions(): number {
    return this.#inhibitions.version();
  }

  lastOf(alertId: string): LastDelivery | null {
    const known = this.#statuses.ofAlert(alertId);
    if (known !== null) return known;
    const alert = this.#alerts.get(alertId);
    const at = this.#options.clock.wall();
    const isSilent =
      alert !== undefined &&
      (this.#isMuted(routedAlertOf(alert, this.#routing), at) ||
        this.#isOutOfHours(alert, at) ||
        this.#options.isMaintained?.(alert, at) === true);
    return this.#statuses.waiting(isSilent ? null : this.#dispatcher.owedTo(alertId, at));
  }

  /** An alert with the incident and the clusters by which it is routed. */
  placed(alert: Alert): Alert {
    const known = this.#alerts.get(alert.id);
    // A firing alert stays in its groups, even if an incident opens or its node moves. They have to report its end.
    // So does one that only the states of a backup have ended.
    const isSettling = this.#afterRestore?.isSettling(this.#options.clock.wall()) === true;
    if (known !== undefined && (known.state === 'firing' || isSettling))
      return { ...alert, incident: known.incident, clusters: known.clusters };
    const projection = this.#options.projection();
    const clusters = isExternal(alert) ? nodeClusters(projection, alert.labels) : [];
    return inMergedIncident(projection, clusters.length === 0 ? alert : { ...alert, clusters });
  }

  /** What each receiver was and will be sent about a firing alert. */
  decisions(alertId: string, at: Ms): Decision[] {
    return this.#dispatcher.decisions(alertId, at);
  }

  /** What each receiver was sent about the end of an alert, if that was since the start. */
  resolutions(alertId: string): Resolution[] {
    return this.#resolutions.of(alertId);
  }

  receiverState(
    receiver: string,
    webhook: number,
  ): Pick<ReceiverView, 'waiting' | 'last' | 'acceptedAt' | 'isLimited'> {
    return {
      waiting: this.#outbox.waitingFor(receiver, webhook),
      last: this.#statuses.ofReceiver(receiver, webhook),
      ...this.#outbox.answersOf(receiver, webhook),
    };
  }

  /** Processes groups and the outbox until the signal aborts. */
  async run(signal: AbortSignal): Promise<void> {
    const { log, sender, canary } = this.#options;
    signal.addEventListener('abort', () => this.#stopping.abort(), { once: true });
    while (!signal.aborted) {
      if (this.#joins.isDue()) await this.#store((at) => this.#joinNow(at), signal);
      await this.#storeDue(signal);
      await canary.route(log);
      this.#outbox.turn();
      const isQuiet = this.#alerts.size === 0 || this.#routing.routes.length === 0;
      await this.#rest.pause(isQuiet && this.#outbox.isEmpty() ? REST_MS : TURN_MS, signal);
    }
    await this.#outbox.idle();
    await sender.close();
  }

  #awaitsEvaluation(groupId: string): boolean {
    const firing = (): string[] => this.#dispatcher.firingIn(groupId);
    return this.#afterRestore?.holds(firing, this.#options.clock.wall()) === true;
  }

  #isHeld(groupId: string): boolean {
    return this.#outbox.isHeld(groupId) || this.#awaitsEvaluation(groupId);
  }

  #dispatched(alert: Alert): RoutedAlert {
    const isAlone = this.#options.projection().clusters.get(alert.labels.cluster ?? '')?.members.length === 1;
    return { ...routedAlertOf(alert, this.#routing), ...(isAlone && { isAlone }) };
  }

  #isMuted(routed: RoutedAlert, at: Ms): boolean {
    const alert = this.#alerts.get(routed.id) ?? routed;
    return (
      this.#options.silencedBy(alert, at).length > 0 ||
      this.#inhibitions.inhibitedBy(routed.labels, alert) !== null
    );
  }

  #isOutOfHours(alert: Matched, at: Ms): boolean {
    return isOutOfHours(this.#options.ruleOf?.(this.#alerts.get(alert.id) ?? alert)?.annotations ?? {}, at);
  }

  #firesAs(alertId: string, fingerprints: ReadonlySet<string>): boolean {
    const alert = this.#alerts.get(alertId);
    return (
      alert?.state === 'firing' &&
      fingerprints.has(alertmanagerFingerprint(routedAlertOf(alert, this.#routing).labels))
    );
  }

  /** What changes on disk when a message leaves the outbox. */
  #ended(flush: Flush): StateChange {
    return { ...this.#changeOf(flush).change, alerts: { put: [], remove: this.#release() } };
  }

  #build(before: TreeDispatchers | null): TreeDispatchers {
    return createTreeDispatchers(
      this.#routing,
      this.#memories.values(),
      () => [...this.#alerts.values()].map((alert) => this.#dispatched(alert)),
      this.#options.clock.wall(),
      before,
      {
        isMuted: (alert, at) => this.#isMuted(alert, at),
        isMaintained: (alert, at) =>
          this.#options.isMaintained?.(this.#alerts.get(alert.id) ?? alert, at, alert.startsAt) === true,
        isOutOfHours: (alert, at) => this.#isOutOfHours(alert, at),
        isFromBuilder: (alert) =>
          isFromBuilder(this.#options.ruleOf?.(this.#alerts.get(alert.id) ?? alert) ?? null),
        isEcho: (alert) => this.#afterRestore?.isEcho(alert) === true,
        isKept: ({ id }) => this.#options.current(id)?.keptSince != null,
        resolutions: this.#resolutions,
        acknowledgedUntil: this.#options.acknowledgedUntil,
        isOnCall: (receiver, at) => this.#isOnCall(receiver, at),
      },
    );
  }

  #keep(row: OutboxRow): void {
    this.#statuses.keep(row, this.#alerts);
    this.recentMessages.set(row.key, { alerts: row.alerts, createdAt: row.createdAt });
  }

  /**
   * Drops resolved alerts that no receiver has to be notified of anymore.
   * @returns those whose row can be deleted; an alert that is pending again keeps it
   */
  #release(): string[] {
    const done = [...this.#alerts.values()].filter(
      ({ id, state }) => state === 'resolved' && !this.#dispatcher.holds(id),
    );
    for (const { id } of done) {
      this.#alerts.delete(id);
      this.#statuses.forget(id);
    }
    return done.map(({ id }) => id).filter((id) => this.#options.current(id)?.state !== 'pending');
  }

  /** Stores a change that the passing of time causes. If the store refuses it, the next turn comes after a pause. */
  #store(changeAt: (at: Ms) => StateChange, signal: AbortSignal): Promise<void> {
    const { clock, log, pause } = this.#options;
    return log
      .apply(() => ({ change: changeAt(clock.wall()), result: undefined }))
      .catch((cause: unknown) => {
        // The groups of a refused change are held, like after a failed message.
        reportFailureOf('preparing notifications', RETRIED, signal)(cause);
        return pause(REFUSED_MS, signal);
      });
  }

  /** Stores the messages of the groups that are due. */
  async #storeDue(signal: AbortSignal): Promise<void> {
    if (!this.#dispatcher.isDue(this.#options.clock.wall(), (id) => this.#isHeld(id))) return;
    await this.#store(
      (at) => ({ ...this.#flushNow(at), alerts: { put: [], remove: this.#release() } }),
      signal,
    );
  }

  #rowsFor(notification: Notification): OutboxRow[] {
    return outboxRow(
      { ...notification, alerts: notification.alerts.map(freshenBy(this.#options.current)) },
      this.#routing,
      this.#options.known(),
      this.#joins.summaryOf(notification),
    );
  }

  #changeOf(flush: Flush): { change: StateChange; rows: OutboxRow[] } {
    for (const memory of flush.remembered) this.#memories.set(memory.id, memory);
    for (const id of flush.forgotten) this.#memories.delete(id);
    const rows = flush.notifications.flatMap((notification) => this.#rowsFor(notification));
    return { change: { groups: { put: flush.remembered, remove: flush.forgotten }, outbox: rows }, rows };
  }

  #flushNow(at: Ms): StateChange {
    const { change, rows } = this.#changeOf(this.#dispatcher.flush(at, (id) => this.#isHeld(id)));
    for (const row of rows) this.#keep(row);
    return change;
  }

  #joinNow(at: Ms): StateChange {
    const joined = this.#joins.among(this.#alerts.values(), this.#dispatcher.entriesByIncident());
    for (const alert of joined) {
      this.#alerts.set(alert.id, alert);
      this.#dispatcher.update(this.#dispatched(alert), at);
    }
    return joined.length === 0 ? {} : { alerts: { put: joined, remove: [] } };
  }
}

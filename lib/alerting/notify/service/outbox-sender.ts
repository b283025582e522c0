import { linkTo } from '#lib/alerting/link.ts';
import type { Duty } from '#lib/alerting/duty.ts';
import { receiverTypeOf } from '#lib/alerting/receivers/registry.ts';
import { CANARY_RECEIVER } from '#lib/alerting/self/service/canary.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { retryDelayMs } from '#lib/runtime/network/retry.ts';
import { reportFailureOf } from '#lib/runtime/task-failures.ts';
import type { StateLog } from '#lib/storage/state-log.ts';
import type { OutboxRow, StateChange } from '#lib/storage/state/state-store.ts';

import type { IncidentMessage } from '../incident-message.ts';
import { integrationIds } from '../integration-id.ts';
import type { Receipt } from '../notification-log.ts';
import { mayRepeat } from '../payload.ts';
import type { WebhookPayload } from '../payload.ts';
import type { Integration, Receiver } from '../route.ts';
import { Throttle, urgencyOf } from '../throttle.ts';
import { attemptEvent, attemptOf, BACK_OFF, pauseAfter, RETRIED } from './attempts.ts';
import type { Posted } from './delivery.ts';
import type { NotificationSender } from './notification-sender.ts';
import { storedMessageIn } from './outbox-row.ts';
import type { StoredMessage } from './outbox-row.ts';
import type { ResponseLinks } from './response-links.ts';

type End = Pick<StateChange, 'alerts' | 'groups'>;

export interface SenderOptions {
  readonly clock: Clock;
  readonly random: () => number;
  readonly log: StateLog;
  readonly sender: NotificationSender;
  readonly receiverOf: (id: string) => Receiver | undefined;
  readonly links: ResponseLinks;
  readonly signal: AbortSignal;
  readonly duty?: Duty | undefined;
  /** Asked before each attempt, because it depends on what became of the group's earlier messages. */
  readonly incidentMessageOf: (row: OutboxRow) => IncidentMessage | null;
  /** Whether one of the alerts fires now, and has one of the fingerprints. */
  readonly firesAny: (alertIds: readonly string[], fingerprints: ReadonlySet<string>) => boolean;
  /** The changes that follow when a message is accepted or given up. They are stored together with it. */
  readonly onEnd: (row: OutboxRow, receipt?: Receipt) => End;
  /** The same for a message that isn't sent, because it reports the end of an alert that fires again. */
  readonly onWithdrawn: (row: OutboxRow) => End;
  /** Called with the new state of a message after it is stored. */
  readonly onStored: (row: OutboxRow) => void;
}

/** An integration with more waiting messages gets only the newest one of each group. */
const MAX_BACKLOG = 20;

const REMOVED: Posted = {
  status: null,
  error: 'its receiver was removed from the configuration',
  retryAfterMs: null,
};

/** It doesn't repeat the parser's error, which may quote the message. */
const UNREADABLE = 'the stored message can’t be read';

/** The cause goes to the notice of the task, not to the event log. */
const THREW: Posted = { status: null, error: 'an error in Quorate; see its log', retryAfterMs: null };

/** Whether a message can be sent. A wait longer than the maximum back-off means that the clock went back. */
const isDue = (row: OutboxRow, now: Ms): boolean =>
  row.attempts === 0 || row.nextAt <= now || row.nextAt - now > BACK_OFF.maxMs;

/** The message with a link to acknowledge its alerts, if some fire. */
const withLink = (
  message: WebhookPayload,
  { key, createdAt }: OutboxRow,
  links: ResponseLinks,
): WebhookPayload => {
  if (message.status !== 'firing') return message;
  const acknowledgeToken = links.tokenFor(key, createdAt);
  const acknowledgeURL = linkTo(message.externalURL, `/respond/${acknowledgeToken}`);
  return { ...message, ...(acknowledgeURL === '' ? { acknowledgeToken } : { acknowledgeURL }) };
};

/** What decides when a stored message is sent. */
interface Content extends Pick<StoredMessage, 'integration'> {
  readonly isReadable: boolean;
  readonly urgency: number;
  /** The fingerprints of the alerts that it reports as firing, and as resolved. */
  readonly firing: ReadonlySet<string>;
  readonly resolved: ReadonlySet<string>;
}

const fingerprintsIn = ({ alerts }: WebhookPayload, state: WebhookPayload['status']): ReadonlySet<string> =>
  new Set(alerts.flatMap(({ status, fingerprint }) => (status === state ? fingerprint : [])));

const contentOf = (row: OutboxRow): Content => {
  try {
    const message = storedMessageIn(row);
    return {
      isReadable: true,
      integration: message.integration,
      urgency: urgencyOf(message),
      firing: fingerprintsIn(message, 'firing'),
      resolved: fingerprintsIn(message, 'resolved'),
    };
  } catch {
    return { isReadable: false, urgency: 0, firing: new Set(), resolved: new Set() };
  }
};

/** Where a waiting message goes, and how soon. */
interface Destination extends Content {
  /** One of `integrationIds`. */
  readonly integration: string;
  readonly throttle: Throttle;
}

/**
 * Messages to an integration with a backlog for which there is a newer message of the same group. The newer one
 * contains the state of every alert in the group. Any alert that it omits has resolved, and the receiver already knows
 * that, doesn't want resolutions, or was never notified that the alert fired.
 */
const superseded = (rows: readonly OutboxRow[], throttleOf: (row: OutboxRow) => Throttle): OutboxRow[] => {
  const newest = new Map(rows.map((row) => [row.groupId, row]));
  return [...Map.groupBy(rows, throttleOf)]
    .flatMap(([throttle, backlog]) => (throttle.isFailing || backlog.length > MAX_BACKLOG ? backlog : []))
    .filter((row) => newest.get(row.groupId) !== row);
};

/** Sends the messages in the outbox: the most severe first, several groups at once, and those of a group in order. */
export class OutboxSender {
  readonly #options: SenderOptions;
  readonly #rows = new Map<string, OutboxRow>();
  /** By payload, which the attempts of a message share. */
  readonly #destinations = new WeakMap<Uint8Array, Destination>();
  /** By receiver and integration. */
  readonly #throttles = new Map<string, Throttle>();
  readonly #sending = new Map<Promise<void>, Destination>();
  /** Keys of the messages that are being sent or dropped. */
  readonly #onTheWay = new Set<string>();
  /** Keys of the messages that another replica may have sent. */
  readonly #inherited = new Set<string>();
  #dropping: Promise<void> | null = null;
  /** Whether messages were added or an integration failed since superseded ones were last dropped. */
  #hasNews = false;
  /** Groups whose last message failed. */
  readonly #held = new Map<string, { readonly failures: number; readonly until: Ms }>();

  constructor(options: SenderOptions) {
    this.#options = options;
  }

  /** Adds messages that are already stored. */
  add(more: readonly OutboxRow[]): void {
    for (const row of more) this.#rows.set(row.key, row);
    this.#hasNews ||= more.length > 0;
  }

  /** Notes that messages are from before the start, or from another replica. */
  inherit(rows: readonly OutboxRow[]): void {
    if (this.#options.duty !== undefined) for (const { key } of rows) this.#inherited.add(key);
  }

  /** Starts to send the messages that are due; returns immediately. */
  turn(): void {
    const { clock, signal, duty } = this.#options;
    if (this.#hasNews && this.#dropping === null) {
      this.#hasNews = false;
      this.#dropping = this.#dropSuperseded().finally(() => (this.#dropping = null));
    }
    if (signal.aborted) return;
    for (const { row, urgency } of this.#due(clock.wall())) {
      if (duty?.standing() === 'quiet' && row.receiver !== CANARY_RECEIVER) continue;
      const destination = this.#destinationOf(row);
      const { throttle } = destination;
      if (this.#wouldOvertake(destination) || !throttle.tryStart(urgency, clock.mono())) continue;
      this.#onTheWay.add(row.key);
      const sending = this.#send(row)
        .catch((cause: unknown) => this.#postpone(row, cause))
        .finally(() => {
          throttle.end(urgency);
          this.#sending.delete(sending);
          this.#onTheWay.delete(row.key);
          if (!this.#rows.has(row.key)) this.turn();
        });
      this.#sending.set(sending, destination);
    }
  }

  isEmpty(): boolean {
    return this.#rows.size === 0;
  }

  waitingFor(receiver: string, webhook: number): number {
    return [...this.#rows.values()].filter(
      (row) => row.receiver === receiver && this.#indexOf(row) === webhook,
    ).length;
  }

  /**
   * Whether a message of the group failed recently. New ones wait, longer after every failure in a row, so that a
   * receiver that never accepts anything doesn't get another message at every `group_interval`.
   */
  isHeld(groupId: string): boolean {
    const waitMs = (this.#held.get(groupId)?.until ?? 0) - this.#options.clock.wall();
    return waitMs > 0 && waitMs <= BACK_OFF.maxMs; // longer: the clock went back
  }

  /** Makes the next message of a group wait, like after a failure. */
  hold(groupId: string): void {
    const now = this.#options.clock.wall();
    for (const [id, { until }] of this.#held) if (now - until > BACK_OFF.maxMs) this.#held.delete(id);
    const failures = (this.#held.get(groupId)?.failures ?? 0) + 1;
    this.#held.set(groupId, {
      failures,
      until: now + retryDelayMs(BACK_OFF, failures, { jitter: this.#options.random() }),
    });
  }

  /** Resolves when no message is in flight. */
  async idle(): Promise<void> {
    await Promise.all([this.#dropping, ...this.#sending.keys()]);
  }

  /**
   * The next message of each group, if it is due. It is as urgent as those that wait behind it. Among equals, the
   * longest waiting goes first, so a group that keeps failing doesn't delay the others.
   */
  #due(now: Ms): { readonly row: OutboxRow; readonly urgency: number }[] {
    const next = new Map<string, { readonly row: OutboxRow; urgency: number }>();
    for (const row of this.#rows.values()) {
      const first = next.get(row.groupId) ?? { row, urgency: 0 };
      first.urgency = Math.max(first.urgency, this.#destinationOf(row).urgency);
      next.set(row.groupId, first);
    }
    return [...next.values()]
      .filter(({ row }) => isDue(row, now) && !this.#onTheWay.has(row.key))
      .sort((a, b) => b.urgency - a.urgency || a.row.nextAt - b.row.nextAt);
  }

  /** Whether the integration is being sent the end of an alert that a message reports as firing. */
  #wouldOvertake({ throttle, firing }: Destination): boolean {
    return this.#sending
      .values()
      .some((other) => other.throttle === throttle && !other.resolved.isDisjointFrom(firing));
  }

  #destinationOf(row: OutboxRow): Destination {
    const known = this.#destinations.get(row.payload);
    if (known !== undefined) return known;
    const content = contentOf(row);
    const receiver = this.#options.receiverOf(row.receiver);
    const ids = integrationIds(receiver);
    const integration = content.integration ?? ids[row.webhook] ?? '';
    const kind = receiver?.integrations[ids.indexOf(integration)]?.kind;
    const id = `${row.receiver} ${integration}`;
    const throttle =
      this.#throttles.get(id) ??
      new Throttle(kind === undefined ? [] : (receiverTypeOf(kind).rateLimits ?? []));
    const destination = { ...content, integration, throttle };
    this.#throttles.set(id, throttle);
    this.#destinations.set(row.payload, destination);
    return destination;
  }

  /** The index that the integration of a message has now; -1: it was removed. */
  #indexOf(row: OutboxRow): number {
    return integrationIds(this.#options.receiverOf(row.receiver)).indexOf(
      this.#destinationOf(row).integration,
    );
  }

  async #settle(row: OutboxRow, name: string, posted: Posted, isLast: boolean): Promise<void> {
    const { clock, random, log, onEnd, onStored } = this.#options;
    const after = await log.apply((_at, event) => {
      const now = clock.wall();
      const attempt = attemptOf(row, posted, isLast, now, random());
      const draft = attemptEvent(row, name, posted, attempt, now);
      const result: OutboxRow = { ...row, ...attempt };
      const end = attempt.state === 'waiting' ? {} : onEnd(result, { sentAt: now, post: posted.post });
      return { change: { ...end, attempts: [attempt], events: [event(draft)] }, result };
    });
    if (after.state === 'waiting') this.#rows.set(row.key, after);
    else this.#rows.delete(row.key);
    onStored(after);
  }

  /** A message of the canary is sent once, and leaves no record. */
  #discard({ key }: OutboxRow): Promise<void> {
    this.#rows.delete(key);
    return this.#options.log.apply(() => ({ change: { discarded: [key] }, result: undefined }));
  }

  #report(cause: unknown): void {
    reportFailureOf('sending notifications', RETRIED, this.#options.signal)(cause);
  }

  /** The outcome of an attempt isn't stored, so the message still waits. Its key tells receivers that it is the same. */
  #postpone(row: OutboxRow, cause: unknown): void {
    const { clock, random, onStored } = this.#options;
    this.#report(cause);
    if (!this.#rows.has(row.key)) return;
    const attempts = row.attempts + 1;
    const nextAt = clock.wall() + retryDelayMs(BACK_OFF, attempts, { jitter: random() });
    const after = { ...row, webhook: this.#indexOf(row), attempts, nextAt };
    this.#rows.set(row.key, after);
    onStored(after);
  }

  /** One attempt. An exception counts as a failure, so the message backs off, and a newer one can replace it. */
  async #post(row: OutboxRow, integration: Integration): Promise<Posted> {
    const { sender, links, signal, duty, incidentMessageOf } = this.#options;
    try {
      const isOnce = duty === undefined || (duty.standing() === 'sole' && !this.#inherited.has(row.key));
      const { integration: _id, dedupKey, paging, isLesser, notice, ...stored } = storedMessageIn(row);
      const message = withLink(isOnce ? stored : mayRepeat(stored), row, links);
      const incident = incidentMessageOf(row);
      return await sender.send(
        { ...integration, message, notice, key: row.key, dedupKey, paging, isLesser, incident },
        signal,
      );
    } catch (cause) {
      this.#report(cause);
      return THREW;
    }
  }

  async #send(waiting: OutboxRow): Promise<void> {
    const row = { ...waiting, webhook: this.#indexOf(waiting) };
    const { clock, receiverOf, signal, firesAny, onWithdrawn } = this.#options;
    const receiver = receiverOf(row.receiver);
    const integration = receiver?.integrations[row.webhook];
    const name = receiver?.name ?? row.receiver;
    if (integration === undefined) return this.#settle(row, name, REMOVED, true);
    const { isReadable, resolved, throttle } = this.#destinationOf(row);
    if (!isReadable) {
      this.#report(UNREADABLE);
      // Its group writes it anew.
      return this.#settle(row, name, { status: null, error: UNREADABLE, retryAfterMs: null }, true);
    }
    if (resolved.size > 0 && firesAny(row.alerts, resolved)) return this.#drop([row], onWithdrawn);
    const posted = await this.#post(row, integration);
    if (row.receiver === CANARY_RECEIVER) return this.#discard(row);
    if (posted.error === null) {
      if (throttle.isFailing) console.info(`notifications to ${name} (${integration.kind}) work again`);
      this.#held.delete(row.groupId);
    } else {
      console.warn(
        `notification to ${name} (${integration.kind}) failed, attempt ${row.attempts + 1}: ${posted.error}`,
      );
      this.#hasNews = true;
      this.hold(row.groupId);
    }
    throttle.answered(posted.error === null, clock.mono() + pauseAfter(posted));
    if (signal.aborted && posted.error !== null) return undefined; // it stays in the outbox for the next start
    return this.#settle(row, name, posted, false);
  }

  async #dropSuperseded(): Promise<void> {
    const dropped = superseded([...this.#rows.values()], (row) => this.#destinationOf(row).throttle).filter(
      ({ key }) => !this.#onTheWay.has(key),
    );
    if (dropped.length > 0) await this.#drop(dropped, this.#options.onEnd);
  }

  /** Gives up messages without another attempt. */
  async #drop(dropped: readonly OutboxRow[], onEnd: (row: OutboxRow) => End): Promise<void> {
    const { clock, log } = this.#options;
    for (const row of dropped) this.#onTheWay.add(row.key);
    const drop = log.apply(() => {
      const at = clock.wall();
      const settled = dropped.map((row): OutboxRow => ({
        ...row,
        state: 'failed',
        nextAt: at,
        settledAt: at,
      }));
      const ends = settled.map((row) => onEnd(row));
      const change: StateChange = {
        attempts: settled,
        groups: {
          put: ends.flatMap(({ groups }) => groups?.put ?? []),
          remove: ends.flatMap(({ groups }) => groups?.remove ?? []),
        },
        alerts: { put: [], remove: ends.flatMap(({ alerts }) => alerts?.remove ?? []) },
      };
      return { change, result: undefined };
    });
    await drop.catch((cause: unknown) => this.#report(cause)); // newer messages go out all the same
    for (const { key } of dropped) {
      this.#rows.delete(key);
      this.#onTheWay.delete(key);
    }
  }
}

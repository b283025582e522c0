import type { Duty } from '#lib/alerting/duty.ts';
import { receiverTypeOf } from '#lib/alerting/receivers/registry.ts';
import { CANARY_RECEIVER } from '#lib/alerting/self/service/canary.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { retryDelayMs } from '#lib/runtime/network/retry.ts';
import type { StateLog } from '#lib/storage/state-log.ts';
import type { OutboxRow, StateChange } from '#lib/storage/state/state-store.ts';

import type { IncidentMessage } from '../incident-message.ts';
import { integrationIds } from '../integration-id.ts';
import type { Receipt } from '../notification-log.ts';
import { mayRepeat } from '../payload.ts';
import type { WebhookPayload } from '../payload.ts';
import type { Receiver } from '../route.ts';
import { Throttle, urgencyOf } from '../throttle.ts';
import { attemptEvent, attemptOf, BACK_OFF, pauseAfter } from './attempts.ts';
import type { Posted } from './delivery.ts';
import type { NotificationSender } from './notification-sender.ts';
import { storedMessageIn } from './outbox-row.ts';
import type { ResponseLinks } from './response-links.ts';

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
  /** The changes that follow when a message is accepted or given up. They are stored together with it. */
  readonly onEnd: (row: OutboxRow, receipt?: Receipt) => Pick<StateChange, 'alerts' | 'groups'>;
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

/** Whether a message can be sent. A wait longer than the maximum back-off means that the clock went back. */
const isDue = (row: OutboxRow, now: Ms): boolean =>
  row.attempts === 0 || row.nextAt <= now || row.nextAt - now > BACK_OFF.maxMs;

/** The message with a link to acknowledge its alerts, if some fire. */
const withLink = (
  message: WebhookPayload,
  { key, createdAt }: OutboxRow,
  links: ResponseLinks,
): WebhookPayload =>
  message.status === 'firing'
    ? { ...message, acknowledgeURL: `${message.externalURL}/respond/${links.tokenFor(key, createdAt)}` }
    : message;

/** Where a waiting message goes, and how soon. */
interface Destination {
  /** One of `integrationIds`. */
  readonly integration: string;
  readonly throttle: Throttle;
  readonly urgency: number;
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
  readonly #sending = new Set<Promise<void>>();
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
      const { throttle } = this.#destinationOf(row);
      if (!throttle.tryStart(urgency, clock.mono())) continue;
      this.#onTheWay.add(row.key);
      const sending = this.#send(row)
        .catch(() => undefined) // rejects only during shutdown; the message stays in the outbox
        .finally(() => {
          throttle.end(urgency);
          this.#sending.delete(sending);
          this.#onTheWay.delete(row.key);
          if (!this.#rows.has(row.key)) this.turn();
        });
      this.#sending.add(sending);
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
    await Promise.all([this.#dropping, ...this.#sending]);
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

  #destinationOf(row: OutboxRow): Destination {
    const known = this.#destinations.get(row.payload);
    if (known !== undefined) return known;
    const message = storedMessageIn(row);
    const receiver = this.#options.receiverOf(row.receiver);
    const ids = integrationIds(receiver);
    const integration = message.integration ?? ids[row.webhook] ?? '';
    const kind = receiver?.integrations[ids.indexOf(integration)]?.kind;
    const id = `${row.receiver} ${integration}`;
    const throttle =
      this.#throttles.get(id) ??
      new Throttle(kind === undefined ? [] : (receiverTypeOf(kind).rateLimits ?? []));
    const destination = { integration, throttle, urgency: urgencyOf(message) };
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
    const { clock, random, log, signal, onEnd, onStored } = this.#options;
    const settled = log.apply((_at, event) => {
      const now = clock.wall();
      const attempt = attemptOf(row, posted, isLast, now, random());
      const draft = attemptEvent(row, name, posted, attempt, now);
      const result: OutboxRow = { ...row, ...attempt };
      const end = attempt.state === 'waiting' ? {} : onEnd(result, { sentAt: now, post: posted.post });
      return { change: { ...end, attempts: [attempt], events: [event(draft)] }, result };
    });
    const after = await settled.catch((cause: unknown) => {
      if (signal.aborted) throw cause;
      // The store refused the outcome, so the message still waits there. Its key tells receivers that it is the same.
      const attempts = row.attempts + 1;
      return {
        ...row,
        attempts,
        nextAt: clock.wall() + retryDelayMs(BACK_OFF, attempts, { jitter: random() }),
      };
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

  async #send(waiting: OutboxRow): Promise<void> {
    const row = { ...waiting, webhook: this.#indexOf(waiting) };
    const { clock, sender, receiverOf, links, signal, duty, incidentMessageOf } = this.#options;
    const receiver = receiverOf(row.receiver);
    const integration = receiver?.integrations[row.webhook];
    const name = receiver?.name ?? row.receiver;
    if (integration === undefined) return this.#settle(row, name, REMOVED, true);
    const isOnce = duty === undefined || (duty.standing() === 'sole' && !this.#inherited.has(row.key));
    const { integration: _id, dedupKey, ...stored } = storedMessageIn(row);
    const message = withLink(isOnce ? stored : mayRepeat(stored), row, links);
    const incident = incidentMessageOf(row);
    const posted = await sender.send({ ...integration, message, key: row.key, dedupKey, incident }, signal);
    if (row.receiver === CANARY_RECEIVER) return this.#discard(row);
    const { throttle } = this.#destinationOf(row);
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
    const { clock, log, onEnd } = this.#options;
    const dropped = superseded([...this.#rows.values()], (row) => this.#destinationOf(row).throttle).filter(
      ({ key }) => !this.#onTheWay.has(key),
    );
    if (dropped.length === 0) return;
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
    await drop.catch(() => undefined); // the newer message goes out even if the store refuses to drop this one
    for (const { key } of dropped) {
      this.#rows.delete(key);
      this.#onTheWay.delete(key);
    }
  }
}

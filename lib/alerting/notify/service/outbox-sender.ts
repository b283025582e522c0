import { zstdDecompressSync } from 'node:zlib';

import type { Duty } from '#lib/alerting/duty.ts';
import { CANARY_RECEIVER } from '#lib/alerting/self/service/canary.ts';
import { message } from '#lib/messages/message.ts';
import type { EventDraft } from '#lib/model/event.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { retryDelayMs } from '#lib/runtime/network/retry.ts';
import type { StateLog } from '#lib/storage/state-log.ts';
import type { Attempt, OutboxRow, StateChange } from '#lib/storage/state/state-store.ts';

import type { IncidentMessage } from '../incident-message.ts';
import type { Receipt } from '../notification-log.ts';
import { mayRepeat } from '../payload.ts';
import type { WebhookPayload } from '../payload.ts';
import type { Receiver } from '../route.ts';
import type { Posted } from './delivery.ts';
import { isPassing } from './delivery.ts';
import type { NotificationSender } from './notification-sender.ts';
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

const BACK_OFF = { minMs: 1000, maxMs: 300_000 };
const GIVE_UP_MS = 86_400_000;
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

/** The id of an integration: its receiver and its index there. */
export const integrationOf = (receiver: string, webhook: number): string => `${receiver}#${webhook}`;

/** The outcome of an attempt. */
const attemptOf = (row: OutboxRow, posted: Posted, isLast: boolean, at: Ms, random: number): Attempt => {
  const attempts = row.attempts + 1;
  const base = { key: row.key, attempts, lastError: posted.error };
  if (posted.error === null) return { ...base, state: 'sent', nextAt: at, settledAt: at };
  if (isLast || !isPassing(posted) || at - row.createdAt >= GIVE_UP_MS)
    return { ...base, state: 'failed', nextAt: at, settledAt: at };
  const requestedMs = Math.min(BACK_OFF.maxMs, posted.retryAfterMs ?? 0);
  const nextAt = at + retryDelayMs(BACK_OFF, attempts, { requestedMs, jitter: random });
  return { ...base, state: 'waiting', nextAt, settledAt: null };
};

/** The stored message, with a link to acknowledge its alerts if some fire. */
const messageIn = ({ payload, key, createdAt }: OutboxRow, links: ResponseLinks): WebhookPayload => {
  const message = JSON.parse(zstdDecompressSync(payload).toString()) as WebhookPayload; // written by `outboxRow`
  return message.status === 'firing'
    ? { ...message, acknowledgeURL: `${message.externalURL}/respond/${links.tokenFor(key, createdAt)}` }
    : message;
};

const attemptEvent = (row: OutboxRow, name: string, posted: Posted, attempt: Attempt, at: Ms): EventDraft => {
  const params = { receiver: name, alerts: row.alerts.length };
  const detail = {
    key: row.key,
    receiver: name,
    lane: integrationOf(row.receiver, row.webhook),
    status: posted.status,
    attempts: attempt.attempts,
    alerts: row.alerts,
  };
  if (posted.error === null)
    return {
      kind: 'notification.sent',
      severity: 'info',
      cluster: null,
      node: null,
      title: message(posted.post?.isUpdate === true ? 'notification.updated' : 'notification.sent', params),
      detail,
    };
  const title =
    attempt.state === 'failed'
      ? message('notification.given-up', { ...params, error: posted.error })
      : message('notification.failed', { ...params, error: posted.error, againMs: attempt.nextAt - at });
  return {
    kind: 'notification.failed',
    severity: 'warning',
    cluster: null,
    node: null,
    title,
    detail: { ...detail, error: posted.error },
  };
};

/**
 * Messages to an integration with a backlog for which there is a newer message of the same group. The newer one
 * contains the state of every alert in the group. Any alert that it omits has resolved, and the receiver already knows
 * that, doesn't want resolutions, or was never notified that the alert fired.
 * @param failing integrations whose last attempt failed
 */
const superseded = (rows: readonly OutboxRow[], failing: ReadonlySet<string>): OutboxRow[] => {
  const newest = new Map(rows.map((row) => [row.groupId, row]));
  const backlog = new Map<string, number>();
  for (const row of rows) {
    const lane = integrationOf(row.receiver, row.webhook);
    backlog.set(lane, (backlog.get(lane) ?? 0) + 1);
  }
  return rows.filter((row) => {
    const lane = integrationOf(row.receiver, row.webhook);
    return newest.get(row.groupId) !== row && (failing.has(lane) || (backlog.get(lane) ?? 0) > MAX_BACKLOG);
  });
};

/** Sends the messages in the outbox: one at a time to each integration, and those of a group in order. */
export class OutboxSender {
  readonly #options: SenderOptions;
  readonly #rows = new Map<string, OutboxRow>();
  readonly #busy = new Map<string, Promise<void>>();
  /** Keys of the messages that are being sent or dropped. */
  readonly #onTheWay = new Set<string>();
  /** Keys of the messages that another replica may have sent. */
  readonly #inherited = new Set<string>();
  #dropping: Promise<void> | null = null;
  /** Whether messages were added or an integration failed since superseded ones were last dropped. */
  #hasNews = false;
  /** Integrations whose last attempt failed. */
  readonly #failing = new Set<string>();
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
    const now = this.#options.clock.wall();
    if (this.#hasNews && this.#dropping === null) {
      this.#hasNews = false;
      this.#dropping = this.#dropSuperseded().finally(() => (this.#dropping = null));
    }
    const first = new Map<string, OutboxRow>();
    for (const row of this.#rows.values()) if (!first.has(row.groupId)) first.set(row.groupId, row);
    // The longest waiting message goes first, so a group that keeps failing doesn't delay others of its receiver.
    const due = [...first.values()]
      .filter((row) => isDue(row, now) && !this.#onTheWay.has(row.key))
      .sort((a, b) => a.nextAt - b.nextAt);
    for (const row of due) {
      const lane = integrationOf(row.receiver, row.webhook);
      if (this.#busy.has(lane) || this.#options.signal.aborted) continue;
      if (this.#options.duty?.standing() === 'quiet' && row.receiver !== CANARY_RECEIVER) continue;
      this.#onTheWay.add(row.key);
      const sending = this.#send(row)
        .catch(() => undefined) // rejects only during shutdown; the message stays in the outbox
        .finally(() => {
          this.#busy.delete(lane);
          this.#onTheWay.delete(row.key);
          if (!this.#rows.has(row.key)) this.turn();
        });
      this.#busy.set(lane, sending);
    }
  }

  isEmpty(): boolean {
    return this.#rows.size === 0;
  }

  waitingFor(receiver: string, webhook: number): number {
    return [...this.#rows.values()].filter((row) => row.receiver === receiver && row.webhook === webhook)
      .length;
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
    await Promise.all([this.#dropping, ...this.#busy.values()]);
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

  async #send(row: OutboxRow): Promise<void> {
    const { sender, receiverOf, links, signal, duty, incidentMessageOf } = this.#options;
    const receiver = receiverOf(row.receiver);
    const integration = receiver?.integrations[row.webhook];
    const name = receiver?.name ?? row.receiver;
    if (integration === undefined) return this.#settle(row, name, REMOVED, true);
    const isOnce = duty === undefined || (duty.standing() === 'sole' && !this.#inherited.has(row.key));
    const message = isOnce ? messageIn(row, links) : mayRepeat(messageIn(row, links));
    const incident = incidentMessageOf(row);
    const posted = await sender.send({ ...integration, message, key: row.key, incident }, signal);
    if (row.receiver === CANARY_RECEIVER) return this.#discard(row);
    const lane = integrationOf(row.receiver, row.webhook);
    if (posted.error === null) {
      if (this.#failing.delete(lane))
        console.info(`notifications to ${name} (${integration.kind}) work again`);
      this.#held.delete(row.groupId);
    } else {
      console.warn(
        `notification to ${name} (${integration.kind}) failed, attempt ${row.attempts + 1}: ${posted.error}`,
      );
      this.#failing.add(lane);
      this.#hasNews = true;
      this.hold(row.groupId);
    }
    if (signal.aborted && posted.error !== null) return undefined; // it stays in the outbox for the next start
    return this.#settle(row, name, posted, false);
  }

  async #dropSuperseded(): Promise<void> {
    const { clock, log, onEnd } = this.#options;
    const dropped = superseded([...this.#rows.values()], this.#failing).filter(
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

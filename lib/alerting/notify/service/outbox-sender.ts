import { zstdDecompressSync } from 'node:zlib';

import { CANARY_RECEIVER } from '#lib/alerting/self/service/canary.ts';
import { message } from '#lib/messages/message.ts';
import type { EventDraft } from '#lib/model/event.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { retryDelayMs } from '#lib/runtime/network/retry.ts';
import type { StateLog } from '#lib/storage/state-log.ts';
import type { Attempt, OutboxRow, StateChange } from '#lib/storage/state/state-store.ts';

import type { IncidentMessage } from '../incident-message.ts';
import type { Receipt } from '../notification-log.ts';
import type { WebhookPayload } from '../payload.ts';
import type { Receiver } from '../route.ts';
import type { Posted } from './delivery.ts';
import { isPassing } from './notification-sender.ts';
import type { NotificationSender } from './notification-sender.ts';
import type { ResponseLinks } from './response-links.ts';

/** Sends the messages in the outbox: one at a time to each integration, and those of a group in order. */
export interface OutboxSender {
  /** Adds messages that are already stored. */
  add(rows: readonly OutboxRow[]): void;
  /** Starts to send the messages that are due; returns immediately. */
  turn(): void;
  isEmpty(): boolean;
  waitingFor(receiver: string, webhook: number): number;
  /**
   * Whether a message of the group failed recently. New ones wait, longer after every failure in a row, so that a
   * receiver that never accepts anything doesn't get another message at every `group_interval`.
   */
  isHeld(groupId: string): boolean;
  /** Makes the next message of a group wait, like after a failure. */
  hold(groupId: string): void;
  /** Resolves when no message is in flight. */
  idle(): Promise<void>;
}

export interface SenderOptions {
  readonly clock: Clock;
  readonly random: () => number;
  readonly log: StateLog;
  readonly sender: NotificationSender;
  readonly receiverOf: (id: string) => Receiver | undefined;
  readonly links: ResponseLinks;
  readonly signal: AbortSignal;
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

export const createOutboxSender = (options: SenderOptions): OutboxSender => {
  const { clock, random, log, sender, receiverOf, links, signal, incidentMessageOf, onEnd, onStored } =
    options;
  const rows = new Map<string, OutboxRow>();
  const busy = new Map<string, Promise<void>>();
  /** Keys of the messages that are being sent or dropped. */
  const onTheWay = new Set<string>();
  let dropping: Promise<void> | null = null;
  /** Whether messages were added or an integration failed since superseded ones were last dropped. */
  let hasNews = false;
  /** Integrations whose last attempt failed. */
  const failing = new Set<string>();
  /** Groups whose last message failed. */
  const held = new Map<string, { readonly failures: number; readonly until: Ms }>();
  const hold = (groupId: string): void => {
    const now = clock.wall();
    for (const [id, { until }] of held) if (now - until > BACK_OFF.maxMs) held.delete(id);
    const failures = (held.get(groupId)?.failures ?? 0) + 1;
    held.set(groupId, { failures, until: now + retryDelayMs(BACK_OFF, failures, { jitter: random() }) });
  };

  const settle = async (row: OutboxRow, name: string, posted: Posted, isLast: boolean): Promise<void> => {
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
    if (after.state === 'waiting') rows.set(row.key, after);
    else rows.delete(row.key);
    onStored(after);
  };

  /** A message of the canary is sent once, and leaves no record. */
  const discard = ({ key }: OutboxRow): Promise<void> => {
    rows.delete(key);
    return log.apply(() => ({ change: { discarded: [key] }, result: undefined }));
  };

  const removed: Posted = {
    status: null,
    error: 'its receiver was removed from the configuration',
    retryAfterMs: null,
  };

  const send = async (row: OutboxRow): Promise<void> => {
    const receiver = receiverOf(row.receiver);
    const integration = receiver?.integrations[row.webhook];
    const name = receiver?.name ?? row.receiver;
    if (integration === undefined) return settle(row, name, removed, true);
    const message = messageIn(row, links);
    const incident = incidentMessageOf(row);
    const posted = await sender.send({ ...integration, message, key: row.key, incident }, signal);
    if (row.receiver === CANARY_RECEIVER) return discard(row);
    const lane = integrationOf(row.receiver, row.webhook);
    if (posted.error === null) {
      if (failing.delete(lane)) console.info(`notifications to ${name} (${integration.kind}) work again`);
      held.delete(row.groupId);
    } else {
      console.warn(
        `notification to ${name} (${integration.kind}) failed, attempt ${row.attempts + 1}: ${posted.error}`,
      );
      failing.add(lane);
      hasNews = true;
      hold(row.groupId);
    }
    if (signal.aborted && posted.error !== null) return undefined; // it stays in the outbox for the next start
    return settle(row, name, posted, false);
  };

  const dropSuperseded = async (): Promise<void> => {
    const dropped = superseded([...rows.values()], failing).filter(({ key }) => !onTheWay.has(key));
    if (dropped.length === 0) return;
    for (const row of dropped) onTheWay.add(row.key);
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
      rows.delete(key);
      onTheWay.delete(key);
    }
  };

  const outbox: OutboxSender = {
    add: (more) => {
      for (const row of more) rows.set(row.key, row);
      hasNews ||= more.length > 0;
    },
    turn: () => {
      const now = clock.wall();
      if (hasNews && dropping === null) {
        hasNews = false;
        dropping = dropSuperseded().finally(() => (dropping = null));
      }
      const first = new Map<string, OutboxRow>();
      for (const row of rows.values()) if (!first.has(row.groupId)) first.set(row.groupId, row);
      // The longest waiting message goes first, so a group that keeps failing doesn't delay others of its receiver.
      const due = [...first.values()]
        .filter((row) => isDue(row, now) && !onTheWay.has(row.key))
        .sort((a, b) => a.nextAt - b.nextAt);
      for (const row of due) {
        const lane = integrationOf(row.receiver, row.webhook);
        if (busy.has(lane) || signal.aborted) continue;
        onTheWay.add(row.key);
        const sending = send(row)
          .catch(() => undefined) // rejects only during shutdown; the message stays in the outbox
          .finally(() => {
            busy.delete(lane);
            onTheWay.delete(row.key);
            if (!rows.has(row.key)) outbox.turn();
          });
        busy.set(lane, sending);
      }
    },
    isEmpty: () => rows.size === 0,
    waitingFor: (receiver, webhook) =>
      [...rows.values()].filter((row) => row.receiver === receiver && row.webhook === webhook).length,
    hold,
    isHeld: (groupId) => {
      const waitMs = (held.get(groupId)?.until ?? 0) - clock.wall();
      return waitMs > 0 && waitMs <= BACK_OFF.maxMs; // longer: the clock went back
    },
    idle: async () => {
      await Promise.all([dropping, ...busy.values()]);
    },
  };
  return outbox;
};

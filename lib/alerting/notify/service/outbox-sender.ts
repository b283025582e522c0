import { linkTo } from '#lib/alerting/link.ts';
import type { Duty } from '#lib/alerting/duty.ts';
import { receiverTypeOf } from '#lib/alerting/receivers/registry.ts';
import { CANARY_RECEIVER } from '#lib/alerting/self/service/canary.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { retryDelayMs } from '#lib/runtime/network/retry.ts';
import { reportFailureOf } from '#lib/runtime/task-failures.ts';
import { foldAlerting } from '#lib/storage/state/fold-changes.ts';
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
import { isPassing, mayHaveArrived, outcomeOf } from './delivery.ts';
import type { Posted } from './delivery.ts';
import { digestOf, MAX_IN_DIGEST, MIN_IN_DIGEST, takesDigests } from './digest.ts';
import { createFailureLog } from './failure-log.ts';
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
  /** Whether a group must send nothing for now. */
  readonly isPaused?: (groupId: string) => boolean;
  /** Whether one of the alerts fires now, and has one of the fingerprints. */
  readonly firesAny: (alertIds: readonly string[], fingerprints: ReadonlySet<string>) => boolean;
  /** Whether alerts of a message have ended or were muted since. @param isFiring it reports some as firing */
  readonly isOutdated: (row: OutboxRow, isFiring: boolean) => boolean;
  /** The same message, with what is known of its alerts by now. */
  readonly refreshed: (row: OutboxRow) => OutboxRow;
  /** The changes that follow when a message is accepted or given up. They are stored together with it. */
  readonly onEnd: (row: OutboxRow, receipt?: Receipt) => End;
  /** The same for a message that is withdrawn, so that its group writes another. */
  readonly onWithdrawn: (row: OutboxRow, mayHaveArrived: boolean) => End;
  /** Resolves when the messages that replace withdrawn ones are added. */
  readonly rewrite: () => Promise<void>;
  /** Called with the new state of a message after it is stored. */
  readonly onStored: (row: OutboxRow) => void;
}

/** An integration with more waiting messages gets only one for each group. */
const MAX_BACKLOG = 20;
/** A message that was just written isn't checked, or a group that changes all the time would never send one. */
const FRESH_MS: Ms = 1000;
/** `ReceiverFailing` ends within this time after its receiver is back. */
const RECOVERY_MS: Ms = 30_000;
/** An older message gets the present cause and values. */
const STALE_MS: Ms = 10_000;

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
  readonly isMissed?: boolean;
  /** It only says that receivers fail, among them its own. That is over as soon as a message arrives, so it goes last. */
  readonly isAboutItself?: boolean;
  readonly urgency: number;
  /** The fingerprints of the alerts that it reports as firing, and as resolved. */
  readonly firing: ReadonlySet<string>;
  readonly resolved: ReadonlySet<string>;
}

const fingerprintsIn = ({ alerts }: WebhookPayload, state: WebhookPayload['status']): ReadonlySet<string> =>
  new Set(alerts.flatMap(({ status, fingerprint }) => (status === state ? fingerprint : [])));

const saysThatItFails = ({ status, alerts, receiver }: WebhookPayload): boolean =>
  status === 'firing' &&
  alerts.every(({ labels }) => labels.alertname === 'ReceiverFailing') &&
  alerts.some(({ labels }) => labels.subject === receiver);

const contentOf = (row: OutboxRow): Content => {
  try {
    const message = storedMessageIn(row);
    const isAboutItself = saysThatItFails(message);
    return {
      isAboutItself,
      isReadable: true,
      isMissed: message.isMissed === true,
      integration: message.integration,
      urgency: isAboutItself ? -1 : urgencyOf(message),
      firing: fingerprintsIn(message, 'firing'),
      resolved: fingerprintsIn(message, 'resolved'),
    };
  } catch {
    return { isReadable: false, urgency: 0, firing: new Set(), resolved: new Set() };
  }
};

/** What is known of one integration since the start. */
interface Lane {
  readonly throttle: Throttle;
  readonly failures: ReturnType<typeof createFailureLog>;
  readonly isPager: boolean;
  acceptedAt?: Ms;
  /** When it last accepted a message after it had been away, on the monotonic clock. */
  backAt?: Ms;
}

/** Where a waiting message goes, and how soon. */
interface Destination extends Content {
  /** One of `integrationIds`. */
  readonly integration: string;
  readonly lane: Lane;
  /** When it was added, on the monotonic clock. */
  readonly addedAt: Ms;
  /** Whether the integration may have it, although no attempt is known to have succeeded. */
  mayHaveArrived: boolean;
}

/** The messages of a group, oldest first. They are as urgent as the most urgent one. */
interface Queue {
  readonly rows: [OutboxRow, ...OutboxRow[]];
  readonly first: Destination;
  urgency: number;
}

/** Sends the messages in the outbox: the most severe first, several groups at once, and those of a group in order. */
export class OutboxSender {
  readonly #options: SenderOptions;
  readonly #rows = new Map<string, OutboxRow>();
  /** By payload, which the attempts of a message share. */
  readonly #destinations = new WeakMap<Uint8Array, Destination>();
  /** By receiver and integration. */
  readonly #lanes = new Map<string, Lane>();
  readonly #sending = new Map<Promise<void>, Destination>();
  /** Keys of the messages that are being sent or dropped. */
  readonly #onTheWay = new Set<string>();
  /** Keys of the messages that another replica may have sent. */
  readonly #inherited = new Set<string>();
  /** With the integrations concerned. They get nothing meanwhile, since a new message may be their most urgent. */
  readonly #rewriting = new Map<Promise<void>, ReadonlySet<Lane>>();
  /** Groups whose last message was rejected. */
  readonly #held = new Map<string, { readonly failures: number; readonly until: Ms }>();

  constructor(options: SenderOptions) {
    this.#options = options;
  }

  /** Adds messages that are already stored. */
  add(more: readonly OutboxRow[]): void {
    for (const row of more) this.#rows.set(row.key, row);
  }

  /** Notes that messages are from before the start, or from another replica. */
  inherit(rows: readonly OutboxRow[]): void {
    if (this.#options.duty !== undefined) for (const { key } of rows) this.#inherited.add(key);
    // Any attempt may have been under way. A receiver that was failing got only those messages that were tried.
    const failing = new Set(rows.flatMap(({ attempts, receiver }) => (attempts > 0 ? receiver : [])));
    for (const row of rows) {
      const destination = this.#destinationOf(row);
      destination.mayHaveArrived = row.attempts > 0 || !failing.has(row.receiver) || destination.lane.isPager;
    }
  }

  /** Starts to send the messages that are due; returns immediately. */
  turn(): void {
    const { clock, signal, duty, isPaused } = this.#options;
    if (signal.aborted) return;
    const queues = this.#queues();
    const backlogs = new Map<Lane, number>();
    for (const { first, rows } of queues)
      backlogs.set(first.lane, (backlogs.get(first.lane) ?? 0) + rows.length);
    const paused = new Set(this.#rewriting.values().flatMap((lanes) => lanes));
    const withdrawn: OutboxRow[] = [];
    const now = clock.mono();
    for (const { rows, first, urgency } of queues) {
      const [row] = rows;
      const { lane } = first;
      const { throttle } = lane;
      const mustWait = duty?.standing() === 'quiet' || isPaused?.(row.groupId) === true;
      if (this.#onTheWay.has(row.key) || (mustWait && row.receiver !== CANARY_RECEIVER)) continue;
      if (first.isAboutItself === true && rows.length === 1 && now - (lane.backAt ?? -Infinity) < RECOVERY_MS)
        continue;
      const isReady =
        (throttle.isAway || isDue(row, clock.wall())) && throttle.allows(urgency, now, row.groupId);
      const isBehind = rows.length > 1 && (throttle.isFailing || (backlogs.get(lane) ?? 0) > MAX_BACKLOG);
      if (row.receiver !== CANARY_RECEIVER && (isBehind || (isReady && this.#isOutdated(row)))) {
        withdrawn.push(...rows);
        paused.add(lane);
      } else if (isReady && !paused.has(lane) && !this.#wouldOvertake(first))
        this.#start(row, urgency, queues);
    }
    if (withdrawn.length > 0) this.#replace(withdrawn);
  }

  /** What an integration has answered since the start. */
  answersOf(receiver: string, webhook: number): { readonly acceptedAt?: Ms; readonly isLimited?: boolean } {
    const lane = this.#lanes.get(
      `${receiver} ${integrationIds(this.#options.receiverOf(receiver))[webhook]}`,
    );
    if (lane?.throttle.outcome == null) return {};
    const { acceptedAt, throttle } = lane;
    return { ...(acceptedAt !== undefined && { acceptedAt }), isLimited: throttle.outcome === 'limited' };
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
   * Whether a message of the group was rejected recently. New ones wait, longer after every failure in a row, so that a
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
    while (this.#rewriting.size > 0) await Promise.all(this.#rewriting.keys());
    await Promise.all(this.#sending.keys());
  }

  /**
   * The most urgent first. Among equals, the least tried and then the longest waiting goes first, so a group that
   * keeps failing doesn't delay the others.
   */
  #queues(): Queue[] {
    const queues = new Map<string, Queue>();
    for (const row of this.#rows.values()) {
      const destination = this.#destinationOf(row);
      const queue = queues.get(row.groupId);
      if (queue === undefined)
        queues.set(row.groupId, { rows: [row], first: destination, urgency: destination.urgency });
      else {
        queue.rows.push(row);
        queue.urgency = Math.max(queue.urgency, destination.urgency);
      }
    }
    return [...queues.values()].sort(
      ({ urgency: a, rows: [x] }, { urgency: b, rows: [y] }) =>
        b - a || x.attempts - y.attempts || x.nextAt - y.nextAt,
    );
  }

  #isOutdated(row: OutboxRow): boolean {
    const { clock, firesAny, isOutdated } = this.#options;
    const { firing, resolved, addedAt, mayHaveArrived: isInherited } = this.#destinationOf(row);
    if (resolved.size > 0 && firesAny(row.alerts, resolved)) return true;
    const isFresh = row.attempts === 0 && !isInherited && clock.mono() - addedAt < FRESH_MS;
    return !isFresh && isOutdated(row, firing.size > 0);
  }

  /** The messages that go out as part of another one. */
  #companionsOf(row: OutboxRow, queues: readonly Queue[]): OutboxRow[] {
    const { lane, isMissed } = this.#destinationOf(row);
    const integration =
      isMissed === true
        ? this.#options.receiverOf(row.receiver)?.integrations[this.#indexOf(row)]
        : undefined;
    if (integration === undefined || !takesDigests(integration)) return [];
    const others = queues
      .flatMap(({ first, rows }) =>
        first.lane === lane && first.isMissed === true && rows.length === 1 ? rows : [],
      )
      .filter((other) => other !== row && !this.#onTheWay.has(other.key) && !this.#isOutdated(other));
    return others.length + 1 < MIN_IN_DIGEST ? [] : others.slice(0, MAX_IN_DIGEST - 1);
  }

  #start(row: OutboxRow, urgency: number, queues: readonly Queue[]): void {
    const destination = this.#destinationOf(row);
    const { throttle } = destination.lane;
    if (!throttle.tryStart(urgency, this.#options.clock.mono(), row.groupId)) return;
    const companions = this.#companionsOf(row, queues);
    for (const { key } of [row, ...companions]) this.#onTheWay.add(key);
    const sending = this.#send(row, companions)
      .catch((cause: unknown) => this.#postpone(row, cause))
      .finally(() => {
        throttle.end(urgency);
        this.#sending.delete(sending);
        for (const { key } of [row, ...companions]) this.#onTheWay.delete(key);
        if (!this.#rows.has(row.key)) this.turn();
      });
    this.#sending.set(sending, destination);
  }

  /** Withdraws all messages of some groups, and has the groups write what they have to report by now. */
  #replace(rows: readonly OutboxRow[]): void {
    const rewriting = this.#withdraw(rows)
      .then(() => this.#options.rewrite())
      .finally(() => {
        this.#rewriting.delete(rewriting);
        this.turn();
      });
    this.#rewriting.set(rewriting, new Set(rows.map((row) => this.#destinationOf(row).lane)));
  }

  /** Whether the integration is being sent the end of an alert that a message reports as firing. */
  #wouldOvertake({ lane, firing }: Destination): boolean {
    return this.#sending
      .values()
      .some((other) => other.lane === lane && !other.resolved.isDisjointFrom(firing));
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
    const type = kind === undefined ? undefined : receiverTypeOf(kind);
    const lane = this.#lanes.get(id) ?? {
      throttle: new Throttle(type?.rateLimits ?? []),
      failures: createFailureLog(),
      isPager: type?.isPager === true,
    };
    const addedAt = this.#options.clock.mono();
    const destination = { ...content, integration, lane, addedAt, mayHaveArrived: false };
    this.#lanes.set(id, lane);
    this.#destinations.set(row.payload, destination);
    return destination;
  }

  /** The index that the integration of a message has now; -1: it was removed. */
  #indexOf(row: OutboxRow): number {
    return integrationIds(this.#options.receiverOf(row.receiver)).indexOf(
      this.#destinationOf(row).integration,
    );
  }

  /** @param isNews whether an attempt that will be repeated gets an event */
  async #settle(row: OutboxRow, name: string, posted: Posted, isLast: boolean, isNews = true): Promise<void> {
    const { clock, random, log, onEnd, onWithdrawn, onStored } = this.#options;
    const after = await log.apply((_at, event) => {
      const now = clock.wall();
      const attempt = attemptOf(row, posted, isLast, now, random());
      const draft = attemptEvent(row, name, posted, attempt, now);
      const result: OutboxRow = { ...row, ...attempt };
      if (attempt.state === 'waiting')
        return { change: { attempts: [attempt], events: isNews ? [event(draft)] : [] }, result };
      // A message that only got too old is replaced at once, since its receiver may be back any moment.
      const end =
        attempt.state === 'failed' && !isLast && isPassing(posted)
          ? onWithdrawn(result, this.#destinationOf(row).mayHaveArrived)
          : onEnd(result, { sentAt: now, post: posted.post });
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
  async #post(row: OutboxRow, companions: readonly OutboxRow[], integration: Integration): Promise<Posted> {
    const { clock, sender, links, signal, duty, incidentMessageOf, refreshed } = this.#options;
    try {
      const isOnce = duty === undefined || (duty.standing() === 'sole' && !this.#inherited.has(row.key));
      const written = storedMessageIn(row);
      const current = clock.wall() - row.createdAt < STALE_MS ? written : storedMessageIn(refreshed(row));
      const { dedupKey, paging, isLesser } = written;
      const {
        integration: _id,
        dedupKey: _key,
        paging: _paging,
        isLesser: _is,
        isMissed: _was,
        notice,
        ...stored
      } = digestOf(current, companions.map(storedMessageIn));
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

  async #send(waiting: OutboxRow, companions: readonly OutboxRow[]): Promise<void> {
    const row = { ...waiting, webhook: this.#indexOf(waiting) };
    const { clock, receiverOf, signal } = this.#options;
    const receiver = receiverOf(row.receiver);
    const integration = receiver?.integrations[row.webhook];
    const name = receiver?.name ?? row.receiver;
    if (integration === undefined) return this.#settle(row, name, REMOVED, true);
    const destination = this.#destinationOf(row);
    if (!destination.isReadable) {
      this.#report(UNREADABLE);
      // Its group writes it anew.
      return this.#settle(row, name, { status: null, error: UNREADABLE, retryAfterMs: null }, true);
    }
    const posted = await this.#post(row, companions, integration);
    if (row.receiver === CANARY_RECEIVER) return this.#discard(row);
    const isNews = destination.lane.failures.note(
      `${name} (${integration.kind})`,
      posted,
      row.attempts + 1,
      clock.mono(),
    );
    this.#answered(row, posted);
    if (signal.aborted && posted.error !== null) return undefined; // it stays in the outbox for the next start
    await this.#settle(row, name, posted, false, isNews);
    if (posted.error === null || !isPassing(posted))
      for (const other of companions)
        await this.#settle({ ...other, webhook: row.webhook }, name, posted, false);
    return undefined;
  }

  /** Draws the consequences of an attempt for the other messages. */
  #answered(row: OutboxRow, posted: Posted): void {
    const { clock } = this.#options;
    const destination = this.#destinationOf(row);
    const { lane } = destination;
    const outcome = outcomeOf(posted);
    if (outcome === 'failed') destination.mayHaveArrived ||= mayHaveArrived(posted, lane.isPager);
    if (outcome === 'rejected') this.hold(row.groupId);
    if (outcome === 'accepted') {
      lane.acceptedAt = clock.wall();
      if (lane.throttle.isAway) lane.backAt = clock.mono();
      this.#held.delete(row.groupId);
      // It is back, so no message needs to wait for its own retry.
      for (const other of lane.throttle.isAway ? this.#rows.values() : [])
        if (other.nextAt > clock.wall() && this.#destinationOf(other).lane === lane)
          this.#rows.set(other.key, { ...other, nextAt: clock.wall() });
    }
    lane.throttle.answered(outcome, clock.mono(), pauseAfter(posted), row.groupId);
  }

  /** Gives up messages without another attempt. */
  async #withdraw(dropped: readonly OutboxRow[]): Promise<void> {
    const { clock, log, onWithdrawn } = this.#options;
    for (const row of dropped) this.#onTheWay.add(row.key);
    const drop = log.apply(() => {
      const at = clock.wall();
      const settled = dropped.map((row): OutboxRow => ({
        ...row,
        state: 'failed',
        nextAt: at,
        settledAt: at,
      }));
      const ends = settled.map((row) => onWithdrawn(row, this.#destinationOf(row).mayHaveArrived));
      return { change: { ...foldAlerting(ends), attempts: settled }, result: undefined };
    });
    await drop.catch((cause: unknown) => this.#report(cause)); // newer messages go out all the same
    for (const { key } of dropped) {
      this.#rows.delete(key);
      this.#onTheWay.delete(key);
    }
  }
}

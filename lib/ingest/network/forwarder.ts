import { createHash } from 'node:crypto';
import { readdir, rm, stat } from 'node:fs/promises';
import path from 'node:path';
import { isDeepStrictEqual, promisify } from 'node:util';
import { gzip } from 'node:zlib';

import type { Access } from '#lib/model/targets/access.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { maskUrl } from '#lib/model/rights/secret.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { UNTRACED } from '#lib/model/targets/untraced.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { describeResponse } from '#lib/runtime/network/describe-response.ts';
import { requestBytes } from '#lib/runtime/network/request-once.ts';
import { retryAfterMs, retryDelayMs } from '#lib/runtime/network/retry.ts';
import { taskFailed } from '#lib/runtime/task-failures.ts';
import { limitReached } from '#lib/runtime/troubles.ts';
import { retentionTime } from '#lib/runtime/trusted-time.ts';

import { Spool } from '../spool.ts';

interface Destination<Type extends string = string> {
  /** Unique. */
  readonly name: string;
  readonly type: Type;
  readonly url: string;
  readonly timeoutMs: Ms;
  readonly access: Access;
}

/** How a kind of server gets items. */
export interface Encoding<Item> {
  readonly contentType: string;
  readonly encode: (items: readonly Item[]) => Uint8Array | string;
  /** How many items a server has refused, by its response to a request that it accepted. */
  readonly rejectedIn: (answer: Uint8Array) => number;
  /** Added to those of the URL. */
  readonly parameters?: Readonly<Record<string, string>>;
  /** The body of a request that creates the place for the items. It is sent when the server responds with 404. */
  readonly setup?: string;
}

/** What is sent, and how. */
export interface ForwardFormat<Item, Type extends string> {
  readonly kind: 'traces' | 'logs';
  /** About how much memory an item takes. */
  readonly bytesOf: (item: Item) => number;
  /** By the type of a destination. */
  readonly encodings: Readonly<Record<Type, Encoding<Item>>>;
}

/** How far a server has the spans or log lines. The numbers count from the start. */
export interface ForwardStatus {
  readonly kind: 'traces' | 'logs';
  readonly name: string;
  readonly url: string;
  readonly sent: number;
  readonly waiting: number;
  /** All of a refused request, although Loki keeps its valid lines, and what was too much to keep. */
  readonly dropped: number;
  /** Why the last request failed, or else the last refusal; null: neither. */
  readonly error: string | null;
}

interface ForwarderOptions<Type extends string = string> {
  readonly folder: string;
  readonly clock: Clock;
  readonly connector: Connector;
  readonly pause: (ms: Ms, signal: AbortSignal) => Promise<void>;
  readonly destinations: () => readonly Destination<Type>[];
}

const TURN_MS: Ms = 1000;
/** The same without a destination, until one is configured. */
const IDLE_MS: Ms = 10_000;
const BACK_OFF = { minMs: 1000, maxMs: 60_000 };
/** What waited for a server is kept after that was removed: one start with the wrong file must not delete it. */
const REMOVED_MS = 7 * 86_400_000;
const AGAIN_MS: Ms = 10_000;
/** How long a request may take to end when this process stops. */
const FINISH_MS: Ms = 400;
const KEEP_ALIVE_MS: Ms = 60_000;
const ANSWER_BYTES = 64 * 1024;
/** The size of a request before compression. Loki refuses requests above its rate limit, by default 6 MB. */
const REQUEST_BYTES = 1024 * 1024;
/** New items are dropped if those that aren't on disk yet take this much memory. */
const MEMORY_BYTES = 64 * 1024 * 1024;
/** For each destination, compressed. */
const DISK_BYTES = 1024 ** 3;
/**
 * Statuses that concern the content of a request, so that it would be refused again. After all others, such as for a
 * wrong password, it waits.
 */
const REFUSALS = new Set([400, 413, 415, 422]);

const compress = promisify<Uint8Array | string, Buffer>(gzip);

/** What waits is only of use to a server that reads the same format. */
const folderOf = ({ name, type }: Destination): string =>
  createHash('sha256')
    .update(type === 'clickhouse' ? `${name}\n${type}` : name)
    .digest('hex')
    .slice(0, 32);

/** Sends requests to one server, in their order. */
class Sender<Item> {
  readonly destination: Destination;
  readonly spool: Spool;
  readonly encoding: Encoding<Item>;
  readonly #options: ForwarderOptions;
  readonly #client: ReturnType<Connector['client']>;
  readonly #late = new AbortController();
  #isStopping = false;
  #turn: Promise<void> | null = null;
  #nextAt: Ms = 0;
  #failures = 0;
  #failure: string | null = null;
  #refusal: string | null = null;
  #dropped = 0;
  sent = 0;

  constructor(destination: Destination, spool: Spool, encoding: Encoding<Item>, options: ForwarderOptions) {
    this.destination = destination;
    this.spool = spool;
    this.encoding = encoding;
    this.#options = options;
    this.#client = options.connector.client(new URL(destination.url).origin, destination.access, {
      keepAliveTimeout: KEEP_ALIVE_MS,
      maxResponseSize: ANSWER_BYTES,
    });
  }

  get dropped(): number {
    return this.#dropped + this.spool.dropped;
  }
  get error(): string | null {
    return this.#failure ?? this.#refusal;
  }
  drop(count: number, reason: string): void {
    this.#dropped += count;
    this.#refusal = reason;
    this.#report(reason);
  }
  #report(reason: string): void {
    limitReached(`forwarding to ${this.destination.name}`, `data is dropped: ${reason}`);
  }
  /** Adds a request to those that wait on disk. */
  async keep(body: Uint8Array, count: number): Promise<void> {
    const { dropped } = this.spool;
    await this.spool.add(body, count);
    if (this.spool.dropped > dropped)
      this.#report('too much waits for this server; check that it accepts data');
  }

  /** Begins to send what waits, unless that is happening already or failed a moment ago. */
  begin(kind: string): void {
    if (this.#failure !== null) taskFailed(`forwarding ${kind} to ${this.destination.name}`, this.#failure);
    if (this.#turn !== null || this.#options.clock.mono() < this.#nextAt) return;
    this.#turn = this.#sendAll()
      .catch((cause: unknown) => this.#retry(messageOf(cause), 0))
      .finally(() => {
        this.#turn = null;
      });
  }
  async #sendAll(): Promise<void> {
    let isSettled = true;
    while (isSettled && !this.#isStopping)
      isSettled = await this.spool.sendOldest((body, count) => this.#send(body, count));
  }

  #retry(failure: string, requestedMs: Ms): void {
    this.#failure = failure;
    this.#failures += 1;
    this.#nextAt = this.#options.clock.mono() + retryDelayMs(BACK_OFF, this.#failures, { requestedMs });
  }

  async #post(body: Uint8Array, contentType: string, parameters: Encoding<Item>['parameters']) {
    const { url, timeoutMs, access } = this.destination;
    const { connector } = this.#options;
    const target = new URL(url);
    for (const [name, value] of Object.entries(parameters ?? {})) target.searchParams.set(name, value);
    return requestBytes(this.#client, {
      url: target,
      method: 'POST',
      headers: {
        'content-type': contentType,
        'content-encoding': 'gzip',
        ...UNTRACED,
        ...(await connector.headers(access)),
      },
      body,
      timeoutMs,
      signal: this.#late.signal,
    });
  }

  /** Sends items. If the server has no place for them, it is created first. */
  async #deliver(body: Uint8Array) {
    const { contentType, parameters, setup } = this.encoding;
    const response = await this.#post(body, contentType, parameters);
    if (response.status !== 404 || setup === undefined) return response;
    const { status, body: answer } = await this.#post(await compress(setup), 'text/plain', {});
    if (status !== 200) throw new Error(`the table can’t be created: ${describeResponse(status, answer)}`);
    return this.#post(body, contentType, parameters);
  }

  /** @returns whether the server has accepted or refused it */
  async #send(body: Uint8Array, count: number): Promise<boolean> {
    const { status, headers, body: answer } = await this.#deliver(body);
    const isAccepted = status >= 200 && status < 300;
    const reason = describeResponse(status, answer);
    if (!isAccepted && !REFUSALS.has(status)) {
      this.#retry(reason, retryAfterMs(headers['retry-after'], this.#options.clock.wall()));
      return false;
    }
    const rejected = isAccepted ? Math.min(count, Math.max(0, this.encoding.rejectedIn(answer))) : count;
    if (rejected > 0) this.drop(rejected, reason);
    this.sent += count - rejected;
    this.#failure = null;
    this.#failures = 0;
    return true;
  }

  /** What the server gets now isn't sent again after a restart. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    const late = setTimeout(() => this.#late.abort(), FINISH_MS);
    await this.#turn;
    clearTimeout(late);
    await this.#client.destroy();
  }
}

/**
 * Sends what was received to other servers, too. It waits on disk until a server has accepted or refused it, and
 * receiving never waits for this.
 */
export const createForwarder = <Item, Type extends string>(
  format: ForwardFormat<Item, Type>,
  options: ForwarderOptions<Type>,
) => {
  const { kind, encodings, bytesOf } = format;
  const folder = path.join(options.folder, kind);
  let configured: readonly Destination[] = [];
  let senders: readonly Sender<Item>[] = [];
  let items: Item[] = [];
  let bytes = 0;

  /** Applies the configuration. A server whose settings changed gets what waited for it. */
  const follow = async (): Promise<void> => {
    const next = options.destinations();
    if (next === configured) return;
    const same = senders.filter(({ destination }) => next.some((one) => isDeepStrictEqual(one, destination)));
    const others = senders.filter((sender) => !same.includes(sender));
    senders = same;
    await Promise.all(others.map((sender) => sender.stop()));
    const folders = new Set(next.map(folderOf));
    for (const name of await readdir(folder).catch(() => [])) {
      const spool = path.join(folder, name);
      const isOld = retentionTime(options.clock.wall()) - (await stat(spool)).mtimeMs > REMOVED_MS;
      if (isOld && !folders.has(name)) await rm(spool, { recursive: true, force: true });
    }
    senders = await Promise.all(
      next.map(
        async (destination) =>
          same.find((sender) => sender.destination.name === destination.name) ??
          new Sender(
            destination,
            await Spool.open(path.join(folder, folderOf(destination)), DISK_BYTES),
            encodings[destination.type],
            options,
          ),
      ),
    );
    configured = next;
  };

  const saveBatch = async (batch: readonly Item[]): Promise<void> => {
    const dropIn = (sender: Sender<Item>) => (cause: unknown) => sender.drop(batch.length, messageOf(cause));
    for (const [{ encode }, group] of Map.groupBy(senders, ({ encoding }) => encoding))
      try {
        const body = await compress(encode(batch));
        await Promise.all(group.map((sender) => sender.keep(body, batch.length).catch(dropIn(sender))));
      } catch (cause) {
        for (const sender of group) dropIn(sender)(cause);
      }
  };
  /** Writes the requests for what has arrived. */
  const save = async (): Promise<void> => {
    const arrived = items;
    items = [];
    bytes = 0;
    let from = 0;
    let size = 0;
    for (const [i, item] of arrived.entries()) {
      size += bytesOf(item);
      if (size < REQUEST_BYTES && i < arrived.length - 1) continue;
      await saveBatch(arrived.slice(from, i + 1));
      from = i + 1;
      size = 0;
    }
  };

  return {
    add: (more: Iterable<Item>): void => {
      if (options.destinations().length === 0) return;
      let missed = 0;
      for (const item of more)
        if (bytes < MEMORY_BYTES) {
          items.push(item);
          bytes += bytesOf(item);
        } else missed += 1;
      if (missed > 0)
        for (const sender of senders) sender.drop(missed, 'more arrives than can be written to disk');
    },
    status: (): ForwardStatus[] =>
      senders.map(({ destination: { name, url }, spool, sent, dropped, error }) => ({
        kind,
        name,
        url: maskUrl(url),
        sent,
        waiting: spool.waiting + items.length,
        dropped,
        error,
      })),
    run: async (signal: AbortSignal): Promise<void> => {
      let isRunning = true;
      while (isRunning) {
        await options.pause(options.destinations().length === 0 ? IDLE_MS : TURN_MS, signal);
        isRunning = !signal.aborted;
        try {
          await follow();
          await save();
          if (isRunning) for (const sender of senders) sender.begin(kind);
        } catch (cause) {
          taskFailed(`forwarding ${kind}`, cause, { everyMs: AGAIN_MS });
          await options.pause(AGAIN_MS, signal);
        }
      }
      await Promise.all(senders.map((sender) => sender.stop()));
    },
  };
};

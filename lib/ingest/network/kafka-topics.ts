import { setTimeout } from 'node:timers/promises';

import type { Consumer, Message } from '@platformatic/kafka';

import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { batchesOf } from '#lib/runtime/push-bodies.ts';
import type { PushPath, PushRequest, PushResponse } from '#lib/runtime/push-route.ts';
import { replaceDefaultLookup } from '#lib/runtime/network/names/lookup.ts';
import { taskFailed } from '#lib/runtime/task-failures.ts';

type Receive = (request: PushRequest) => Promise<PushResponse>;

/** Topics that contain spans or log lines. */
export interface KafkaTopics {
  /** Any members of the cluster, as `host:port`. */
  readonly brokers: readonly string[];
  readonly topics: readonly string[];
  /** The consumer group, under which the cluster remembers what was read. */
  readonly group: string;
}

export interface KafkaTopicsStatus {
  /** Messages that weren't read yet; null: unknown. */
  readonly lag: number | null;
  /** Why nothing is read; null: it is. */
  readonly error: string | null;
}

const RETRY_MS: Ms = 5000;
const BUSY_MS: Ms = 1000;
const MAX_BATCH = 5000;
const JSON_TYPE = 'application/json';

const requestOf = (path: PushPath, type: string, body: Uint8Array): PushRequest => ({
  path,
  headers: { 'content-type': type },
  body,
});

/** The request that a message stands for. Null for a log line, of which many are stored together. */
const requestIn = ({ topic, value }: Pick<Message, 'topic' | 'value'>): PushRequest | null => {
  const isTraces = /span|trace/i.test(topic);
  // A protobuf message begins with its first field. As text, that is a newline, which no line begins with.
  if (value[0] === 0x0a)
    return requestOf(isTraces ? '/v1/traces' : '/v1/logs', 'application/x-protobuf', value);
  const start = value.toString('latin1', 0, 20);
  if (start.startsWith('{"resourceSpans"')) return requestOf('/v1/traces', JSON_TYPE, value);
  if (start.startsWith('{"resourceLogs"')) return requestOf('/v1/logs', JSON_TYPE, value);
  return isTraces && start.startsWith('[') ? requestOf('/api/v2/spans', JSON_TYPE, value) : null;
};

/** A line as JSON. Text has the time at which it was sent. */
const jsonLine = ({ topic, value, timestamp }: Message): string => {
  const text = value.toString();
  if (text.startsWith('{') && !text.includes('\n')) return text;
  return JSON.stringify({ msg: text, ts: Number(timestamp), app: topic });
};

const deliver = async (receive: Receive, all: readonly Message[]): Promise<void> => {
  const messages = all.filter(({ value }) => value != null); // a tombstone has none
  const requests = messages.map(requestIn);
  const lines = messages.filter((_, i) => requests[i] === null).map(jsonLine);
  for (const batch of batchesOf(lines))
    requests.push(requestOf('/api/ingest/logs', JSON_TYPE, Buffer.from(batch.join('\n'))));
  for (const request of requests)
    if (request !== null) while ((await receive(request)).status >= 429) await setTimeout(BUSY_MS);
};

/** Remembers what was stored: the last message of each partition. */
const commit = async (messages: readonly Message[]): Promise<void> => {
  const last = new Map(messages.map((message) => [`${message.topic} ${message.partition}`, message]));
  for (const message of last.values()) await message.commit();
};

/** Reads topics until the signal is aborted. Messages are only marked as read when they are on disk. */
export const followTopics = (
  { brokers, topics, group }: KafkaTopics,
  receive: Receive,
  signal: AbortSignal,
): { status(): Promise<KafkaTopicsStatus> } => {
  let consumer: Consumer | null = null;
  let error: string | null = 'it isn’t connected yet';

  const read = async (): Promise<void> => {
    replaceDefaultLookup();
    const { Consumer: KafkaConsumer } = await import('@platformatic/kafka'); // needs 60 MB of memory
    const own = new KafkaConsumer({
      groupId: group,
      clientId: 'quorate',
      bootstrapBrokers: [...brokers],
      autocommit: false,
    });
    consumer = own;
    try {
      const stream = await own.consume({ topics: [...topics], mode: 'committed', fallbackMode: 'earliest' });
      const stop = (): void => void stream.close().catch(() => undefined);
      signal.addEventListener('abort', stop, { once: true });
      error = null;
      let batch: Message[] = [];
      for await (const message of stream) {
        batch.push(message);
        if (batch.length < MAX_BATCH && stream.readableLength > 0) continue;
        await deliver(receive, batch);
        await commit(batch);
        batch = [];
      }
      signal.removeEventListener('abort', stop);
    } finally {
      consumer = null;
      await own.close(true).catch(() => undefined);
    }
  };

  const run = async (): Promise<void> => {
    while (!signal.aborted)
      try {
        await read();
      } catch (cause) {
        error = messageOf(cause);
        // The client tries several times before it throws.
        if (!signal.aborted)
          taskFailed(`reading ${topics.join(', ')} from Kafka`, cause, { everyMs: 60_000 });
        await setTimeout(RETRY_MS, undefined, { signal }).catch(() => undefined);
      }
  };
  void run();

  return {
    status: async () => {
      const offsets = await consumer?.getLag({ topics: [...topics] }).catch(() => null);
      const lags = offsets === null || offsets === undefined ? null : [...offsets.values()].flat();
      return {
        lag: lags === null ? null : lags.reduce((sum, each) => sum + Math.max(0, Number(each)), 0),
        error,
      };
    },
  };
};

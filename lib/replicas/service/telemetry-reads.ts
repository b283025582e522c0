import { deserialize, serialize } from 'node:v8';

import { z } from 'zod';

import type { ReplicaAnswers } from '#lib/ingest/stores/replica-reader.ts';
import type { UnreadStore } from '#lib/ingest/stores/store-reader.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { repeat } from '#lib/runtime/clock.ts';

import type { OtherReplica } from './peers.ts';
import type { Replica } from './replica.ts';

/** Spans and log lines stay on the replica that took them, and the leader reads them from there. */

/** Less than a call between threads may take. */
const READ_MS: Ms = 6000;
const FOLLOW_MS: Ms = 2000;

const read = z.object({ method: z.string(), args: z.array(z.unknown()) });

/** JSON would lose big integers and infinite bounds. */
const pack = (value: unknown): string => serialize(value).toString('base64');
const unpack = (text: unknown): unknown => deserialize(Buffer.from(z.string().parse(text), 'base64'));

/** Calls a method, such as `logs.query`, on the replicas that have spans or log lines. Never rejects. */
export const readReplicas = async (
  others: readonly OtherReplica[],
  method: string,
  args: readonly unknown[],
): Promise<ReplicaAnswers> => {
  const unread: UnreadStore[] = [];
  const values = await Promise.all(
    others.map(async ({ name, call }) => {
      try {
        const answer = await call('read-telemetry', pack({ method, args }), READ_MS);
        return answer === null ? [] : [unpack(answer)];
      } catch (cause) {
        unread.push({ name, error: `this replica keeps what arrived while it led; ${messageOf(cause)}` });
        return [];
      }
    }),
  );
  return { values: values.flat(), unread };
};

interface OwnTelemetry {
  readonly isUnused: () => boolean;
  readonly wake: () => Promise<void>;
  readonly read: (method: string, args: readonly unknown[], signal: AbortSignal) => Promise<unknown>;
}

/** Answers `readReplicas`. Until the signal aborts, it starts this replica's thread once another one has something to read. */
export const serveTelemetry = (replica: Replica, own: OwnTelemetry, signal: AbortSignal): void => {
  replica.calls.set('has-telemetry', () => !own.isUnused());
  replica.calls.set('read-telemetry', async (body) => {
    const { method, args } = read.parse(unpack(body));
    return own.isUnused() ? null : pack(await own.read(method, args, AbortSignal.timeout(READ_MS)));
  });
  void repeat(FOLLOW_MS, signal, async () => {
    for (const { call } of own.isUnused() ? replica.others() : [])
      if ((await call('has-telemetry', null, FOLLOW_MS).catch(() => false)) === true) await own.wake();
  });
};

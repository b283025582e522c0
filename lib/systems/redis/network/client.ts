import slotOf from 'cluster-key-slot';
import { z } from 'zod';

import { loginText } from '#lib/consensus/readings/login.ts';
import { parseReplies } from '#lib/consensus/readings/resp.ts';
import type { JsonValue } from '#lib/consensus/readings/rules.ts';
import { ClientError, connect, exchange, failureOf, LoginRefused } from '#lib/probes/client-attempt.ts';
import type { Attempt, ClientRequest } from '#lib/probes/client-attempt.ts';
import { runStep } from '#lib/probes/queued-attempt.ts';
import { withPlace } from '#lib/runtime/network/with-place.ts';
import { NotPermitted, TurnedAway, unlessTurnedAway } from '#lib/systems/service/client-errors.ts';
import type { SystemClient } from '#lib/systems/service/driver.ts';
import { readOrConnect } from '#lib/systems/service/read-or-connect.ts';

import { login } from '../login.ts';

const WRONG_PASSWORD = /^(?:WRONGPASS|ERR invalid password)/;
const OF_THE_CHECK = /^(?:NOAUTH|NOPERM|DENIED|ERR (?:unknown command|AUTH))/;
const AT_LIMIT = /^ERR max number of clients/;
/** The status tells of these, and clients wait for their end or use another server. */
const NOT_READY = /^(?:LOADING|MASTERDOWN) /;
const SLOTS = 16_384;

const errorReply = z.object({ error: z.string() });
const slotRanges = z
  .array(
    z.tuple(
      [
        z
          .int()
          .min(0)
          .max(SLOTS - 1),
        z.int(),
        z.tuple([z.string().nullable(), z.int()], z.unknown()),
      ],
      z.unknown(),
    ),
  )
  .min(1);

/** Sends one command over a new connection. @throws ClientError for an error reply */
const command = async (
  attempt: Attempt,
  text: string,
  first = loginText(login, attempt.target.access),
): Promise<{ reply: JsonValue; durationMs: number }> => {
  const socket = await connect(attempt);
  const began = attempt.clock.mono();
  const replies = await exchange(socket, `${first}${text}\r\n`, (bytes) => {
    const all = parseReplies(bytes);
    const isClosing = /^-(?:ERR max number|DENIED)/.test(bytes.toString('latin1', 0, 16));
    return all !== null && (all.length > Number(first !== '') || isClosing) ? all : null;
  });
  const reply = replies.at(-1) ?? null;
  const error = errorReply.safeParse(reply).data?.error;
  if (error === undefined) return { reply, durationMs: attempt.clock.mono() - began };
  // A rejected login says more than the `NOAUTH` after it.
  const reason = (error.startsWith('NOAUTH') ? errorReply.safeParse(replies[0]).data?.error : null) ?? error;
  const short = reason.split('. ', 1).join().slice(0, 200);
  if (WRONG_PASSWORD.test(reason)) throw new LoginRefused(short);
  if (AT_LIMIT.test(reason) && attempt.target.write === null) throw new TurnedAway(short);
  throw OF_THE_CHECK.test(reason) ? new NotPermitted(short) : new ClientError('failed', short);
};

/** Every node counts its keys without a redirection. Reading one would count as a miss of the cache. */
const countKeys: ClientRequest = async (attempt) => {
  try {
    return { durationMs: (await command(attempt, 'DBSIZE')).durationMs };
  } catch (cause) {
    if (!(cause instanceof ClientError && NOT_READY.test(cause.message))) throw cause;
    return { did: 'connect', error: cause.message };
  }
};

/** `QUIT` needs no login, and counts as no error. */
const connectOnly: ClientRequest = async (attempt) => {
  await command(attempt, 'QUIT', '').catch((cause: unknown) => {
    if (!(cause instanceof NotPermitted)) throw cause;
  });
  return {};
};

const read = unlessTurnedAway(readOrConnect(countKeys, connectOnly, false));

/** @returns how many milliseconds it took */
const set = async (attempt: Attempt, suffix = ''): Promise<number> =>
  (await command(attempt, `SET ${attempt.target.write?.name ?? 'quorate:write-check'}${suffix} 1 EX 60`))
    .durationMs;

const tags = new Map<string, number>();

/** A hash tag that puts a key into a range of slots. */
const tagIn = (from: number, to: number): number => {
  let tag = tags.get(`${from} ${to}`) ?? 0;
  while (slotOf(String(tag)) < from || slotOf(String(tag)) > Math.max(from, to)) tag += 1;
  if (tags.size >= SLOTS) tags.clear();
  tags.set(`${from} ${to}`, tag);
  return tag;
};

/** A write to one shard confirms only that shard, so each master gets one. */
const writeToShards: ClientRequest = async (attempt) => {
  const ranges = slotRanges.safeParse(
    (await runStep(attempt, 'lookup', (step) => command(step, 'CLUSTER SLOTS'))).reply,
  ).data;
  if (ranges === undefined) throw new ClientError('failed', 'no master has any slots');
  const masters = new Map(
    ranges.map(([from, to, [host, port]]) => [
      `${host} ${port}`,
      { from, to, host: host || attempt.target.host, port },
    ]),
  );
  const results = await Promise.all(
    masters.values().map(async ({ from, to, host, port }) => {
      try {
        const atMaster = { ...attempt, target: { ...attempt.target, host, port } };
        return await runStep(atMaster, 'write', (step) => set(step, `:{${tagIn(from, to)}}`));
      } catch (cause) {
        const { outcome, error } = failureOf(cause, attempt.signal);
        // A client would follow the slot that is being moved.
        return /^(?:MOVED|ASK) /.test(error)
          ? 'moved'
          : { outcome, error: withPlace(`${host}:${port}`, error) };
      }
    }),
  );
  const failed = results.filter((result) => typeof result === 'object');
  const covered = ranges.reduce((sum, [from, to]) => sum + to - from + 1, 0);
  return {
    ...(failed.find(({ outcome }) => outcome === 'failed') ?? failed[0]),
    durationMs: Math.max(0, ...results.filter((result) => typeof result === 'number')),
    isPartial:
      failed.length === 0 ? covered < SLOTS || results.includes('moved') : failed.length < results.length,
  };
};

export const client: SystemClient = { read, write: async (attempt) => ({ durationMs: await set(attempt) }) };
export const clusterClient: SystemClient = { read, write: writeToShards };

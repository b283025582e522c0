import { z } from 'zod';

import { CLIENT_CHECK } from '#lib/model/targets/client-check.ts';
import { ClientError, connect, LoginRefused } from '#lib/probes/client-attempt.ts';
import type { ClientRequest } from '#lib/probes/client-attempt.ts';
import type { SystemClient } from '#lib/systems/service/driver.ts';

import { MongoError, openSession } from './connection.ts';

/** `InvalidNamespace` */
const BAD_NAME = 73;
const AUTHENTICATION_FAILED = 18;
const Problem = z.object({ code: z.number(), errmsg: z.string() });
/** A write that fails still has `ok: 1`. */
const Reply = z.object({ writeErrors: z.array(Problem).default([]), writeConcernError: Problem.optional() });

const Hello = z.object({
  arbiters: z.array(z.string()).default([]),
  configsvr: z.number().optional(),
  /** A server started with `--shardsvr` says this for `addShard`, to any user. */
  isImplicitDefaultMajorityWC: z.boolean().optional(),
});
const SHARDED =
  'Quorate doesn’t write directly to a shard or a config server, because its database would make addShard fail; turn the check off, and drop the database quorate if it is there';
/** The rest of the timeout is for the login and the error. */
const WAITING_SHARE = 0.8;

const translated = (cause: unknown): unknown => {
  if (!(cause instanceof MongoError)) return cause;
  if (cause.code === AUTHENTICATION_FAILED) return new LoginRefused(cause.message.slice(0, 200));
  const outcome = cause.isDenied || cause.code === BAD_NAME ? 'denied' : 'failed';
  // A denial quotes the whole command.
  return new ClientError(outcome, cause.message.replace(/ \{.*/s, '').slice(0, 200));
};

/** Logs in, since the connections of the probes outlive a change of the password. */
const read: ClientRequest = async (attempt) => {
  try {
    const { run } = await openSession(await connect(attempt), attempt.target.access);
    await run({ hello: 1, $db: 'admin' });
    return { did: 'connect' };
  } catch (cause) {
    throw translated(cause);
  }
};

/** Updates one document, and waits until a majority has it. */
const write: ClientRequest = async (attempt) => {
  const { target, clock } = attempt;
  const { timeoutMs } = target.write ?? CLIENT_CHECK;
  try {
    const { run } = await openSession(await connect(attempt), target.access);
    const { arbiters, configsvr, isImplicitDefaultMajorityWC } = Hello.parse(
      await run({ hello: 1, $db: 'admin' }),
    );
    if ((configsvr ?? isImplicitDefaultMajorityWC) !== undefined) throw new ClientError('denied', SHARDED);
    const began = clock.mono();
    const { writeErrors, writeConcernError } = Reply.parse(
      await run({
        update: target.write?.name ?? 'write_check',
        // An update that changes nothing wouldn't be replicated.
        updates: [{ q: { _id: 1 }, u: { $inc: { count: 1 } }, upsert: true }],
        writeConcern: { w: 'majority', wtimeout: Math.ceil(WAITING_SHARE * timeoutMs) },
        // A blocked write would otherwise outlive its connection.
        maxTimeMS: timeoutMs,
        $db: 'quorate',
      }),
    );
    // With an arbiter, clients don't wait for a majority unless they ask for it.
    if (writeErrors.length === 0 && writeConcernError !== undefined) {
      const error = 'writes that ask for a majority aren’t confirmed';
      if (arbiters.length > 0) return { outcome: 'failed', isPartial: true, error };
    }
    const problem = writeErrors[0] ?? writeConcernError;
    if (problem !== undefined) throw new MongoError(problem);
    return { durationMs: clock.mono() - began };
  } catch (cause) {
    throw translated(cause);
  }
};

export const client: SystemClient = { read, write };

import type { WireTarget } from '#lib/model/targets/probe-target.ts';
import { classify, messageOf } from '#lib/probes/probe-result.ts';
import type { Prober, ProberOptions } from '#lib/probes/probe-result.ts';
import { createSessionProber } from '#lib/probes/session-probe.ts';
import type { Session, SessionKind } from '#lib/probes/session-probe.ts';
import { createStatementGate } from '#lib/probes/statement-gate.ts';
import type { Wait } from '#lib/runtime/network/gate/waits.ts';
import type { WireProtocol } from '#lib/systems/service/driver.ts';

import { connectMongo, MongoError } from './connection.ts';
import type { MongoConnection } from './connection.ts';

/** A command that only reads. Its reply is converted to JSON. `serverStatus` comes with `dbStats`. */
export type MongoCommand = 'hello' | 'replSetGetConfig' | 'replSetGetStatus' | 'currentOp' | 'serverStatus';

/** Asks for no operation, and so needs no permission. The reply still says whether the server is locked. */
const NO_OPERATIONS = { $ownOps: true, opid: -1 };

/** These sections are most of a reply, and `oplog` is only sent if it is asked for. */
const SECTIONS = { oplog: 1, metrics: 0, wiredTiger: 0, tcmalloc: 0, locks: 0 };

/** `Unauthorized`, `CommandNotFound`, `NoReplicationEnabled`, `CommandNotSupported`, and how DocumentDB and Atlas say that. */
const REFUSALS = [13, 59, 76, 115, 303, 8000];

const waitAfter = (cause: unknown): Wait | null =>
  cause instanceof MongoError && REFUSALS.includes(cause.code) ? 'absent' : null;

const readUsage = async (run: MongoConnection['run']) => ({
  server: await run({ serverStatus: 1, ...SECTIONS, maxTimeMS: 1000, $db: 'admin' }),
  // Any database tells about the file system, and this one has few collections.
  disk: await run({ dbStats: 1, maxTimeMS: 1000, $readPreference: { mode: 'nearest' }, $db: 'local' }).catch(
    (cause: unknown) => (waitAfter(cause) === null ? Promise.reject(cause) : null),
  ),
});

const UNAUTHORIZED = 401;

const describe: SessionKind['describe'] = (error) => {
  const isRejection = error instanceof MongoError;
  return {
    outcome: isRejection ? 'http-status' : classify(error),
    error: messageOf(error),
    status: isRejection && error.isDenied ? UNAUTHORIZED : null,
    isRejection,
  };
};

/** Sends a command of MongoDB. */
const createMongoProber = (target: WireTarget<MongoCommand>, options: ProberOptions): Prober => {
  const { request: command } = target;
  // Needs no login, and so shows that a member is alive whatever our password is.
  const access = command === 'hello' ? { ...target.access, authorization: null } : target.access;
  return createSessionProber(
    target,
    {
      open: async ({ signal }, onSocket) => {
        const { socket, run: send } = await connectMongo(
          { ...target, access },
          options.connector,
          signal,
          onSocket,
        );
        const onClose: Session['onClose'] = (closed) => void socket.once('close', closed);
        const { statements } = target;
        if (statements !== undefined)
          return { read: () => Array.fromAsync(statements, (each) => send(JSON.parse(each))), onClose };
        const run: MongoConnection['run'] = (request) => {
          const [name = ''] = Object.keys(request);
          // The pause of logins repeats a command that is denied to a user. Without `dbStats`, the rest is still read.
          const isPaused = access.authorization !== null && name === command;
          const gate = createStatementGate({ ...target, access }, options, (cause) =>
            isPaused && cause instanceof MongoError && cause.isDenied ? null : waitAfter(cause),
          );
          return command === 'hello' ? send(request) : gate.pass(name, () => send(request));
        };
        return {
          read: () =>
            command === 'serverStatus'
              ? readUsage(run)
              : run({ [command]: 1, ...(command === 'currentOp' && NO_OPERATIONS), $db: 'admin' }),
          onClose,
        };
      },
      describe,
    },
    options,
  );
};

export const mongodbProtocol: WireProtocol = {
  createProber: createMongoProber,
  httpHint: 'access MongoDB over HTTP',
};

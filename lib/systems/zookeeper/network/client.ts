import type { Socket } from 'node:net';

import { credentialsOf } from '#lib/consensus/readings/login.ts';
import type { Ms } from '#lib/model/time.ts';
import { ClientError, connect, exchange, LoginRefused } from '#lib/probes/client-attempt.ts';
import type { Attempt, ClientRequest } from '#lib/probes/client-attempt.ts';
import { runStep } from '#lib/probes/queued-attempt.ts';
import type { SystemClient } from '#lib/systems/service/driver.ts';

// The few records of ZooKeeper's protocol (`zookeeper.jute`) that the checks need.
const OPERATION = { create: 1, exists: 3, setData: 5, auth: 100, closeSession: -11 } as const;
const AUTH_XID = -4;
const ANY_VERSION = -1;
const ALL_PERMISSIONS = 31;
const SESSION_MS = 10_000;
const NO_NODE = -101;
const NODE_EXISTS = -110;
const AUTH_FAILED = -115;
const OF_THE_CHECK: ReadonlyMap<number, string> = new Map([
  [-8, 'the name isn’t a valid path'],
  [NO_NODE, 'the parent of the node doesn’t exist'],
  [-102, 'the ACL doesn’t allow the request'],
  [-114, 'the ACL isn’t valid'],
  [-124, 'the server requires a login of another kind'],
]);

const int = (value: number): Buffer => {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
};
const sized = (content: string | Buffer): Buffer =>
  Buffer.concat([int(Buffer.byteLength(content)), Buffer.from(content)]);

const record = (...fields: Buffer[]): Buffer => sized(Buffer.concat(fields));

/** Protocol version, last transaction seen, timeout, no earlier session, its password, and not read-only. */
const NEW_SESSION = [
  int(0),
  Buffer.alloc(8),
  int(SESSION_MS),
  Buffer.alloc(8),
  sized(Buffer.alloc(16)),
  Buffer.of(0),
];

const digestOf = (authorization: string): Buffer[] => {
  const { username, password } = credentialsOf(authorization);
  return [int(0), sized('digest'), sized(`${username}:${password}`)];
};

const send = (socket: Socket, ...fields: Buffer[]): Promise<Buffer> =>
  exchange(socket, record(...fields), (bytes) =>
    bytes.length >= 20 && bytes.length >= 4 + bytes.readInt32BE(0) ? bytes.subarray(4) : null,
  );

const errorOf = (code: number): ClientError =>
  code === AUTH_FAILED
    ? new LoginRefused('the login failed')
    : new ClientError(
        OF_THE_CHECK.has(code) ? 'denied' : 'failed',
        OF_THE_CHECK.get(code) ?? `ZooKeeper’s error ${code}`,
      );

/**
 * Opens a session, and sets the data of one node, which it creates the first time.
 * @param onCommit is called for the session, which is a committed write too, and for the node
 */
const setNode = async (
  attempt: Attempt,
  onCommit: (durationMs: Ms, isNode: boolean) => void,
): Promise<Ms> => {
  const { target, clock } = attempt;
  const { authorization } = target.access;
  const socket = await connect(attempt);
  let xid = 0;
  /** @returns the error code of the reply; 0: none */
  const call = async (operation: keyof typeof OPERATION, ...fields: Buffer[]): Promise<number> =>
    (
      await send(
        socket,
        int(operation === 'auth' ? AUTH_XID : (xid += 1)),
        int(OPERATION[operation]),
        ...fields,
      )
    ).readInt32BE(12);

  const began = clock.mono();
  await send(socket, ...NEW_SESSION);
  onCommit(clock.mono() - began, false);
  if (authorization !== null) {
    const code = await call('auth', ...digestOf(authorization));
    if (code !== 0) throw errorOf(code);
  }
  const node = [sized(target.write?.name ?? '/quorate-write-check'), sized('1')];
  const owner = authorization === null ? [sized('world'), sized('anyone')] : [sized('auth'), sized('')];
  const wroteAt = clock.mono();
  let code = await call('setData', ...node, int(ANY_VERSION));
  if (code === NO_NODE) code = await call('create', ...node, int(1), int(ALL_PERMISSIONS), ...owner, int(0));
  const durationMs = clock.mono() - wroteAt;
  const isWritten = code === 0 || code === NODE_EXISTS;
  if (isWritten) onCommit(durationMs, true);
  await call('closeSession').catch(() => undefined);
  if (!isWritten) throw errorOf(code);
  return durationMs;
};

const write: ClientRequest = async (attempt) => {
  const { clock, signal } = attempt;
  let last = { durationMs: 0, confirmsUntil: -Infinity };
  const onCommit = (durationMs: Ms, isNode: boolean): void => {
    // A slow server gets no further request after the timeout, which would hold up the next check.
    signal.throwIfAborted();
    // The session may have used up the time that the node would have needed.
    last = { durationMs, confirmsUntil: isNode ? Infinity : clock.mono() + 2 * durationMs };
  };
  try {
    return { durationMs: await runStep(attempt, 'write', (step) => setNode(step, onCommit)) };
  } catch (cause) {
    if (signal.aborted && clock.mono() < last.confirmsUntil) return { durationMs: last.durationMs };
    throw cause;
  }
};

const [EXISTS_XID, CLOSE_XID] = [1, 2];

/** The error codes of the replies after that to a new session; null: the last one is still missing. */
const codesIn = (bytes: Buffer): number[] | null => {
  const codes: number[] = [];
  for (let at = 0; at + 20 <= bytes.length; at += 4 + bytes.readUInt32BE(at)) {
    if (at === 0) continue;
    const code = bytes.readInt32BE(at + 16);
    codes.push(code);
    if (bytes.readInt32BE(at + 4) === CLOSE_XID || (code !== 0 && code !== NO_NODE)) return codes;
  }
  return null;
};

/**
 * Opens a session, which needs the quorum, and asks for a node that doesn't exist, which needs no permission. The request to
 * close the session is sent with the others, so that none is left behind if we give up.
 */
const read: ClientRequest = async (attempt) => {
  const { target, clock, signal } = attempt;
  const { authorization } = target.access;
  const socket = await connect(attempt);
  const requests = [
    record(...NEW_SESSION),
    ...(authorization === null
      ? []
      : [record(int(AUTH_XID), int(OPERATION.auth), ...digestOf(authorization))]),
    record(int(EXISTS_XID), int(OPERATION.exists), sized('/quorate-read-check'), Buffer.of(0)),
    record(int(CLOSE_XID), int(OPERATION.closeSession)),
  ];
  const began = clock.mono();
  const codes = await exchange(socket, Buffer.concat(requests), codesIn).catch((cause: unknown) => {
    // So does a server without a quorum, and its clients turn to another. Then `srvr` shows whether it takes connections.
    throw signal.aborted ? cause : new ClientError('denied', 'it closed the connection', 'passing');
  });
  const code = codes.find((each) => each !== 0 && each !== NO_NODE);
  if (code !== undefined) throw errorOf(code);
  return { durationMs: clock.mono() - began };
};

export const client: SystemClient = { read, write };

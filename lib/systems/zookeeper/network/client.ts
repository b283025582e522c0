import type { Socket } from 'node:net';

import { credentialsOf } from '#lib/consensus/readings/login.ts';
import type { Ms } from '#lib/model/time.ts';
import { ClientError, connect, exchange, LoginRefused } from '#lib/probes/client-attempt.ts';
import type { Attempt, ClientRequest } from '#lib/probes/client-attempt.ts';
import { runStep } from '#lib/probes/queued-attempt.ts';
import type { SystemClient } from '#lib/systems/service/clients.ts';

// The few records of ZooKeeper's protocol (`zookeeper.jute`) that one write needs.
const OPERATION = { create: 1, setData: 5, auth: 100, closeSession: -11 } as const;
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
  [-102, 'the ACL doesn’t allow the write'],
  [-114, 'the ACL isn’t valid'],
  [AUTH_FAILED, 'the login failed'],
  [-124, 'the server requires a login of another kind'],
]);

const int = (value: number): Buffer => {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
};
const sized = (content: string | Buffer): Buffer =>
  Buffer.concat([int(Buffer.byteLength(content)), Buffer.from(content)]);

const send = (socket: Socket, ...fields: Buffer[]): Promise<Buffer> =>
  exchange(socket, sized(Buffer.concat(fields)), (bytes) =>
    bytes.length >= 20 && bytes.length >= 4 + bytes.readInt32BE(0) ? bytes.subarray(4) : null,
  );

const errorOf = (code: number): ClientError =>
  new ClientError(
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
  // Protocol version, last transaction seen, timeout, no earlier session, its password, and not read-only.
  await send(
    socket,
    int(0),
    Buffer.alloc(8),
    int(SESSION_MS),
    Buffer.alloc(8),
    sized(Buffer.alloc(16)),
    Buffer.of(0),
  );
  onCommit(clock.mono() - began, false);
  if (authorization !== null) {
    const { username, password } = credentialsOf(authorization);
    const code = await call('auth', int(0), sized('digest'), sized(`${username}:${password}`));
    if (code !== 0) throw code === AUTH_FAILED ? new LoginRefused('the login failed') : errorOf(code);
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

export const client: SystemClient = { write };

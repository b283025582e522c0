import { createHash, createHmac, pbkdf2, randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { promisify } from 'node:util';

import { serialize } from 'bson';
import type { Document } from 'bson';

import type { JsonValue } from '#lib/consensus/readings/rules.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { MAX_REPLY_BYTES, TooLarge } from '#lib/probes/client-attempt.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

import { decodeBson } from '../bson.ts';

export interface MongoPlace {
  readonly host: string;
  readonly port: number;
  readonly isTls: boolean;
  readonly access: Access;
}

type Reply = Readonly<Record<string, JsonValue>>;

/** A connection to one `mongod`. */
export interface MongoConnection {
  readonly socket: Socket;
  /** @throws MongoError if the server rejects the command */
  run(command: Document): Promise<Reply>;
}

/** A command that the server rejected. */
export class MongoError extends Error {
  readonly code: number;
  readonly isDenied: boolean;
  constructor({ errmsg, code }: Reply) {
    super(typeof errmsg === 'string' ? errmsg : 'the command failed');
    this.code = Number(code);
    this.isDenied = DENIED.includes(this.code);
  }
}
/** `Unauthorized` and `AuthenticationFailed`. */
const DENIED = [13, 18];

const OP_MSG = 2013;
const HEADER_BYTES = 16;
/** Flags, and the kind of the only section. */
const PREFIX_BYTES = 5;

/** The MongoDB wire protocol, without compression: one document in each direction. */
const createCalls = (socket: Socket): MongoConnection => {
  const waiting = new Map<number, PromiseWithResolvers<Reply>>();
  let received = Buffer.alloc(0);
  let last = 0;
  const fail = (error: Error): void => {
    for (const { reject } of waiting.values()) reject(error);
    waiting.clear();
  };
  socket.on('error', fail);
  socket.on('close', () =>
    fail(Object.assign(new Error('the connection was closed'), { code: 'ECONNRESET' })),
  );
  socket.on('data', (part: Buffer) => {
    received = Buffer.concat([received, part]);
    while (received.length >= HEADER_BYTES) {
      const length = received.readInt32LE(0);
      if (length < HEADER_BYTES + PREFIX_BYTES || length > MAX_REPLY_BYTES) {
        const isLarge = length > MAX_REPLY_BYTES && received.readInt32LE(12) === OP_MSG;
        socket.destroy(
          isLarge ? new TooLarge(MAX_REPLY_BYTES) : new Error('this isn’t a response of MongoDB'),
        );
        return;
      }
      if (received.length < length) return;
      const call = waiting.get(received.readInt32LE(8));
      try {
        const reply = decodeBson(received.subarray(HEADER_BYTES + PREFIX_BYTES, length));
        if (reply.ok === 1) call?.resolve(reply);
        else call?.reject(new MongoError(reply));
      } catch (cause) {
        call?.reject(cause);
      }
      waiting.delete(received.readInt32LE(8));
      received = received.subarray(length);
    }
  });
  return {
    socket,
    run: (command) => {
      const document = serialize(command);
      const header = Buffer.alloc(HEADER_BYTES + PREFIX_BYTES);
      last += 1;
      header.writeInt32LE(header.length + document.length, 0);
      header.writeInt32LE(last, 4);
      header.writeInt32LE(OP_MSG, 12);
      const call = Promise.withResolvers<Reply>();
      waiting.set(last, call);
      socket.write(Buffer.concat([header, document]));
      return call.promise;
    },
  };
};

const KEY_BYTES = 32;
/** The server chooses how often the password is hashed, so it could keep us busy for ever. The default is 15,000. */
const ROUNDS = { least: 4096, most: 1_000_000 } as const;
/** Doesn't hold up the thread, which also receives the heartbeats. */
const hashPassword = promisify(pbkdf2);
const hmac = (key: Uint8Array, text: string): Buffer => createHmac('sha256', key).update(text).digest();
const payloadOf = ({ payload }: Reply): string =>
  Buffer.from(typeof payload === 'string' ? payload : '', 'base64').toString();

/** Logs in by SCRAM-SHA-256 (RFC 7677). Users are in the database `admin`. */
const logIn = async ({ run }: MongoConnection, username: string, password: string): Promise<void> => {
  const name = username.replaceAll('=', '=3D').replaceAll(',', '=2C');
  const first = `n=${name},r=${randomBytes(24).toString('base64')}`;
  const start = await run({
    saslStart: 1,
    mechanism: 'SCRAM-SHA-256',
    payload: Buffer.from(`n,,${first}`),
    options: { skipEmptyExchange: true },
    $db: 'admin',
  });
  const offer = payloadOf(start);
  const [, nonce = '', salt = '', rounds = ''] = /^r=([^,]+),s=([^,]+),i=(\d+)/.exec(offer) ?? [];
  if (!nonce.startsWith(first.slice(first.indexOf(',r=') + 3)))
    throw new Error('the login was tampered with');
  if (!(Number(rounds) >= ROUNDS.least && Number(rounds) <= ROUNDS.most))
    throw new Error(
      `the server wants the password to be hashed ${rounds === '' ? 'an unknown number of' : rounds} times`,
    );
  const salted = await hashPassword(
    password.normalize('NFKC'),
    Buffer.from(salt, 'base64'),
    Number(rounds),
    KEY_BYTES,
    'sha256',
  );
  const clientKey = hmac(salted, 'Client Key');
  const final = `c=biws,r=${nonce}`;
  const signed = `${first},${offer},${final}`;
  const signature = hmac(createHash('sha256').update(clientKey).digest(), signed);
  const proof = clientKey.map((byte, i) => byte ^ (signature[i] ?? 0));
  const end = await run({
    saslContinue: 1,
    conversationId: Number(start.conversationId),
    payload: Buffer.from(`${final},p=${Buffer.from(proof).toString('base64')}`),
    $db: 'admin',
  });
  const expected = hmac(hmac(salted, 'Server Key'), signed);
  const given = Buffer.from(/^v=([^,]+)/.exec(payloadOf(end))?.[1] ?? '', 'base64');
  if (given.length !== expected.length || !timingSafeEqual(given, expected))
    throw new Error('the server doesn’t know the password');
};

/** Logs in over a connected socket, if there are credentials. @throws MongoError if they are rejected */
export const openSession = async (socket: Socket, access: Access): Promise<MongoConnection> => {
  const connection = createCalls(socket);
  const [scheme = '', credentials = ''] = (access.authorization ?? '').split(' ');
  if (scheme.toLowerCase() === 'basic') {
    const text = Buffer.from(credentials, 'base64').toString();
    const colon = text.indexOf(':');
    await logIn(connection, text.slice(0, colon), text.slice(colon + 1));
  }
  return connection;
};

/** Connects to a `mongod`, and logs in if there are credentials. */
export const connectMongo = async (
  { host, port, isTls, access }: MongoPlace,
  connector: Connector,
  signal: AbortSignal,
  onSocket: (socket: Socket) => void,
): Promise<MongoConnection> => {
  const socket = isTls ? connector.tcp(host, port, access) : connector.tcp(host, port);
  onSocket(socket);
  signal.addEventListener('abort', () => socket.destroy(), { once: true });
  await once(socket, isTls ? 'secureConnect' : 'connect');
  return openSession(socket, access);
};

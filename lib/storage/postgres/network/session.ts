import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { isIP, Socket } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import type { ConnectionOptions } from 'node:tls';

import { Client } from 'pg';
import type { QueryResult } from 'pg';

import { messageOf } from '#lib/model/message-of.ts';
import { decodeText } from '#lib/model/strings/decode-text.ts';
import { tlsOptions } from '#lib/model/targets/access.ts';
import type { Ms } from '#lib/model/time.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import type { PostgresHost, PostgresSettings } from '../settings.ts';
import { addressOf } from '../settings.ts';
import { PARSERS, toStored } from '../values.ts';
import { requireChannelBinding } from './channel-binding.ts';

/** One connection to one server. */
export interface Session {
  /** The process ID that the server gave at the login. A pooler makes one up. */
  readonly loginPid: number;
  /** @param silenceMs it rejects if nothing arrives for so long */
  query(text: string, parameters: readonly unknown[], silenceMs: Ms): Promise<QueryResult>;
  isOpen(): boolean;
  /** Never waits for the server, which rolls back what is unfinished. */
  close(): void;
}

/** Each statement starts with the ID of its session and its timeout, which `pg_stat_activity` shows even behind a pooler. */
const tagOf = (id: string, timeoutMs: Ms): string => `/* quorate ${id} ${Math.ceil(timeoutMs)} */`;
export const TAG_PATTERN = '^/[*] quorate ([0-9a-f]+) ([0-9]{1,9}) [*]/';

const REMEMBERED_IDS = 64;
let closedIds: readonly string[] = [];
/** The latest sessions that ended in this thread after a login. The server may still have them. */
export const closedSessionIds = (): readonly string[] => closedIds;

const MAX_STALLED_LOGINS = 2;
const STALLED_LOGIN_MS: Ms = 600_000;
const KEEPALIVE_MS: Ms = 5000;
/** Connections that stalled before their first result, with their address. No statement could terminate their backends. */
const stalledLogins = new Map<Socket, string>();

/** Closes our half of a connection, and counts it as stalled until the server closes the other. */
const awaitClose = (client: Client, socket: Socket, address: string): void => {
  stalledLogins.set(socket, address);
  const timer = setTimeout(() => socket.destroy(), STALLED_LOGIN_MS).unref();
  socket.setKeepAlive(true, KEEPALIVE_MS).once('close', () => {
    clearTimeout(timer);
    stalledLogins.delete(socket);
  });
  client.connection.stream.end();
};

const sslOf = ({ sslMode, tls }: PostgresSettings, host: string): ConnectionOptions | false => {
  if (sslMode === 'disable' || (sslMode === 'prefer' && host.startsWith('/'))) return false;
  const name = tls?.serverName ?? host;
  return {
    ...tlsOptions({ authorization: null, tls }),
    servername: isIP(name) === 0 ? name : undefined,
    rejectUnauthorized: sslMode.startsWith('verify'),
    checkServerIdentity: (_address, certificate) =>
      sslMode === 'verify-full' ? checkServerIdentity(name, certificate) : undefined,
  };
};

const passwordOf = async ({ password, passwordFile }: PostgresSettings): Promise<string> => {
  const content = passwordFile === null ? null : await readFile(passwordFile).catch(() => null);
  const current = content === null ? password : decodeText(content, 'its password file').trim();
  if (!current) throw new Error('it asks for a password; set storage.postgres.password_file');
  return current;
};

class NoAnswer extends Error {}

/** Rejects if work is unfinished after a time in which `progress` hasn't changed. */
const unlessSilent = <T>(work: Promise<T>, ms: Ms, progress = (): number => 0): Promise<T> => {
  const silent = Promise.withResolvers<never>();
  let seen = progress();
  const check = (): void => {
    if (progress() === seen) silent.reject(new NoAnswer(`no answer within ${ms / 1000} s`));
    seen = progress();
  };
  // After a stall of this thread, timers run before the answer is read.
  const timer = setInterval(() => setImmediate(check), ms);
  return Promise.race([work, silent.promise]).finally(() => clearInterval(timer));
};

/** Connects and logs in. @param connectMs the longest silence meanwhile */
export const openSession = async (
  settings: PostgresSettings,
  { host, port }: PostgresHost,
  connectMs: Ms,
): Promise<Session> => {
  const address = host.startsWith('/')
    ? host
    : await unlessSilent(
        createConnector(settings.unblockedAddresses).resolve(host, port, AbortSignal.timeout(connectMs)),
        connectMs,
      );
  const server = addressOf({ host: address, port });
  if ([...stalledLogins.values()].filter((each) => each === server).length >= MAX_STALLED_LOGINS)
    throw new Error('earlier logins still wait for an answer');
  const socket = new Socket().unref(); // the timer of a statement keeps the process alive
  const client = new Client({
    host: address,
    port,
    user: settings.user,
    database: settings.database,
    password: () => passwordOf(settings),
    ssl: sslOf(settings, host),
    enableChannelBinding: settings.channelBinding !== 'disable',
    application_name: settings.applicationName,
    types: PARSERS,
    stream: () => socket,
  });
  const id = randomBytes(8).toString('hex');
  let loginPid = 0;
  let hasAnswered = false;
  let failure: Error | null = null;
  const fail = (cause: Error): void => {
    if (failure === null && loginPid !== 0) closedIds = [id, ...closedIds].slice(0, REMEMBERED_IDS);
    failure ??= cause;
  };
  const answerTo = <T>(request: Promise<T>, silenceMs: Ms): Promise<T> =>
    unlessSilent(request, silenceMs, () => socket.bytesRead).catch((cause: unknown) => {
      if (cause instanceof NoAnswer && !hasAnswered && socket.bytesRead > 0 && !socket.destroyed)
        awaitClose(client, socket, server);
      throw cause;
    });
  client.connection.once('backendKeyData', (key: { processID: number }) => (loginPid = key.processID));
  client.on('error', (cause) => {
    fail(cause);
    socket.destroy();
  });
  const binding = settings.channelBinding === 'require' ? requireChannelBinding(client.connection) : null;
  try {
    await answerTo(client.connect(), connectMs);
    binding?.assertBound();
  } catch (cause) {
    if (!stalledLogins.has(socket)) socket.destroy();
    if (
      settings.sslMode !== 'prefer' ||
      !/does not support SSL|pg_hba.*SSL (?:encryption|on)/.test(messageOf(cause))
    )
      throw cause;
    return openSession({ ...settings, sslMode: 'disable' }, { host, port }, connectMs);
  }
  return {
    loginPid,
    query: async (text, parameters, silenceMs) => {
      if (failure !== null) throw failure;
      const request = client.query(`${tagOf(id, silenceMs)} ${text}`, parameters.map(toStored));
      const result = await answerTo(request, silenceMs);
      hasAnswered = true;
      return result;
    },
    isOpen: () => failure === null,
    close: () => {
      fail(new Error('the connection was closed'));
      if (stalledLogins.has(socket)) return;
      void client.end();
      setImmediate(() => socket.destroy());
    },
  };
};

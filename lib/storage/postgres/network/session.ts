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
import { PARSERS, toStored } from '../values.ts';

/** One connection to one server. */
export interface Session {
  /** @param silenceMs it rejects if nothing arrives for so long */
  query(text: string, parameters: readonly unknown[], silenceMs: Ms): Promise<QueryResult>;
  isOpen(): boolean;
  /** Never waits for the server, which rolls back what is unfinished. */
  close(): void;
}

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
  const current = content === null ? password : decodeText(content).trim();
  if (!current) throw new Error('it asks for a password; set storage.postgres.password_file');
  return current;
};

/** Rejects if work is unfinished after a time in which `progress` hasn't changed. */
const unlessSilent = <T>(work: Promise<T>, ms: Ms, progress = (): number => 0): Promise<T> => {
  const silent = Promise.withResolvers<never>();
  let seen = progress();
  const check = (): void => {
    if (progress() === seen) silent.reject(new Error(`no answer within ${ms / 1000} s`));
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
  const socket = new Socket().unref(); // the timer of a statement keeps the process alive
  const client = new Client({
    host: address,
    port,
    user: settings.user,
    database: settings.database,
    password: () => passwordOf(settings),
    ssl: sslOf(settings, host),
    enableChannelBinding: true,
    application_name: settings.applicationName,
    types: PARSERS,
    stream: () => socket,
  });
  let failure: Error | null = null;
  client.on('error', (cause) => {
    failure ??= cause;
    socket.destroy();
  });
  try {
    await unlessSilent(client.connect(), connectMs, () => socket.bytesRead);
  } catch (cause) {
    socket.destroy();
    if (
      settings.sslMode !== 'prefer' ||
      !/does not support SSL|pg_hba.*SSL (?:encryption|on)/.test(messageOf(cause))
    )
      throw cause;
    return openSession({ ...settings, sslMode: 'disable' }, { host, port }, connectMs);
  }
  return {
    query: async (text, parameters, silenceMs) => {
      if (failure !== null) throw failure;
      return unlessSilent(client.query(text, parameters.map(toStored)), silenceMs, () => socket.bytesRead);
    },
    isOpen: () => failure === null,
    close: () => {
      failure ??= new Error('the connection was closed');
      void client.end();
      setImmediate(() => socket.destroy());
    },
  };
};

import type { Socket } from 'node:net';

import { codeOf } from '#lib/model/code-of.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { WireTarget } from '#lib/model/targets/probe-target.ts';
import { classify, messageOf } from '#lib/probes/probe-result.ts';
import type { Prober, ProberOptions } from '#lib/probes/probe-result.ts';
import { createSessionProber } from '#lib/probes/session-probe.ts';
import type { Session, SessionKind } from '#lib/probes/session-probe.ts';
import { createStatementGate } from '#lib/probes/statement-gate.ts';
import type { Refusal } from '#lib/runtime/network/gate/refusals.ts';
import type { Wait } from '#lib/runtime/network/gate/waits.ts';
import type { WireProtocol } from '#lib/systems/service/driver.ts';

import type { MysqlStatus } from '../endpoint.ts';
import { connectMysql } from './connection.ts';
import type { MysqlConnection } from './connection.ts';
import { gated, unlessRefused, waitAfter } from './gated.ts';
import { READERS } from './status-readers.ts';

const PING = 'SELECT 1';

/** Codes by which a server refuses a connection or a query. They show that it is alive, even if it only has no connection to spare. */
const REFUSED = /^ER_/;
/** It has checked our credentials, or has locked the account, or has none for our address. */
const LOGIN_REFUSED =
  /^ER_(?:ACCESS_DENIED|ACCOUNT_HAS_BEEN|USER_ACCESS_DENIED|MUST_CHANGE_PASSWORD_LOGIN|SECURE_TRANSPORT|HOST_NOT_PRIVILEGED)/;
/** The library knows these numbers only by MySQL's names. MariaDB ends the handshake early for a blocked user. */
const MARIADB = { userIsBlocked: 4150, accountIsLocked: 4151 } as const;
/** The login can't go on, which leaves the handshake unfinished. */
const UNFINISHED =
  /^(?:AUTH_SWITCH|MYSQL_CLEAR|PUBLIC_KEY|HANDSHAKE_NO_SSL|ER_HANDSHAKE_ERROR|ER_NOT_SUPPORTED_AUTH)/;
/** Without TLS, the library would have to trust a key that anyone on the network could replace. */
const NEEDS_TLS = 'PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED';
/** As HTTP would say it. */
const STATUS = { login: 401, handshake: 403 } as const;

export const numberOf = (cause: unknown): unknown =>
  cause instanceof Error && 'errno' in cause ? cause.errno : null;

export const describe: SessionKind['describe'] = (cause) => {
  const code = String(codeOf(cause) ?? '');
  const error =
    code === NEEDS_TLS ? 'it accepts this login only with TLS: set the scheme to https' : messageOf(cause);
  if (UNFINISHED.test(code) || numberOf(cause) === MARIADB.userIsBlocked)
    return { outcome: 'http-status', error, status: STATUS.handshake };
  if (LOGIN_REFUSED.test(code) || numberOf(cause) === MARIADB.accountIsLocked)
    return { outcome: 'http-status', error, status: STATUS.login };
  if (REFUSED.test(code)) return { outcome: 'ok', error, status: null, isRejection: true };
  if (code === 'HANDSHAKE_SSL_ERROR') return { outcome: 'tls', error, status: null };
  const isUnexpected = code === '' || code.startsWith('HANDSHAKE_');
  return { outcome: isUnexpected ? 'http-status' : classify(cause), error, status: null };
};

/** What an answer says about our login; null: it wasn't refused. */
export const refusalOfMysql = ({
  outcome,
  status,
  error,
}: Pick<ProbeAnswer, 'outcome' | 'status' | 'error'>): Refusal | null => {
  if (status === STATUS.login) return { kind: 'login', error: error ?? outcome };
  return status === STATUS.handshake || outcome === 'tls'
    ? { kind: 'handshake', error: error ?? outcome }
    : null;
};

/** A handshake that we abandon counts towards a ban, and a waiting statement keeps its thread. */
export const waitOf = ({ bytesRead }: Socket): Wait => (bytesRead === 0 ? 'ungreeted' : 'uncancellable');

/** Only the first statement must succeed. The others add to it, if the server has them and allows them. */
const inspect = ({ namedRows }: MysqlConnection, statements: readonly string[]): Promise<object> =>
  Array.fromAsync(statements, (sql, i) => (i === 0 ? namedRows(sql) : unlessRefused(namedRows(sql), [])));

/** Queries a database server for its status in a cluster. */
const createMysqlProber = (target: WireTarget<MysqlStatus>, options: ProberOptions): Prober =>
  createSessionProber(
    target,
    {
      open: async ({ signal }, onSocket) => {
        const connection = await connectMysql(target, options.connector, signal, onSocket);
        const { statements } = target;
        if (statements !== undefined)
          return { read: () => inspect(connection, statements), onClose: connection.onClose };
        if (target.request === 'ping')
          return { read: () => connection.rows(PING), onClose: connection.onClose };
        const own = gated(connection, createStatementGate(target, options, waitAfter));
        const create = READERS[target.request];
        let read: Session['read'] | undefined;
        return {
          read: async () => {
            try {
              return await (read ??= await create(own, options.clock))();
            } catch (cause) {
              // The refusal may be an earlier one, which doesn't show that the server is alive.
              if (waitAfter(cause) !== null) await connection.rows(PING);
              throw cause;
            }
          },
          onClose: connection.onClose,
        };
      },
      describe,
      waitOf,
      hasDenials: true,
    },
    options,
  );

export const mysqlProtocol: WireProtocol = {
  createProber: createMysqlProber,
  greets: true,
  loadsLibrary: true,
  loginPause: refusalOfMysql,
};

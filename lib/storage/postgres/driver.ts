import { CompiledQuery } from 'kysely';
import type { DatabaseConnection, Driver, QueryResult, TransactionSettings } from 'kysely';
import pLimit from 'p-limit';
import type { LimitFunction } from 'p-limit';
import { DatabaseError } from 'pg';

import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';
import { reportTrouble } from '#lib/runtime/troubles.ts';

import type { Session } from './network/session.ts';
import { connectToPrimary } from './primary.ts';
import { nameOf } from './settings.ts';
import type { PostgresSettings } from './settings.ts';

export interface DriverOptions {
  /** The most connections at a time. */
  readonly size: number;
  /** How long a statement may go without an answer, and a transaction without a statement. */
  readonly timeoutMs: Ms;
  /** Whether failures are reported as a trouble. */
  readonly isReported: boolean;
}

const CONNECT_MS: Ms = 3000;
/** Firewalls forget idle connections without telling either side. */
const IDLE_MS: Ms = 30_000;
/** Longer than an attempt and the pause after it. */
const TROUBLE_MS: Ms = 15_000;
/** The classes of SQLSTATE that are about the data: cardinality, invalid values, constraints. */
const ABOUT_DATA = /^2[123]/;

/**
 * A pool for Kysely. Unlike that of `pg`, it finds the primary and never waits for a server without a limit. Errors
 * have the code `change-refused` if the data is at fault, `deadline` if a commit may have happened, else `unavailable`.
 */
export class PrimaryDriver implements Driver {
  readonly #settings: PostgresSettings;
  readonly #options: DriverOptions;
  readonly #limit: LimitFunction;
  readonly #idle = new Map<Session, NodeJS.Timeout>();
  readonly #busy = new Map<DatabaseConnection, { session: Session; release(): void }>();
  /** The latest failure to connect. */
  #unreachable: Error | null = null;
  #isDestroyed = false;
  readonly init: () => Promise<void>;

  /** @param init runs before each statement until it has succeeded */
  constructor(settings: PostgresSettings, options: DriverOptions, init: () => Promise<void>) {
    this.#settings = settings;
    this.#options = options;
    this.#limit = pLimit(options.size);
    this.init = init;
  }

  acquireConnection(): Promise<DatabaseConnection> {
    const known = this.#unreachable;
    return new Promise((resolve, reject) => {
      this.#limit(async () => {
        // Those who waited meanwhile fail together, instead of one timeout after the other.
        if (this.#unreachable !== null && this.#unreachable !== known) throw this.#unreachable;
        const session = await this.#take();
        const connection: DatabaseConnection = {
          executeQuery: (query) => this.#execute(session, query),
          streamQuery: () => {
            throw new Error('read in pages instead of a stream');
          },
        };
        const released = Promise.withResolvers<void>();
        this.#busy.set(connection, { session, release: released.resolve });
        resolve(connection);
        await released.promise;
      }).catch(reject);
    });
  }

  async releaseConnection(connection: DatabaseConnection): Promise<void> {
    const busy = this.#busy.get(connection);
    if (busy === undefined) return;
    this.#busy.delete(connection);
    this.#idle.set(busy.session, setTimeout(() => this.#wake(busy.session).close(), IDLE_MS).unref());
    if (this.#isDestroyed) this.#closeIdle();
    busy.release();
  }

  /** Settings last for the transaction only, since a pooler may share the session. */
  async beginTransaction(
    connection: DatabaseConnection,
    { isolationLevel = 'read committed' }: TransactionSettings,
  ): Promise<void> {
    const ms = Math.ceil(this.#options.timeoutMs);
    await connection.executeQuery(
      CompiledQuery.raw(`begin isolation level ${isolationLevel};
        set local statement_timeout = ${ms}; set local idle_in_transaction_session_timeout = ${ms};
        select set_config('synchronous_commit', 'on', true) where current_setting('synchronous_commit') = 'off'`),
    );
  }

  async commitTransaction(connection: DatabaseConnection): Promise<void> {
    await connection.executeQuery(CompiledQuery.raw('commit'));
  }

  /** A failure ends the session, which rolls back as well. It must not hide the first error. */
  async rollbackTransaction(connection: DatabaseConnection): Promise<void> {
    if (this.#busy.get(connection)?.session.isOpen() === true)
      await connection.executeQuery(CompiledQuery.raw('rollback')).catch(() => undefined);
  }

  async destroy(): Promise<void> {
    this.#isDestroyed = true;
    this.#closeIdle();
  }

  async #take(): Promise<Session> {
    for (const session of this.#idle.keys()) if (this.#wake(session).isOpen()) return session;
    try {
      return await connectToPrimary(this.#settings, Math.min(CONNECT_MS, this.#options.timeoutMs));
    } catch (cause) {
      this.#unreachable = this.#failure('unavailable', messageOf(cause));
      throw this.#unreachable;
    }
  }

  async #execute<Row>(session: Session, { sql, parameters }: CompiledQuery): Promise<QueryResult<Row>> {
    try {
      const result = await session.query(sql, parameters, this.#options.timeoutMs);
      return { rows: Array.isArray(result) ? [] : result.rows };
    } catch (cause) {
      if (cause instanceof DatabaseError && ABOUT_DATA.test(cause.code ?? ''))
        throw refusal('change-refused', `${nameOf(this.#settings)}: ${cause.message}`);
      // Another host may be the primary by now.
      session.close();
      this.#closeIdle();
      throw sql === 'commit'
        ? this.#failure('deadline', `${messageOf(cause)}; the last change may have been stored`)
        : this.#failure('unavailable', messageOf(cause));
    }
  }

  #failure(code: string, reason: string): Error {
    const name = nameOf(this.#settings);
    if (this.#options.isReported)
      reportTrouble({ kind: 'database', subject: name, reason, lastsMs: TROUBLE_MS });
    return refusal(code, `${name}: ${reason}`);
  }

  #wake(session: Session): Session {
    clearTimeout(this.#idle.get(session));
    this.#idle.delete(session);
    return session;
  }

  #closeIdle(): void {
    for (const session of this.#idle.keys()) this.#wake(session).close();
  }
}

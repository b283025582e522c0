import { once } from 'node:events';
import type { Socket } from 'node:net';

import type { Ms } from '#lib/model/time.ts';
import type { Caller } from '#lib/runtime/network/gate/waits.ts';
import { perServer } from '#lib/runtime/network/per-server.ts';
import type { Attempts } from '#lib/runtime/network/gate/gate.ts';
import type { Refusal } from '#lib/runtime/network/gate/refusals.ts';

import { exchange } from '../client-attempt.ts';
import { classify } from '../probe-result.ts';
import { CheckLogins } from './check-logins.ts';
import { countsConnections, greetingIn } from './greeting.ts';
import type { Greeting } from './greeting.ts';
import { asksForLogin, finishMysqlHandshake } from './mysql-handshake.ts';

/** How long a server that we don't know has to speak first. */
const LISTEN_MS: Ms = 300;
/** After we have closed our side. MySQL greets only when it has looked up our name. */
const LATE_MS: Ms = 30_000;
const STUCK_MS: Ms = 3000;
const KEEP_ALIVE_MS: Ms = 1000;
const USER = 'quorate-check';
const MAX_USERS = 20;
/** Closing a delayed login doesn't free the server's thread, so only waiting shows when that is free. */
const LOGIN_MS: Ms = 86_400_000;

/** A user's login for a MySQL server. */
export interface Login {
  /** Tells it from other logins, also by its TLS settings. */
  readonly key: string;
  /** Logs in over a connection whose greeting is unread, and ends it. @returns null if it wasn't refused */
  readonly run: (socket: Socket) => Promise<Refusal | null>;
}

/** What the server at one address sends first, and how to end a connection over which we have nothing to ask. */
export class Greeter {
  /** `none`: it waits for the client. Undefined: not known, or another program may have the port by now. */
  protocol: Greeting['protocol'] | 'none' | undefined;
  /** Whether a connection waits for a late greeting. `stuck`: for so long that the server may be frozen. */
  #lingering: 'no' | 'yes' | 'stuck' = 'no';
  /** How many user names have led to a login that couldn't be finished. */
  #unfinished = 0;
  readonly #connect: () => Socket;
  readonly #attemptsOf: (key: string) => Attempts;
  /** By the key of the login; null: MySQL has never greeted here. */
  #logins: Map<string, CheckLogins> | null = null;

  constructor(connect: () => Socket, attemptsOf: (key: string) => Attempts) {
    this.#connect = connect;
    this.#attemptsOf = attemptsOf;
  }

  /** Whether the server may get a connection now that ends with this login, or without one. */
  mayConnect(login?: Login, caller?: Caller): boolean {
    return this.#logins?.get(login?.key ?? USER)?.mayConnect(caller) ?? true;
  }

  /** Why it gets such connections only now and then; null: it gets all. */
  pauseReason(login?: Login): string | null {
    return this.#logins?.get(login?.key ?? USER)?.reason ?? null;
  }

  /** Opens a connection. Its errors need no handler. */
  connect(): Socket {
    return this.#connect().on('error', (error) => {
      if (classify(error) === 'refused') this.protocol = undefined;
    });
  }

  /**
   * Ends a new connection in the way that its server minds least. One that counts connections is awaited for as long as
   * it takes, since it would count this one too.
   * @returns its greeting, as soon as that has come; null if there was none in time, or the connection has ended before
   */
  leave(socket: Socket, login?: Login): Promise<Greeting | null> {
    if (login !== undefined || countsConnections(this.protocol))
      return this.#answer(socket, performance.now(), login);
    return this.#listen(socket, this.protocol === undefined ? LISTEN_MS : 0);
  }

  /**
   * Finds out over a new connection what the server sends first.
   * @throws the error of the connection, or the reason of the signal
   */
  async learn(signal: AbortSignal): Promise<Greeting | null> {
    if (!this.mayConnect()) return { protocol: (this.protocol = 'mysql'), ban: null };
    const socket = this.connect();
    await once(socket, 'connect', { signal }).catch((cause: unknown) => {
      socket.destroy();
      throw cause;
    });
    return this.#listen(socket, LISTEN_MS);
  }

  #listen(socket: Socket, listenMs: Ms): Promise<Greeting | null> {
    const { promise, resolve } = Promise.withResolvers<Greeting | null>();
    const connectedAt = performance.now();
    let hasGreeted = false;
    const linger = (): void => {
      if (hasGreeted || socket.destroyed) return;
      if (listenMs > 0) this.protocol = 'none';
      resolve(null);
      // A frozen server would count each connection in its backlog when it goes on, unless that was reset.
      if (this.#lingering === 'stuck') return void socket.resetAndDestroy();
      if (this.#lingering === 'yes') return void socket.destroy();
      // A server that waits for the client closes now. One that greets late still does so.
      this.#lingering = 'yes';
      const stuck = setTimeout(() => (this.#lingering = 'stuck'), STUCK_MS).unref();
      socket.unref().end();
      socket.once('close', () => {
        clearTimeout(stuck);
        this.#lingering = 'no';
      });
    };
    // After a stall of this thread, a greeting that has arrived is read first.
    const listening = listenMs === 0 ? undefined : setTimeout(() => setImmediate(linger), listenMs);
    const limit = setTimeout(() => socket.destroy(), LATE_MS).unref();
    socket.once('close', () => {
      clearTimeout(listening);
      clearTimeout(limit);
      if (socket.bytesRead === 0) resolve(null);
    });
    // Most servers send nothing, and checks of their ports must stay cheap.
    socket.once('data', (bytes: Buffer) => {
      socket.pause().unshift(bytes);
      void this.#answer(socket, connectedAt).then((greeting) => {
        hasGreeted = greeting !== null;
        clearTimeout(limit);
        resolve(greeting);
      });
    });
    if (listenMs === 0) linger();
    return promise;
  }

  async #answer(socket: Socket, connectedAt: Ms, login?: Login): Promise<Greeting | null> {
    socket.setKeepAlive(true, KEEP_ALIVE_MS);
    const read = (bytes: Buffer) => {
      const greeting = greetingIn(bytes);
      return greeting && { greeting, bytes };
    };
    const heard = await exchange(socket, '', read).catch(() => null); // it has closed the connection
    if (heard !== null) this.protocol = heard.greeting.protocol;
    if (heard?.greeting.protocol === 'mysql' && asksForLogin(heard.bytes) && socket.writable)
      void this.#logIn(socket, heard.bytes, performance.now() - connectedAt, login);
    else socket.destroySoon();
    return heard?.greeting ?? null;
  }

  async #logIn(socket: Socket, greeting: Buffer, greetingMs: Ms, login?: Login): Promise<void> {
    const key = login?.key ?? USER;
    const logins = this.#logins?.get(key) ?? new CheckLogins(this.#attemptsOf(key), login === undefined);
    (this.#logins ??= new Map()).set(key, logins);
    socket.setTimeout(LOGIN_MS, () => socket.destroy());
    if (login !== undefined) {
      socket.unshift(greeting);
      await logins.follow(login.run(socket), greetingMs);
      return;
    }
    const user = this.#unfinished === 0 ? USER : `${USER}-${this.#unfinished}`;
    const finished = finishMysqlHandshake(socket, greeting, user).catch(() => false);
    const isLate = await logins.follow(
      finished.then(() => null),
      greetingMs,
    );
    // Delays are counted for each user, so another name would evade them.
    if (!isLate && !(await finished)) this.#unfinished = (this.#unfinished + 1) % MAX_USERS;
    socket.destroySoon();
  }
}

/** All requests to an address share what is known of its server. */
export const greeterOf = perServer(
  (connector, host: string, port: number) =>
    new Greeter(
      () => connector.tcp(host, port),
      (key) => connector.gate.attempts(`${host}:${port}`, { authorization: key, tls: null }),
    ),
);

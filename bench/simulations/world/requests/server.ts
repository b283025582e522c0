import type { Ms } from '#lib/model/time.ts';

import type { Agenda } from '../agenda.ts';
import { httpResponse } from '../socket.ts';
import type { Peer, VirtualSocket } from '../socket.ts';

export interface Request {
  readonly server: Server;
  readonly socket: VirtualSocket;
  /** The path, or the first word of a command. */
  readonly endpoint: string;
  readonly hasLogin: boolean;
}

/**
 * What a fault does to a request: it gets a status, is `lost` on the way, or `hangs` in a thread of the server. Null: nothing.
 */
export type Interference = (request: Request) => number | 'lost' | 'hangs' | null;

const LATENCY_MS: Ms = 1;

/** A process that speaks HTTP or Redis's protocol. It goes on with a request even if its client has left. */
export class Server implements Peer {
  isRunning = true;
  readonly sockets = new Set<VirtualSocket>();
  readonly interferences = new Set<Interference>();
  /** The requests that each hold a thread, with the fault that they wait for. */
  readonly hanging = new Map<Request, Interference>();
  /** When each endpoint last served a request that had only just been sent. */
  readonly servedAt = new Map<string, Ms>();
  failedLogins = 0;
  readonly name: string;
  readonly address: string;
  readonly #agenda: Agenda;
  readonly #answer: (endpoint: string) => string | null;

  /** @param answer returns the body; null: there is no such endpoint */
  constructor(name: string, address: string, agenda: Agenda, answer: (endpoint: string) => string | null) {
    this.name = name;
    this.address = address;
    this.#agenda = agenda;
    this.#answer = answer;
  }

  carry(_direction: string, arrive: () => void): void {
    this.#agenda.after(LATENCY_MS, arrive);
  }

  accept(socket: VirtualSocket): boolean {
    if (this.isRunning) this.sockets.add(socket.once('close', () => this.sockets.delete(socket)));
    return this.isRunning;
  }

  receive(socket: VirtualSocket, text: string): void {
    const [, path, command] =
      /^(?:\w+ (\/\S*) HTTP|(?:AUTH .*\r\n)?(INFO|CONFIG|CLUSTER|DBSIZE|SET|QUIT))/.exec(text) ?? [];
    const endpoint = path ?? command;
    if (endpoint === undefined || !this.isRunning) return socket.reset();
    if (endpoint === 'QUIT') return socket.respond('+OK\r\n');
    const hasLogin = /^(?:AUTH|authorization:) /m.test(text);
    if (this.#serve({ server: this, socket, endpoint, hasLogin }))
      this.servedAt.set(endpoint, this.#agenda.now);
  }

  /** Ends a fault. @param isAnswered whether the requests that hung get a response, or stay open forever */
  end(interference: Interference, isAnswered: boolean): void {
    this.interferences.delete(interference);
    for (const [request, cause] of Array.from(this.hanging))
      if (cause === interference && this.hanging.delete(request) && isAnswered) this.#serve(request);
  }

  kill(): void {
    this.isRunning = false;
    this.hanging.clear();
    for (const socket of this.sockets) socket.reset();
  }

  #serve(request: Request): boolean {
    const { socket, endpoint, hasLogin } = request;
    const isHttp = endpoint.startsWith('/');
    for (const interfere of this.interferences) {
      const fate = interfere(request);
      if (fate === null) continue;
      if (fate === 401 && hasLogin) this.failedLogins += 1;
      if (fate === 'hangs') this.hanging.set(request, interfere);
      else if (fate === 'lost') socket.isForgotten = true;
      else if (isHttp) socket.respond(httpResponse(fate, ''));
      else socket.respond(fate === 401 ? '-WRONGPASS no\r\n-NOAUTH no\r\n' : '+OK\r\n-MISCONF no disk\r\n');
      return false;
    }
    const body = this.#answer(endpoint);
    socket.respond(isHttp ? httpResponse(body === null ? 404 : 200, body ?? '') : `+OK\r\n${body}`);
    return body !== null;
  }
}

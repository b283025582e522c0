import pLimit from 'p-limit';

import { systemClock } from '#lib/runtime/clock.ts';
import type { OpenRequest, RequestQueue } from '#lib/runtime/network/gate/queue.ts';
import { perServer } from '#lib/runtime/network/per-server.ts';

/** Consul allows 200 connections for each client address, which other programs on this machine share. */
export const MAX_OPEN = 8;

interface Request extends OpenRequest {
  readonly response: Promise<unknown>;
  state: 'waiting' | 'sent' | 'overdue';
  /** How many callers wait for it. */
  callers: number;
}

/** The requests of all discovery jobs to one server. One that has timed out keeps its place, and isn't sent again. */
class ServerRequests {
  readonly #limited = pLimit(MAX_OPEN);
  readonly #requests = new Map<string, Request>();
  readonly #queue: () => RequestQueue;
  readonly #server: string;

  constructor(server: string, queue: () => RequestQueue) {
    this.#queue = queue;
    this.#server = server;
  }

  /**
   * @param name callers with the same one share a response
   * @param get must end when its signal aborts
   * @throws Error when `timeout` aborts, or the error of `get`
   */
  send(name: string, get: (giveUp: AbortSignal) => Promise<unknown>, timeout: AbortSignal): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const late = (): Error => new Error(`no answer from ${this.#server} in time`);
      if (timeout.aborted) throw late();
      const request = this.#requests.get(name) ?? this.#add(name, get);
      request.callers += 1;
      const timeOut = (): void => {
        request.callers -= 1;
        reject(late());
        if (request.state !== 'sent') return;
        request.state = 'overdue';
        this.#queue().keep(request, 'request', systemClock.mono());
      };
      timeout.addEventListener('abort', timeOut, { once: true });
      request.response.finally(() => timeout.removeEventListener('abort', timeOut)).then(resolve, reject);
    });
  }

  #add(name: string, get: (giveUp: AbortSignal) => Promise<unknown>): Request {
    const giveUp = new AbortController();
    const run = async (): Promise<unknown> => {
      try {
        request.state = 'sent';
        return request.callers === 0 ? null : await get(giveUp.signal);
      } finally {
        this.#queue().end(request, request.state === 'sent');
        this.#requests.delete(name);
      }
    };
    const abort = (): void => giveUp.abort(new Error(`no answer from ${this.#server} in time`));
    const request: Request = {
      slot: name,
      name,
      abort,
      state: 'waiting',
      callers: 0,
      response: this.#limited(run),
    };
    this.#requests.set(name, request);
    return request;
  }
}

/** Takes the origin of a server, or the path of its socket. */
export const requestsTo = perServer(
  ({ gate }, server: string) => new ServerRequests(server, () => gate.queue(server, systemClock)),
);

import type { Socket } from 'node:net';

import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';
import { hasFileFor } from '#lib/runtime/file-reserve.ts';

import { classify } from './probe-result.ts';
import type { Prober } from './probe-result.ts';

/** If 30% of the packets are lost in each direction, all of them fail about once in a million times. */
const ATTEMPTS = 20;
const APART_MS: Ms = 75;
/** How long the last attempt gets. */
const REPLY_MS: Ms = 500;
/** When more hosts fall silent at once, the others get one attempt per probe, and so a later verdict. */
const MAX_BURSTS = 50;
/** How soon the operating system checks whether the host of an accepted connection is still there. */
const KEEP_ALIVE_MS: Ms = 1000;

let bursts = 0;

/**
 * Finds out why an endpoint is silent, with plain connections: the operating system of a paused process accepts them,
 * and a lost host doesn't. One that was accepted is kept, because further ones would fill the backlog of the process.
 */
export class HostConfirmation {
  readonly #connect: () => Socket | null;
  readonly #onLost: () => void;
  readonly #takeOver: (socket: Socket) => boolean;
  readonly #attempts = new Set<Socket>();
  #kept: Socket | null = null;
  /** The server counts connections, so it gets only one. */
  #isTakenOver = false;
  #accepted: boolean | undefined;
  /** Attempts since the last reply, without those that failed before they sent a packet. */
  #unanswered = 0;
  #isLost = false;
  /** Null: no burst of attempts is running. */
  #timer: NodeJS.Timeout | null = null;

  /**
   * @param connect returns null if the server must get no connection now
   * @param onLost called when a burst of attempts has got no reply
   * @param takeOver gets an accepted connection, and returns whether it will end it
   */
  constructor(
    connect: () => Socket | null,
    onLost: () => void,
    takeOver: (socket: Socket) => boolean = () => false,
  ) {
    this.#takeOver = takeOver;
    this.#connect = connect;
    this.#onLost = onLost;
  }

  /** Goes on after a probe without a reply, and starts over after any other. @returns the answer with the evidence so far */
  follow(answer: ProbeAnswer): ProbeAnswer {
    if (answer.outcome !== 'timeout' && answer.outcome !== 'unreachable') {
      this.end();
      return answer;
    }
    const isOpen = this.#kept === null && this.#timer === null && !this.#isTakenOver;
    if (answer.outcome === 'timeout' && isOpen) this.#tryAgain();
    return { ...answer, accepted: this.#accepted ?? answer.accepted, isHostLost: this.#isLost };
  }

  end(): void {
    this.#stop();
    this.#kept?.destroy();
    this.#kept = null;
    this.#isTakenOver = false;
    this.#accepted = undefined;
    this.#unanswered = 0;
    this.#isLost = false;
  }

  #tryAgain(): void {
    if (this.#unanswered > 0) this.#accepted = false;
    this.#stop();
    if (this.#isLost || bursts >= MAX_BURSTS) return this.#attempt();
    bursts += 1;
    this.#burst(ATTEMPTS);
  }

  #burst(left: number): void {
    if (left > 0) {
      this.#timer = setTimeout(() => this.#burst(left - 1), left === 1 ? REPLY_MS : APART_MS);
      return this.#attempt();
    }
    this.#stop();
    if (this.#unanswered < ATTEMPTS) return;
    this.#isLost = true;
    this.#accepted = false;
    this.#onLost();
  }

  #attempt(): void {
    if (!hasFileFor('usual')) return;
    const socket = this.#connect();
    if (socket === null) return;
    this.#attempts.add(socket);
    socket.once('connectionAttempt', () => (this.#unanswered += 1));
    socket.on('error', (error) => {
      // A refusal is a reply. The next probe reports it.
      if (this.#attempts.delete(socket) && classify(error) === 'refused') this.end();
    });
    socket.once('connect', () => {
      this.#attempts.delete(socket);
      this.end();
      this.#accepted = true;
      this.#isTakenOver = this.#takeOver(socket);
      if (this.#isTakenOver) return;
      // Half closed, so that a server that handles one connection at a time doesn't wait for a request.
      this.#kept = socket.setKeepAlive(true, KEEP_ALIVE_MS).resume().end();
    });
    socket.once('close', () => {
      if (this.#kept === socket) this.#kept = null;
    });
  }

  #stop(): void {
    for (const socket of this.#attempts) socket.destroy();
    this.#attempts.clear();
    if (this.#timer === null) return;
    clearTimeout(this.#timer);
    this.#timer = null;
    bursts -= 1;
  }
}

/**
 * Adds the evidence of a confirmation to the timeouts of a prober.
 * @param onUnreachable called at each timeout while no connection is accepted
 */
export const withConfirmation = (
  prober: Prober,
  confirmation: HostConfirmation,
  onUnreachable: () => void,
): Prober => ({
  probe: (fresh, done) =>
    prober.probe(fresh, (plain) => {
      const answer = confirmation.follow(plain);
      done(answer);
      if (answer.accepted === false) onUnreachable();
    }),
  close: () => {
    confirmation.end();
    prober.close();
  },
});

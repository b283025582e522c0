import type { OnReadOpts, Socket } from 'node:net';
import { Duplex } from 'node:stream';

import { createConnector } from '#lib/runtime/network/connector.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

import { owner } from './timers.ts';

/** The other end of a connection, and the way there. */
export interface Peer {
  /** Carries a packet, or loses it. */
  carry(direction: 'out' | 'back', arrive: () => void): void;
  /** @returns false if nothing listens */
  accept(socket: VirtualSocket): boolean;
  /** A whole request has arrived. */
  receive(socket: VirtualSocket, request: string): void;
}

export const httpResponse = (status: number, body: string, headers = ''): string =>
  `HTTP/1.1 ${status} \r\n${headers}content-length: ${body.length}\r\n\r\n${body}`;

const failure = (code: string): Error => Object.assign(new Error(`connect ${code}`), { code });

/** HTTP clients write head and body separately. Other requests come in one piece. */
const isWhole = (text: string): boolean =>
  text.length >= text.indexOf('\r\n\r\n') + 4 + Number(/^content-length: (\d+)/im.exec(text)?.[1] ?? 0);

/** The monitor's end of a TCP connection, with as much of `net.Socket` as the product uses. */
export class VirtualSocket extends Duplex {
  connecting = true;
  bytesRead = 0;
  /** All its packets are dropped, as by a firewall that has lost its state. */
  isForgotten = false;
  #written = '';
  readonly #run = owner.getStore();
  readonly #peer: Peer;
  readonly #onread: OnReadOpts | undefined;

  constructor(peer: Peer, onread?: OnReadOpts) {
    super({ allowHalfOpen: false });
    this.#peer = peer;
    this.#onread = onread;
    if (onread !== undefined) this.resume();
    process.nextTick(() => this.emit('connectionAttempt'));
    this.#carry('out', () => {
      const isAccepted = peer.accept(this);
      this.#carry('back', () => {
        if (!isAccepted) return void this.destroy(failure('ECONNREFUSED'));
        this.connecting = false;
        this.emit('connect');
      });
    });
  }

  /** The server sends a response, and closes the connection after it if the client has closed its side. */
  respond(text: string): void {
    this.#carry('back', () => {
      const bytes = Buffer.from(text);
      const buffer = this.#onread?.buffer;
      this.bytesRead += bytes.length;
      if (buffer instanceof Buffer) this.#onread?.callback(bytes.copy(buffer), buffer);
      else this.push(bytes);
      if (this.writableEnded) this.push(null);
    });
  }

  /** The server's process has ended. */
  reset(): void {
    this.#carry('back', () => this.destroy(failure('ECONNRESET')));
  }

  override _read(): void {
    // Responses are pushed as they arrive.
  }

  override _write(bytes: Buffer, encoding: string, done: () => void): void {
    if (this.connecting) return void this.once('connect', () => this._write(bytes, encoding, done));
    const text = this.#written + bytes.toString();
    this.#written = isWhole(text) ? '' : text;
    if (this.#written === '') this.#carry('out', () => this.#peer.receive(this, text));
    done();
  }

  readonly setKeepAlive = (): this => this;
  readonly ref = (): this => this;
  readonly unref = (): this => this;
  readonly resetAndDestroy = (): this => this.destroy();

  #carry(direction: 'out' | 'back', arrive: () => void): void {
    const take = (): void => {
      if (!this.isForgotten && !this.destroyed) arrive();
    };
    this.#peer.carry(direction, direction === 'out' ? take : () => this.#run?.(take));
  }
}

/** The product's connector on a simulated network. It can't open a real connection. @param open gets its sockets */
export const virtualConnector = (peerAt: (address: string) => Peer, open: Set<Socket>): Connector => {
  const tcp: Connector['tcp'] = (host, port, _tls, onread) => {
    const socket = new VirtualSocket(peerAt(`${host}:${port}`), onread) as Duplex as Socket;
    open.add(socket);
    return socket.once('close', () => open.delete(socket));
  };
  const unsimulated = (): never => {
    throw new Error('only plain TCP is simulated');
  };
  return { ...createConnector(), tcp, client: unsimulated, agent: unsimulated, resolve: unsimulated };
};

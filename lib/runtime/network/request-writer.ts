import * as fs from 'node:fs';
import type { Socket } from 'node:net';

const { writeSync } = fs; // in the build, each use of an import from Node.js is a slow lookup
const NONE = -1;
const SLAB_BYTES = 8192;

/** Requests lie side by side in slabs, because a buffer for each would be several objects more to load. */
let slab = Buffer.alloc(0);
let usedBytes = 0;

/** Node.js doesn't document where a socket keeps its file descriptor, and on Windows it has none. */
const descriptorOf = (socket: Socket): number => {
  const handle = '_handle' in socket ? socket._handle : null;
  const descriptor = typeof handle === 'object' && handle !== null && 'fd' in handle ? handle.fd : null;
  return typeof descriptor === 'number' && descriptor >= 0 ? descriptor : NONE;
};

/**
 * Writes the same request again and again, to one socket without TLS at a time.
 *
 * While nothing waits in the socket's stream, it writes to the file descriptor. The stream loads a dozen objects for
 * each write, which is slow once thousands of sockets have pushed them out of the processor's cache. Without a
 * descriptor, everything goes through the stream.
 */
export class RequestWriter {
  #socket: Socket | null = null;
  #descriptor = NONE;
  readonly #slab: Buffer;
  readonly #start: number;
  readonly #length: number;

  constructor(request: Buffer) {
    if (usedBytes + request.length > slab.length)
      [slab, usedBytes] = [Buffer.alloc(Math.max(SLAB_BYTES, request.length)), 0];
    this.#slab = slab;
    this.#start = usedBytes;
    this.#length = request.length;
    usedBytes += request.copy(slab, usedBytes);
  }

  /** The socket that is held; null: none. */
  get socket(): Socket | null {
    return this.#socket;
  }

  /** Holds a new socket, which may still be connecting. Nothing else may write to it. */
  hold(socket: Socket): void {
    this.#socket = socket;
    this.#descriptor = NONE;
    // Its events come too late: by then, another file may have the number of the descriptor.
    const destroy = socket._destroy.bind(socket);
    socket._destroy = (error, done) => {
      if (this.#socket === socket) this.#descriptor = NONE;
      destroy(error, done);
    };
  }

  /** Stops using the socket, without closing it. */
  release(): void {
    this.#socket = null;
    this.#descriptor = NONE;
  }

  /** Writes the request, if a socket is held. As with `socket.write`, errors are events of the socket. */
  write(): void {
    let written = 0;
    try {
      if (this.#descriptor !== NONE)
        written = writeSync(this.#descriptor, this.#slab, this.#start, this.#length);
    } catch (cause) {
      // The operating system reports the reason only once.
      if (cause instanceof Error && 'code' in cause && cause.code !== 'EAGAIN')
        return void this.#socket?.destroy(cause);
    }
    if (written < this.#length) this.#queueFrom(written);
  }

  #queueFrom(offset: number): void {
    const socket = this.#socket;
    this.#descriptor = NONE;
    socket?.write(this.#slab.subarray(this.#start + offset, this.#start + this.#length), () => {
      if (this.#socket === socket && !socket.destroyed && socket.writableLength === 0)
        this.#descriptor = descriptorOf(socket);
    });
  }
}

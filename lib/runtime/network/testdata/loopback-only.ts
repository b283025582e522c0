import { isIP, Socket } from 'node:net';
import type { LookupFunction, TcpSocketConnectOpts } from 'node:net';
import { mock } from 'node:test';

const LOOPBACK = new Set(['127.0.0.1', '::1', '0.0.0.0']);

/**
 * Fails every TCP and TLS connection of this thread that would leave loopback, before it sends a packet. It shares no code
 * with the guard under test. Names are resolved only by the caller's own `lookup`.
 */
export const allowOnlyLoopback = (): void => {
  const { connect } = Socket.prototype;
  mock.method(Socket.prototype, 'connect', function (this: Socket, ...args: unknown[]) {
    const [options, listener] = args.flat() as [TcpSocketConnectOpts, (() => void) | undefined]; // all callers pass options
    const { host = '', lookup: resolve } = options;
    const stopped = new Error(`the test stopped a connection to ${host}`);
    if (isIP(host) === 0 ? resolve === undefined : !LOOPBACK.has(host)) return this.destroy(stopped);
    const lookup: LookupFunction = (name, how, done) =>
      resolve?.(name, how, (error, found, family) => {
        const addresses = typeof found === 'string' ? [found] : found.map(({ address }) => address);
        done(addresses.every((address) => LOOPBACK.has(address)) ? error : stopped, found, family);
      });
    return Reflect.apply(connect, this, [{ ...options, lookup }, listener]);
  });
};

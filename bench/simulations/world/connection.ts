import type { Ms } from '#lib/model/time.ts';

import type { Agenda } from './agenda.ts';
import type { Network } from './network.ts';
import type { Process } from './process.ts';
import { httpResponse } from './socket.ts';
import type { Peer } from './socket.ts';

/** What a connection needs of a process. */
export type Reachable = Pick<
  Process,
  'seat' | 'life' | 'incarnation' | 'onEnd' | 'arrive' | 'answer' | 'wall'
>;

export interface ConnectionOptions {
  readonly agenda: Agenda;
  readonly network: Network;
  /** Name of the probing monitor on the network. */
  readonly from: string;
  readonly processAt: (address: string) => Reachable | undefined;
  readonly isHostUp: (host: string) => boolean;
}

const FIRST_RESEND_MS: Ms = 200;

/**
 * Connections over the simulated network, with the behavior of TCP. If a process ends while its host is up, its
 * connections are reset. A port without a listener refuses connections, and a frozen process accepts them but
 * doesn't respond. If a host is down or the network drops packets, there is only silence.
 */
export const createConnections =
  ({ agenda, network, from, processAt, isHostUp }: ConnectionOptions) =>
  (address: string): Peer => {
    const process = processAt(address);
    if (process === undefined) throw new Error(`nothing has the address ${address}`);
    const { id, host } = process.seat;
    let acceptedBy: number | null = null;
    const carry = (direction: 'out' | 'back', arrive: () => void, resendMs = FIRST_RESEND_MS): void => {
      if (direction === 'back' && !isHostUp(host)) return;
      const ms = direction === 'out' ? network.travelMs(from, id) : network.travelMs(id, from);
      if (ms !== null && isHostUp(host)) agenda.after(ms, arrive);
      else agenda.after(resendMs, () => carry(direction, arrive, 2 * resendMs));
    };
    return {
      carry,
      accept: (socket) => {
        if (process.life === 'gone') return false;
        const reset = (): void => socket.reset();
        acceptedBy = process.incarnation;
        process.onEnd.add(reset);
        socket.once('close', () => process.onEnd.delete(reset));
        return true;
      },
      receive: (socket, request) => {
        const [, path = ''] = request.split(' ', 2);
        if (acceptedBy !== process.incarnation || process.life === 'gone' || !path.startsWith('/'))
          return socket.reset();
        process.arrive(() => {
          const said = process.answer(path);
          const date = `date: ${new Date(process.wall).toUTCString()}\r\n`;
          socket.respond(httpResponse(said === null ? 404 : 200, JSON.stringify(said), date));
        });
      },
    };
  };

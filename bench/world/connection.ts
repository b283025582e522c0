import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { Prober, ProberOptions } from '#lib/systems/service/probers.ts';

import type { Agenda } from './agenda.ts';
import type { Network } from './network.ts';
import type { Process } from './process.ts';

type Ended = Pick<ProbeAnswer, 'outcome' | 'error' | 'body' | 'status' | 'date' | 'accepted'>;

const ended = (outcome: Exclude<ProbeAnswer['outcome'], 'ok'>): Ended => ({
  outcome,
  error: outcome,
  body: null,
  status: null,
});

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
  readonly processAt: (address: string, port: number) => Reachable | undefined;
  readonly isHostUp: (host: string) => boolean;
  /** Runs a callback that reads one of the monitor's sockets. */
  readonly read: (work: () => void) => void;
}

/**
 * Probes over the simulated network, with the behavior of TCP. If a process ends while its host is up, its
 * connections are reset. A port without a listener refuses connections, and a frozen process accepts them but
 * doesn't respond. If a host is down or the network drops packets, there is only silence.
 */
export const createConnections =
  ({ agenda, network, from, processAt, isHostUp, read }: ConnectionOptions) =>
  (target: ProbeTarget, { clock, onReset }: Pick<ProberOptions, 'clock' | 'onReset'>): Prober => {
    const url = target.kind === 'http' ? new URL(target.url) : null;
    const address = target.kind === 'http' ? (url?.hostname ?? '') : target.host;
    const found = processAt(address, target.kind === 'http' ? Number(url?.port || 80) : target.port);
    if (found === undefined) throw new Error(`nothing has the address ${address}`);
    const process = found;
    const { id, host } = process.seat;
    /** The incarnation of the process that the open connection leads to. Null if no connection is open. */
    let heldTo: number | null = null;
    let flight: ((answer: Ended) => void) | null = null;

    const back = (work: () => void): void => {
      const ms = network.travelMs(id, from);
      if (ms !== null) agenda.after(ms, () => read(work));
    };
    const onEnd = (): void => {
      if (heldTo === null || !isHostUp(host)) return;
      const lost = heldTo;
      back(() => {
        if (heldTo !== lost) return;
        heldTo = null;
        if (flight === null) onReset();
        else flight(ended('reset'));
      });
    };
    process.onEnd.add(onEnd);

    const arrive = (land: (answer: Ended) => void): void => {
      if (!isHostUp(host)) return;
      const wasHeld = heldTo !== null && heldTo !== process.incarnation;
      if (wasHeld || process.life === 'gone')
        return back(() => land(ended(heldTo === null ? 'refused' : 'reset')));
      heldTo = process.incarnation;
      // The host accepts a connection regardless of what the process does.
      if (url === null) return back(() => land({ outcome: 'ok', error: null, body: null, status: null }));
      process.arrive(() => {
        const said = process.answer(url.pathname);
        const date = Math.floor(process.wall / 1000) * 1000;
        const body = said === null ? null : Buffer.from(JSON.stringify(said));
        back(() =>
          land(
            body === null
              ? { ...ended('http-status'), status: 404, date }
              : { outcome: 'ok', error: null, body, status: 200, date },
          ),
        );
      });
    };
    return {
      probe: (fresh, done) => {
        if (fresh) heldTo = null;
        const sentAt = clock.wall();
        const sentMono = clock.mono();
        const land = (answer: Ended): void => {
          if (flight !== land) return;
          flight = null;
          if (answer.outcome !== 'ok' && answer.outcome !== 'http-status') heldTo = null;
          const monoAt = clock.mono();
          const rttMs = answer.outcome === 'timeout' ? null : monoAt - sentMono;
          done({ ...answer, sentAt, at: clock.wall(), monoAt, rttMs });
        };
        flight = land;
        const ms = network.travelMs(from, id);
        if (ms !== null) agenda.after(ms, () => flight === land && arrive(land));
        return {
          expire: () => {
            const isReached = !network.isCut(from, id) && !network.isCut(id, from) && isHostUp(host);
            land({ ...ended('timeout'), accepted: isReached });
          },
        };
      },
      close: () => {
        process.onEnd.delete(onEnd);
        flight = null;
        heldTo = null;
      },
    };
  };

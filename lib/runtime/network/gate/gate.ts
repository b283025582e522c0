import type { Access } from '#lib/model/targets/access.ts';
import type { Clock, Ms } from '#lib/model/time.ts';

import { recentValues } from '../recent-values.ts';
import { RequestQueue } from './queue.ts';
import { Refusals } from './refusals.ts';
import type { Refusal } from './refusals.ts';
import { reasonOf } from './waits.ts';
import type { Caller } from './waits.ts';

/** The `Refusals` of one server and login. */
export interface Attempts extends Pick<Refusals, 'refused' | 'reset'> {
  /** The refusal that stands in place of a request; null: send it now. */
  standing(request: string, at: Ms, caller?: Caller): Refusal | null;
  accepted(request: string, hasFailed?: boolean): void;
}

/**
 * Decides for one thread which requests are sent: by `Slots` after a timeout, and by `Refusals` after a refusal. An address is
 * `host:port`, with the host as it is configured.
 */
export class Gate {
  readonly #queues = recentValues<RequestQueue>();
  readonly #refusals = recentValues<Refusals>();

  /** Look it up for each request, since one that isn't used is dropped. */
  queue(address: string, clock: Pick<Clock, 'mono'>, caller?: Caller): RequestQueue {
    return this.#queues.memo(`${address} ${caller?.cluster}`, {
      context: () => new RequestQueue(clock.mono),
    });
  }

  /** @param access null: for refusals that don't depend on a login */
  attempts(address: string, access: Access | null): Attempts {
    const login = access && [
      access.authorization,
      access.http?.headers,
      access.http?.oauth2,
      access.saslMechanism,
      access.database,
    ];
    const key = `${address} ${JSON.stringify(login)}`;
    const own = (): Refusals => this.#refusals.memo(key, { context: () => new Refusals() });
    return {
      standing: (request, at, caller) => {
        const held = own().ask(request, at);
        if (held === null) return null;
        const hold = { reason: reasonOf(held.refusal.kind), remainingMs: held.until - at };
        caller?.onHold?.(hold, () => own().endWaits((each) => each === request));
        return held.refusal;
      },
      accepted: (...accepted) => {
        if (own().accepted(...accepted) !== 'handshake') return;
        // Handshakes depend on the server, such as on its certificate, so those of other logins may work again.
        for (const [other, refusals] of this.#refusals)
          if (other.startsWith(`${address} `)) refusals.endWaits((_request, kind) => kind === 'handshake');
      },
      refused: (...refused) => own().refused(...refused),
      reset: () => own().reset(),
    };
  }

  /** Ends every wait once, after a change of the configuration. */
  endWaits(): void {
    for (const [, refusals] of this.#refusals) refusals.endWaits();
    for (const [, queue] of this.#queues) queue.release();
  }
}

/** The address of a URL. */
export const addressOfUrl = ({ hostname, port, protocol }: URL): string =>
  `${hostname.replaceAll(/[[\]]/g, '')}:${port || (protocol === 'https:' ? 443 : 80)}`;

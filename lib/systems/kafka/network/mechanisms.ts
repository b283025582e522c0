import { LRUCache } from 'lru-cache';

import { atMost } from '#lib/model/at-most.ts';
import type { Access, SaslMechanism } from '#lib/model/targets/access.ts';
import type { Clock, Ms } from '#lib/model/time.ts';

export interface KafkaPlace {
  readonly host: string;
  readonly port: number;
  readonly isTls: boolean;
  readonly access: Access;
}

const SCRAM: readonly SaslMechanism[] = ['SCRAM-SHA-512', 'SCRAM-SHA-256'];
/** In order of preference. */
const FOR_PASSWORDS: readonly SaslMechanism[] = [...SCRAM, 'PLAIN'];
/** How long the other mechanisms are left out after all have failed. */
const REJECTED_MS: Ms = 60_000;

/**
 * Chooses how to send one user's password to one listener. Kafka logs each failed login, and its reply doesn't tell a
 * wrong password from a user that has none for this mechanism.
 */
export class Mechanisms {
  readonly #place: KafkaPlace;
  /** What the listener named in its last handshake; null: there was none yet. */
  offered: readonly string[] | null = null;
  #accepted: SaslMechanism | null = null;
  /** Kept across connections, since a probe may time out before it has tried all. */
  readonly #rejected = new Set<SaslMechanism>();
  #retryAt: Ms = Infinity;

  constructor(place: KafkaPlace) {
    this.#place = place;
  }

  get #chosen(): SaslMechanism | undefined {
    return FOR_PASSWORDS.find((each) => each === this.#place.access.saslMechanism);
  }

  /** PLAIN reveals the password. Where SCRAM is offered, that takes the user's choice or a verified certificate. */
  get withholdsPlain(): boolean {
    const { isTls, access } = this.#place;
    if (this.#chosen !== undefined || (isTls && access.tls?.insecure !== true)) return false;
    return SCRAM.some((each) => this.offered?.includes(each) !== false);
  }

  #usable(): readonly SaslMechanism[] {
    if (this.#chosen !== undefined) return [this.#chosen];
    return FOR_PASSWORDS.filter(
      (each) => this.offered?.includes(each) !== false && !(each === 'PLAIN' && this.withholdsPlain),
    ).toSorted((a, b) => Number(b === this.#accepted) - Number(a === this.#accepted));
  }

  /** The mechanism that a new connection begins with. */
  first(clock: Clock): SaslMechanism {
    if (clock.mono() >= this.#retryAt) this.#forgetRejections();
    return this.next([]) ?? this.#usable()[0] ?? 'SCRAM-SHA-512';
  }

  /** The mechanism to try after these have failed; undefined: none is left. */
  next(tried: readonly SaslMechanism[]): SaslMechanism | undefined {
    return this.#usable().find((each) => !this.#rejected.has(each) && !tried.includes(each));
  }

  accept(mechanism: SaslMechanism): void {
    this.#accepted = mechanism;
    this.#forgetRejections();
  }

  reject(mechanism: SaslMechanism, clock: Clock): void {
    this.#rejected.add(mechanism);
    if (this.next([]) === undefined) this.#retryAt = Math.min(this.#retryAt, clock.mono() + REJECTED_MS);
  }

  #forgetRejections(): void {
    this.#rejected.clear();
    this.#retryAt = Infinity;
  }
}

const known = new LRUCache<string, Mechanisms>(atMost(2000));

/** All probes and checks of a listener share what they have learned. */
export const mechanismsAt = (place: KafkaPlace): Mechanisms => {
  const { host, port, isTls, access } = place;
  const key = JSON.stringify([
    host,
    port,
    isTls,
    access.tls?.insecure,
    access.authorization,
    access.saslMechanism,
  ]);
  const found = known.get(key) ?? new Mechanisms(place);
  known.set(key, found);
  return found;
};

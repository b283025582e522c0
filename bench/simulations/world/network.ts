import type { Random } from '#bench/harness/random.ts';
import type { Ms } from '#lib/model/time.ts';

/** A fault in one direction of a link. */
export interface Trouble {
  readonly isCut?: boolean;
  /** Share of lost packets. */
  readonly loss?: number;
  readonly delayMs?: Ms;
}

const NO_TROUBLE: readonly Trouble[] = [];
const LATENCY_MS = 1;
const JITTER_MS = 2;
/** TCP retransmits a lost packet after this time and doubles it each time (RFC 6298; Linux starts at 200 ms). */
const RESEND_MS = 200;
const MAX_RESENDS = 4;

/** Directed links between all named parties, including monitors. Several troubles on one link add up. */
export class Network {
  readonly #random: Random;
  readonly #troubles = new Map<string, readonly Trouble[]>();

  constructor(random: Random) {
    this.#random = random;
  }

  /** @returns a function that ends the trouble */
  trouble(from: string, to: string, trouble: Trouble): () => void {
    const key = `${from}>${to}`;
    this.#troubles.set(key, [...(this.#troubles.get(key) ?? []), trouble]);
    return () => {
      const left = this.#of(from, to).filter((each) => each !== trouble);
      if (left.length === 0) this.#troubles.delete(key);
      else this.#troubles.set(key, left);
    };
  }

  isCut(from: string, to: string): boolean {
    return this.#of(from, to).some((trouble) => trouble.isCut === true);
  }

  isClean(a: string, b: string): boolean {
    return this.#of(a, b).length === 0 && this.#of(b, a).length === 0;
  }

  isLossy(from: string, to: string): boolean {
    return this.#of(from, to).some(({ loss = 0 }) => loss > 0);
  }

  /** Travel time of a message, or null if it never arrives. */
  travelMs(from: string, to: string): Ms | null {
    let ms = LATENCY_MS + this.#random.next() * JITTER_MS;
    for (const { isCut = false, loss = 0, delayMs = 0 } of this.#of(from, to)) {
      if (isCut) return null;
      ms += delayMs * (0.5 + this.#random.next());
      let resends = 0;
      while (this.#random.chance(loss)) {
        if ((resends += 1) > MAX_RESENDS) return null;
        ms += RESEND_MS * 2 ** (resends - 1);
      }
    }
    return ms;
  }

  #of(from: string, to: string): readonly Trouble[] {
    return this.#troubles.size === 0 ? NO_TROUBLE : (this.#troubles.get(`${from}>${to}`) ?? NO_TROUBLE);
  }
}

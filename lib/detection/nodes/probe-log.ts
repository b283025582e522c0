import type { ProbeRecord } from '../live.ts';

const SIZE = 60;

/** The last probes of a node. Those that succeeded are only two numbers, so that they leave no garbage. */
export class ProbeLog {
  /** A ring buffer with the time and the round trip of each probe. NaN: it has no round trip. */
  #numbers: Float64Array | null = null;
  /** The probes that failed, by their place in the ring. */
  #failed: Map<number, ProbeRecord> | null = null;
  #count = 0;

  add({ at, outcome, rttMs, error, accepted }: ProbeRecord): void {
    const place = this.#count % SIZE;
    this.#count += 1;
    this.#numbers ??= new Float64Array(2 * SIZE);
    this.#numbers[2 * place] = at;
    this.#numbers[2 * place + 1] = rttMs ?? Number.NaN;
    if (outcome === 'ok' && error === null) this.#failed?.delete(place);
    else (this.#failed ??= new Map()).set(place, { at, outcome, rttMs, error, accepted });
  }

  last(): ProbeRecord | null {
    return this.#count === 0 ? null : this.#recordOf(this.#count - 1);
  }

  /** Oldest first. */
  all(): ProbeRecord[] {
    const from = Math.max(0, this.#count - SIZE);
    return Array.from({ length: this.#count - from }, (_, i) => this.#recordOf(from + i));
  }

  #recordOf(number: number): ProbeRecord {
    const place = number % SIZE;
    const rttMs = this.#numbers?.[2 * place + 1] ?? Number.NaN;
    return (
      this.#failed?.get(place) ?? {
        at: this.#numbers?.[2 * place] ?? 0,
        outcome: 'ok',
        rttMs: Number.isNaN(rttMs) ? null : rttMs,
        error: null,
      }
    );
  }
}

import type { ProbeAnswer } from '#lib/model/targets/probe.ts';

/** Heartbeats per node. Its series are written, and so its backlog is emptied, about as often. */
const CAPACITY = 16;
const NUMBERS = 5;
const NONE: readonly ProbeAnswer[] = [];

/**
 * Heartbeats that were counted, but that their nodes haven't learned from yet. Nodes are identified by their `index`.
 *
 * In a large fleet, the objects of a node have left the processor's cache by its next heartbeat, and loading them takes
 * several times as long as the calculations. So the heartbeats of a steady node are only noted here, and the node
 * processes them together before anything reads or changes it.
 */
export class HeartbeatBacklog {
  readonly #counts: Uint8Array;
  readonly #numbers: Float64Array;

  /** @param nodes how many there are */
  constructor(nodes: number) {
    this.#counts = new Uint8Array(nodes);
    this.#numbers = new Float64Array(nodes * CAPACITY * NUMBERS);
  }

  /** Notes a successful response without its body. @returns whether there was room */
  add(index: number, { sentAt, at, monoAt, rttMs, date }: ProbeAnswer): boolean {
    const count = this.#counts[index] ?? CAPACITY;
    if (count === CAPACITY) return false;
    const place = this.#placeOf(index, count);
    this.#counts[index] = count + 1;
    this.#numbers[place] = sentAt;
    this.#numbers[place + 1] = at;
    this.#numbers[place + 2] = monoAt;
    this.#numbers[place + 3] = rttMs ?? Number.NaN;
    this.#numbers[place + 4] = date ?? Number.NaN;
    return true;
  }

  /** Removes the heartbeats of a node. @returns them, oldest first */
  take(index: number): readonly ProbeAnswer[] {
    const count = this.#counts[index] ?? 0;
    if (count === 0) return NONE;
    this.#counts[index] = 0;
    const answers: ProbeAnswer[] = [];
    for (let i = 0; i < count; i += 1) answers.push(this.#answerAt(this.#placeOf(index, i)));
    return answers;
  }

  /** Neighbors are probed together, so their heartbeats lie side by side. */
  #placeOf(index: number, heartbeat: number): number {
    return (heartbeat * this.#counts.length + index) * NUMBERS;
  }

  #answerAt(place: number): ProbeAnswer {
    const rttMs = this.#numbers[place + 3] ?? Number.NaN;
    const date = this.#numbers[place + 4] ?? Number.NaN;
    return {
      sentAt: this.#numbers[place] ?? 0,
      at: this.#numbers[place + 1] ?? 0,
      monoAt: this.#numbers[place + 2] ?? 0,
      outcome: 'ok',
      rttMs: Number.isNaN(rttMs) ? null : rttMs,
      error: null,
      body: null,
      status: null,
      date: Number.isNaN(date) ? undefined : date,
      accepted: undefined,
    };
  }
}

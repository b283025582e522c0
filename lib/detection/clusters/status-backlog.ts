import type { ProbeAnswer } from '#lib/model/targets/probe.ts';

/** Counters grow by a digit now and then. */
const SLACK_BYTES = 32;
const DOT = 0x2e;
const isDigit = (byte = 0): boolean => byte >= 0x30 && byte <= 0x39;

const endOfNumber = (bytes: Uint8Array, from: number): number => {
  let end = from;
  while (isDigit(bytes[end]) || bytes[end] === DOT) end += 1;
  return end;
};

/**
 * Whether two texts are the same apart from some of their numbers.
 * @param mayDiffer gets the position, among all numbers, of each that differs
 */
const isAlike = (a: Uint8Array, b: Uint8Array, mayDiffer: (position: number) => boolean): boolean => {
  let [i, j, position] = [0, 0, 0];
  while (i < a.length && j < b.length) {
    if (!isDigit(a[i]) || !isDigit(b[j])) {
      if (a[i++] !== b[j++]) return false;
      continue;
    }
    const endOfA = endOfNumber(a, i);
    const endOfB = endOfNumber(b, j);
    let isSame = endOfA - i === endOfB - j;
    while (isSame && i < endOfA) isSame = a[i++] === b[j++];
    if (!isSame && !mayDiffer(position)) return false;
    i = endOfA;
    j = endOfB;
    position += 1;
  }
  return i === a.length && j === b.length;
};

/**
 * Holds back the responses of one endpoint in which only its usual counters have changed, since reading thousands of them
 * a second takes most of a thread. It learns which numbers those are from responses that were read and had no news.
 */
export class StatusBacklog {
  /** The last response that was read. */
  #body: Uint8Array | null = null;
  #status: number | null = null;
  readonly #counters = new Set<number>();
  readonly #isCounter = (position: number): boolean => this.#counters.has(position);
  /** The response that it holds is copied in place. Kept as it is, it would outlive a garbage collection, like thousands of others. */
  readonly #times = { sentAt: 0, at: 0, monoAt: 0, rttMs: Number.NaN, date: Number.NaN };
  #bytes = new Uint8Array(0);
  /** Null: it holds none. */
  #length: number | null = null;

  /**
   * @param mayNewsWait is asked if more than its counters have changed
   * @returns whether it holds the response back, in place of an earlier one
   */
  hold(answer: ProbeAnswer, mayNewsWait = (): boolean => false): boolean {
    const { body, status } = answer;
    if (answer.outcome !== 'ok' || body === null || this.#body === null || status !== this.#status)
      return false;
    if (!isAlike(this.#body, body, this.#isCounter) && !mayNewsWait()) return false;
    if (body.length > this.#bytes.length) this.#bytes = new Uint8Array(body.length + SLACK_BYTES);
    this.#bytes.set(body);
    this.#length = body.length;
    const times = this.#times;
    times.sentAt = answer.sentAt;
    times.at = answer.at;
    times.monoAt = answer.monoAt;
    times.rttMs = answer.rttMs ?? Number.NaN;
    times.date = answer.date ?? Number.NaN;
    return true;
  }

  /** Removes the response that it holds; null: there is none. */
  take(): ProbeAnswer | null {
    if (this.#length === null) return null;
    const body = Buffer.alloc(this.#length, this.#bytes); // not from Node's pool, which it would keep in memory
    this.#length = null;
    const { sentAt, at, monoAt, rttMs, date } = this.#times;
    return {
      sentAt,
      at,
      monoAt,
      outcome: 'ok',
      rttMs: Number.isNaN(rttMs) ? null : rttMs,
      error: null,
      body,
      status: this.#status,
      ...(!Number.isNaN(date) && { date }),
    };
  }

  /** Call it for each response that is read. */
  learn({ body, status }: ProbeAnswer, isNews: boolean): void {
    const before = this.#body;
    const changed: number[] = [];
    const isRoutine =
      !isNews &&
      before !== null &&
      body !== null &&
      isAlike(before, body, (position) => changed.push(position) > 0);
    if (isRoutine) for (const position of changed) this.#counters.add(position);
    else this.#counters.clear();
    this.#body = body;
    this.#status = status;
  }
}

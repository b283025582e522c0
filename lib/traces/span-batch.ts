import type { DecodedSpans } from './decode.ts';
import type { Span } from './span.ts';

/** Collects the spans of a request, so that one that can't be read doesn't cost the others. */
export class SpanBatch {
  readonly #spans: Span[] = [];
  #withoutId = 0;
  #invalid = 0;
  #firstError: unknown;

  /** @param read returns what one entry stands for, or null if it has no valid id; it throws if the entry is invalid */
  add(read: () => Span | Span[] | null): void {
    try {
      const found = read();
      if (found === null) this.#withoutId += 1;
      else if (Array.isArray(found)) this.#spans.push(...found);
      else this.#spans.push(found);
    } catch (cause) {
      this.#invalid += 1;
      this.#firstError ??= cause;
    }
  }

  /** @throws the first error if no span could be read, which tells the sender more than a count */
  result(): DecodedSpans {
    if (this.#spans.length === 0 && this.#invalid > 0) throw this.#firstError;
    const lost = [
      ['invalid-id', this.#withoutId],
      ['invalid', this.#invalid],
    ] as const;
    return { spans: this.#spans, lost: lost.filter(([, count]) => count > 0) };
  }
}

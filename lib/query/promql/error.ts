import type { Place } from './ast.ts';

/** A query that doesn't parse or has a type error, with Prometheus's message. */
export class PromqlError extends Error {
  readonly line: number;
  readonly column: number;
  /** Where the error starts, in UTF-16 units from the start of the query. */
  readonly offset: number;
  readonly #position: string;

  /** @param position as in Prometheus's message */
  constructor(
    message: string,
    place: Pick<Place, 'line' | 'column' | 'from'>,
    position = `${place.line}:${place.column}`,
  ) {
    super(message);
    this.name = 'PromqlError';
    this.line = place.line;
    this.column = place.column;
    this.offset = place.from;
    this.#position = position;
  }

  /** In the format of Prometheus's API: `1:5: parse error: …`. */
  get text(): string {
    return `${this.#position}: parse error: ${this.message}`;
  }
}

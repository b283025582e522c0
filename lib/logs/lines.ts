import type { Labels } from '#lib/model/series/labels.ts';

import type { Shape } from './shape.ts';

/** Lines that can be searched, by column: those in memory, and those of a chunk on disk. */
export interface Lines {
  readonly count: number;
  /** Whole microseconds since 1970. */
  readonly us: ArrayLike<number>;
  /** The nanoseconds beyond them. */
  readonly ns: ArrayLike<number>;
  /** The index of each line's stream in `streams`. */
  readonly stream: ArrayLike<number>;
  readonly streams: readonly Labels[];
  /** The index of each line's shape in `shapes`. */
  readonly shape: ArrayLike<number>;
  readonly shapes: readonly Shape[];
  text(index: number): string;
  metadata(index: number): Labels;
  /** Whether the variables of lines with a shape contain a text. Null: it isn't known without reading the lines. */
  hasVariable(shape: number, text: string, ignoresCase: boolean): boolean | null;
  /** Whether a line may contain a text, if that is known without reading it. */
  mayContain(index: number, text: string): boolean;
}

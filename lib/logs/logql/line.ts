import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import type { Level } from '../level.ts';
import { traceIdIn } from '../trace-id.ts';

/** A line on its way through the stages of an expression. */
export class Line {
  text: string;
  readonly #stream: Labels;
  readonly #level: Level;
  readonly #readMetadata: () => Labels;
  #metadata: Labels | null = null;
  /** What stages have extracted. Null hides a label that the line had. */
  readonly #changed = new Map<string, string | null>();

  constructor(text: string, stream: Labels, level: Level, readMetadata: () => Labels) {
    this.text = text;
    this.#stream = stream;
    this.#level = level;
    this.#readMetadata = readMetadata;
  }

  /** Without what stages have changed. */
  #own(name: string): string {
    if (Object.hasOwn(this.#stream, name)) return labelOf(this.#stream, name);
    this.#metadata ??= this.#readMetadata();
    const value = labelOf(this.#metadata, name);
    if (value !== '') return value;
    return name === 'detected_level' ? this.#level : name === 'trace_id' ? traceIdIn(this.text) : '';
  }

  /** The value of a label; '' if it is missing. */
  label(name: string): string {
    const changed = this.#changed.get(name);
    return changed === undefined ? this.#own(name) : (changed ?? '');
  }

  /** Adds a label that was found in the text. It doesn't hide one that the line had before. */
  extract(name: string, value: string): void {
    const isTaken = name !== 'detected_level' && this.#own(name) !== '';
    this.#changed.set(isTaken ? `${name}_extracted` : name, value);
  }

  /** @param value null removes the label */
  set(name: string, value: string | null): void {
    this.#changed.set(name, value);
  }

  fail(error: string, details: string): void {
    this.#changed.set('__error__', error);
    this.#changed.set('__error_details__', details);
  }

  /** What stages have added or changed. */
  get parsed(): Labels {
    return Object.fromEntries(
      [...this.#changed].flatMap(([name, value]) => (value === null ? [] : [[name, value]])),
    );
  }

  /** The names that stages have removed. */
  get removed(): readonly string[] {
    return [...this.#changed].flatMap(([name, value]) => (value === null ? [name] : []));
  }

  /** All labels. */
  get labels(): Labels {
    this.#metadata ??= this.#readMetadata();
    const all = new Map<string, string | null>([
      ['detected_level', this.#level],
      ...Object.entries(this.#metadata),
      ...Object.entries(this.#stream),
      ...this.#changed,
    ]);
    return Object.fromEntries([...all].filter((entry): entry is [string, string] => (entry[1] ?? '') !== ''));
  }
}

import type { z } from 'zod';

import type { ObjectEdit, ObjectRow } from './state/object-store.ts';

/** How a feature declares what it stores. */
export interface ObjectKind<T> {
  /** Lowercase letters and `_`. It is stored, so it never changes. */
  readonly name: string;
  readonly schema: z.ZodType<T>;
  readonly idOf: (object: T) => string;
}

/** An edit that isn't visible yet. */
export interface StagedEdit extends ObjectEdit {
  apply(): void;
}

/** The objects of one kind, in memory. They can be edited within a change of `Objects`, and show the edits after it. */
export class Collection<T> {
  readonly #kind: ObjectKind<T>;
  readonly #stage: (edit: StagedEdit) => void;
  readonly #objects = new Map<string, T>();
  #list: readonly T[] | null = null;

  constructor(kind: ObjectKind<T>, rows: readonly ObjectRow[], stage: (edit: StagedEdit) => void) {
    this.#kind = kind;
    this.#stage = stage;
    this.load(rows);
  }

  /** Replaces what is in memory. Rows that don't fit the schema are left out. */
  load(rows: readonly ObjectRow[]): void {
    this.#objects.clear();
    this.#list = null;
    for (const { id, value } of rows) {
      const parsed = this.#kind.schema.safeParse(JSON.parse(value));
      if (parsed.success) this.#objects.set(id, parsed.data);
    }
  }

  /** Oldest first. It is the same array until something changes. */
  all(): readonly T[] {
    return (this.#list ??= [...this.#objects.values()]);
  }

  get(id: string): T | undefined {
    return this.#objects.get(id);
  }

  put(...objects: readonly T[]): void {
    for (const object of objects) this.#edit(this.#kind.idOf(object), object);
  }

  remove(id: string): void {
    this.#edit(id, undefined);
  }

  /** Leaves exactly these objects. Only those that aren't the stored instance are written. */
  replace(objects: readonly T[]): void {
    const next = new Map(objects.map((object) => [this.#kind.idOf(object), object]));
    for (const id of this.#objects.keys()) if (!next.has(id)) this.remove(id);
    for (const [id, object] of next) this.#edit(id, object);
  }

  #edit(id: string, object: T | undefined): void {
    if (object === this.get(id)) return;
    this.#stage({
      kind: this.#kind.name,
      id,
      value: object === undefined ? null : JSON.stringify(object),
      apply: () => {
        if (object === undefined) this.#objects.delete(id);
        else this.#objects.set(id, object);
        this.#list = null;
      },
    });
  }
}

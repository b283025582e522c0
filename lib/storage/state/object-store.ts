import type { Ms } from '#lib/model/time.ts';

/** The part of the store's contract that the main thread uses, so that it depends on no other thread. */

export interface ObjectRow {
  /** Lowercase letters and `_`. */
  readonly kind: string;
  readonly id: string;
  /** JSON. */
  readonly value: string;
}

/** Creates or replaces an object; without a value, removes it. */
export type ObjectEdit = Omit<ObjectRow, 'value'> & { readonly value: string | null };

/** Objects without versions, such as users and dashboards. */
export interface ObjectStore {
  /** All intact rows; those of a kind in the order of their creation. It must succeed before the first commit. */
  load(): Promise<ObjectRow[]>;
  /** Stores all edits durably and in order, or none. Committing them again has no effect. */
  commit(edits: readonly ObjectEdit[]): Promise<void>;
}

export interface AuditRow {
  readonly at: Ms;
  readonly actor: string;
  readonly by: string;
  readonly action: string;
  readonly kind: string;
  readonly subject: string;
  readonly before: string | null;
  readonly after: string | null;
}

/** Who changed what. Unlike objects, it is too large for memory. */
export interface AuditStore {
  /** Stores all rows with increasing IDs, or none. @param keep how many of the newest rows stay */
  append(rows: readonly AuditRow[], keep: number): Promise<void>;
  /** Rows with their `id`, the newest first. @param before only those with a lower ID; null: all */
  read(limit: number, before: number | null): Promise<unknown[]>;
  close(): Promise<void>;
}

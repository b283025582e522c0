import type { Expression, RawBuilder } from 'kysely';

import type { Ms } from '#lib/model/time.ts';

/** The SQL that differs between SQLite and PostgreSQL. */
export interface Dialect {
  /** What the unique index of a key column is on. */
  unique(column: string): Expression<unknown>;
  /** Whether an event is at or before `to`. For those before `from`, either answer will do. */
  isUntil(to: Ms, from: Ms | null): Expression<boolean>;
  /** Whether an event names an alert. */
  namesAlert(id: string): Expression<boolean>;
  /** How often each of these distinct alerts started to fire. */
  firings(ids: readonly string[], from: Ms, to: Ms): RawBuilder<{ id: string; count: number }>;
  /** How many alerts resolved after firing. */
  resolutions(from: Ms, to: Ms): RawBuilder<{ count: number }>;
}

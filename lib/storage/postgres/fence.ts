import { sql } from 'kysely';
import type { RawBuilder } from 'kysely';

/**
 * Names one tenure of the lease. The counter alone wouldn't: a promoted standby of PostgreSQL may lack its last
 * increments, and hand them out again. So a promotion ends every tenure.
 */
export interface Fence {
  readonly timeline: number;
  readonly counter: number;
}

/** Asked when a write is requested. Null: the write isn't checked. It may throw to prevent the write. */
export type FenceOf = () => Fence | null;

/** The name of the WAL file changes at once with a promotion; `pg_control_checkpoint()` only later. */
export const TIMELINE = `('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int`;

/** Whether the row of the lease is still that of a fence. An expired lease is, until somebody takes it. */
export const isCurrent = ({ timeline, counter }: Fence): RawBuilder<boolean> =>
  sql`counter = ${counter} and timeline = ${timeline} and timeline = ${sql.raw(TIMELINE)}`;

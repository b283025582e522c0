import { sql } from 'kysely';
import type { RawBuilder } from 'kysely';

/**
 * Names one tenure of the lease. The counter alone wouldn't: a promoted standby or a restored database may lack its last
 * increments, and hand them out again. So a new `TIMELINE` ends every tenure.
 */
export interface Fence {
  readonly timeline: number;
  readonly counter: number;
}

/** Asked when a write is requested. Null: the write isn't checked. It may throw to prevent the write. */
export type FenceOf = () => Fence | null;

/**
 * For a query of the lease: a number that changes whenever the database may have lost writes, that is with each start of
 * a server, a failover, and tables that a restore has created again. It needs no WAL function, which some services refuse.
 */
export const TIMELINE = `(((date_part('epoch', pg_postmaster_start_time()) * 1000000)::bigint + tableoid::bigint) % 2147483647)::int`;

/** Whether the row of the lease is still that of a fence. An expired lease is, until somebody takes it. */
export const isCurrent = ({ timeline, counter }: Fence): RawBuilder<boolean> =>
  sql`counter = ${counter} and timeline = ${timeline} and timeline = ${sql.raw(TIMELINE)}`;

import type { Table } from '#lib/model/evidence/evidence.ts';
import type { Ms } from '#lib/model/time.ts';

import { tableOf } from './inspection.ts';

/** A session of a database that is at work, or in a transaction. */
export interface ShownSession {
  readonly id: string;
  /** The sessions that it waits for. */
  readonly blockers: readonly string[];
  readonly user: string;
  /** Its application or host. */
  readonly client: string;
  /** What it does or waits for. */
  readonly state: string;
  /** That of its transaction, or else of its statement. */
  readonly ageMs: Ms;
  /** Without literals. */
  readonly statement: string;
}

interface Placed {
  /** Sessions that are alike and in the same place of a chain, the oldest first. */
  readonly same: readonly ShownSession[];
  readonly depth: number;
}

const MAX_DEPTH = 6;

/** The sessions that block others come first, each with those that wait for it below. The oldest of the rest follow. */
export const sessionTable = (sessions: readonly ShownSession[]): Table => {
  const oldest = sessions.toSorted((a, b) => b.ageMs - a.ageMs);
  const places = new Map(oldest.map(({ id }, i) => [id, i]));
  // A session also waits for all those before it in its queue. The oldest of them tells most.
  const parentOf = ({ blockers }: ShownSession): string | undefined =>
    oldest[Math.min(...blockers.map((id) => places.get(id) ?? Infinity))]?.id;
  const behind = Map.groupBy(oldest, parentOf);
  const placed = new Set<ShownSession>();
  const place = (level: readonly ShownSession[], depth: number): Placed[] => {
    const left = level.filter((each) => !placed.has(each));
    for (const each of left) placed.add(each);
    const groups = Map.groupBy(left, ({ id, user, client, state, statement }) =>
      JSON.stringify(behind.has(id) ? id : [user, client, state, statement]),
    );
    const blocks = ([first]: readonly ShownSession[]): number => Number(behind.has(first?.id ?? ''));
    return [...groups.values()]
      .sort((a, b) => blocks(b) - blocks(a))
      .flatMap((same) => [
        { same, depth },
        ...place(behind.get(same[0]?.id ?? '') ?? [], Math.min(MAX_DEPTH, depth + 1)),
      ]);
  };
  // Those in a deadlock all wait for somebody.
  const rows = [...place(behind.get(undefined) ?? [], 0), ...place(oldest, 0)];
  const table = tableOf(
    rows.map(({ same: [first, ...others] }) => ({
      session: `${first?.id}${others.length > 0 ? ` +${others.length}` : ''}`,
      user: first?.user,
      client: first?.client,
      state: first?.state,
      age: `${((first?.ageMs ?? 0) / 1000).toFixed(1)} s`,
      statement: first?.statement,
    })),
  );
  const depths = rows.slice(0, table.rows.length).map(({ depth }) => depth);
  return depths.some((depth) => depth > 0) ? { ...table, depths } : table;
};

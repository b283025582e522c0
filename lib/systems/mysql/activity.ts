import { OLDEST, rates, SESSION_STATES, sums } from '../activity.ts';
import type { Activity } from '../activity.ts';
import type { KeyChart } from '../key-charts.ts';

import type { NamedRow } from './channels.ts';
import { isClient, isCommitting, ownUserIn, waitsForRow, waitsForTable } from './sessions.ts';

export const ACTIVITY_CHARTS: readonly KeyChart[] = [
  SESSION_STATES,
  sums('chart.waits', ['lock', 'commit']),
  OLDEST,
  rates('chart.engine-transactions', ['commits', 'rollbacks']),
];

const largest = (rows: readonly NamedRow[], column: string): number =>
  rows.reduce((most, row) => Math.max(most, Number(row[column]) || 0), 0);

/**
 * What the listed sessions do, apart from ours.
 * @param transactions the rows of `TRANSACTIONS_QUERY`; null: it wasn't sent, so their age isn't known
 */
export const activityOf = (
  listed: readonly NamedRow[],
  transactions: readonly NamedRow[] | null,
): Activity => {
  const byId = new Map(transactions?.map((row) => [row.id, row]));
  const own = ownUserIn(listed);
  const clients = listed
    .filter((row) => isClient(row) && row.user !== own)
    .map((row): NamedRow => ({ ...row, ...byId.get(row.id) }));
  const active = clients.filter(({ command }) => command !== 'Sleep');
  return {
    active: active.length,
    idle: clients.length - active.length,
    lock: active.filter((row) => waitsForTable(row) || waitsForRow(row)).length,
    commit: active.filter(isCommitting).length,
    statement: largest(active, 'time'),
    transaction: transactions === null ? undefined : largest(clients, 'age'),
  };
};

import { numberAt } from '#lib/consensus/readings/json.ts';
import type { Body, Rules } from '#lib/consensus/readings/rules.ts';

import { activityRulesOf, rates, SESSION_STATES, sums, TRANSACTIONS } from '../activity.ts';
import type { Activity } from '../activity.ts';
import type { KeyChart } from '../key-charts.ts';

export const ACTIVITY_CHARTS: readonly KeyChart[] = [
  SESSION_STATES,
  sums('chart.waits', ['lock']),
  rates('chart.operations', ['reads', 'writes']),
  TRANSACTIONS,
];

const activityIn = (body: Body): Activity => {
  const at = (path: string): number | undefined => numberAt(body, `server.${path}`) ?? undefined;
  const sum = (...paths: string[]): number | undefined => {
    const found = paths.flatMap((path) => at(path) ?? []);
    return found.length === 0 ? undefined : found.reduce((total, each) => total + each);
  };
  const [open, busy] = [at('connections.current'), at('connections.active')];
  // Each driver and member keeps a `hello` waiting for news, which counts as active. So does our own request.
  const active =
    busy === undefined ? undefined : Math.max(0, busy - (at('connections.awaitingTopologyChanges') ?? 0) - 1);
  return {
    active,
    inTransaction: at('transactions.currentInactive'),
    idle: open === undefined || active === undefined ? undefined : open - active,
    lock: at('globalLock.currentQueue.total'),
    commits: at('transactions.totalCommitted'),
    rollbacks: at('transactions.totalAborted'),
    // Secondaries fetch the oplog with `getmore`.
    reads: at('opcounters.query'),
    writes: sum('opcounters.insert', 'opcounters.update', 'opcounters.delete'),
  };
};

/** Response to `serverStatus`. */
export const activity: Rules = activityRulesOf((body, measure) => activityIn(body)[measure]);

import { OLDEST_TRANSACTION, SESSION_STATES, sums, TRANSACTIONS } from '../activity.ts';
import { gauge } from '../key-charts.ts';
import type { KeyChart } from '../key-charts.ts';

import { SERIES } from './limits.ts';

export const ACTIVITY_CHARTS: readonly KeyChart[] = [
  SESSION_STATES,
  sums('chart.waits', ['lock', 'disk', 'replicas']),
  OLDEST_TRANSACTION,
  TRANSACTIONS,
];
export const SLOTS: KeyChart = gauge('chart.slots', SERIES.slots, { unit: 'bytes' });
export const UNARCHIVED: KeyChart = gauge('chart.unarchived', SERIES.unarchived, { unit: 'bytes' });

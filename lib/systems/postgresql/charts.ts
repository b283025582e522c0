import { gauge, LAG_BYTES, LOG_BYTES } from '../key-charts.ts';
import type { KeyChart } from '../key-charts.ts';

/** The last two need a login. */
export const CHARTS: readonly KeyChart[] = [
  LOG_BYTES,
  LAG_BYTES,
  gauge('chart.slots', 'quorate_postgresql_slot_retained_bytes', { unit: 'bytes' }),
  gauge('chart.unarchived', 'quorate_postgresql_unarchived_bytes', { unit: 'bytes' }),
];

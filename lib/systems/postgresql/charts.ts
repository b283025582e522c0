import { gauge, LAG_BYTES, LOG_BYTES } from '../key-charts.ts';
import type { KeyChart } from '../key-charts.ts';

import { SERIES } from './limits.ts';

/** The last two come from the read check, if it has a login. */
export const CHARTS: readonly KeyChart[] = [
  LOG_BYTES,
  LAG_BYTES,
  gauge('chart.slots', SERIES.slots, { unit: 'bytes' }),
  gauge('chart.unarchived', SERIES.unarchived, { unit: 'bytes' }),
];

import { gauge } from '../key-charts.ts';
import type { KeyChart } from '../key-charts.ts';

import { SERIES } from './limits.ts';

export const SLOTS: KeyChart = gauge('chart.slots', SERIES.slots, { unit: 'bytes' });
export const UNARCHIVED: KeyChart = gauge('chart.unarchived', SERIES.unarchived, { unit: 'bytes' });

import useSWR from 'swr';

import { readUnits } from '#lib/view/client/prometheus.ts';
import { NO_UNITS } from '#lib/view/format/measure.ts';
import type { DeclaredUnits } from '#lib/view/format/measure.ts';

const FRESH_MS = 60_000;

/** The units in the metadata of all metrics. None until they are loaded, or if they can't be. */
export const useUnits = (): DeclaredUnits =>
  useSWR('units', readUnits, { revalidateOnFocus: false, dedupingInterval: FRESH_MS }).data ?? NO_UNITS;

import useSWR from 'swr';

import { NO_UNITS } from '#lib/model/units/unit-of.ts';
import type { DeclaredUnits } from '#lib/model/units/unit-of.ts';
import { readUnits } from '#lib/view/client/prometheus.ts';

const FRESH_MS = 60_000;

/** The units in the metadata of all metrics. None until they are loaded, or if they can't be. */
export const useUnits = (): DeclaredUnits =>
  useSWR('units', readUnits, { revalidateOnFocus: false, dedupingInterval: FRESH_MS }).data ?? NO_UNITS;

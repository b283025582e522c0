import { createContext, use } from 'react';
import useSWR from 'swr';

import { NO_UNITS } from '#lib/model/units/unit-of.ts';
import type { DeclaredUnits } from '#lib/model/units/unit-of.ts';
import { readUnits } from '#lib/view/client/prometheus.ts';

const FRESH_MS = 60_000;

const GivenContext = createContext<DeclaredUnits | null>(null);
/** For an embed, whose readers may not read the metadata. */
export const UnitsProvider = GivenContext.Provider;

/** The units in the metadata of all metrics. None until they are loaded, or if they can't be. */
export const useUnits = (): DeclaredUnits => {
  const given = use(GivenContext);
  const { data } = useSWR(given === null ? 'units' : null, readUnits, {
    revalidateOnFocus: false,
    dedupingInterval: FRESH_MS,
  });
  return given ?? data ?? NO_UNITS;
};

import { selectorsIn } from '#lib/model/rules/selectors.ts';
import { SIGNAL_IDS, SIGNALS } from '#lib/model/rules/signals.ts';
import type { SignalId } from '#lib/model/rules/signals.ts';

/** Later metrics only divide or select the first. */
const measuredBy = (query: string): string | undefined => selectorsIn(query)[0]?.metric;

/** The signal that measures the same as the query of a chart; undefined: none does. */
export const sameSignal = (query: string): SignalId | undefined => {
  const metric = measuredBy(query);
  return SIGNAL_IDS.find((id) => measuredBy(SIGNALS[id].query('')) === metric);
};

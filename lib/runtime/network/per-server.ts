import type { Connector } from './connector.ts';
import { recentValues } from './recent-values.ts';

/**
 * Keeps one value for each server, which everything with the same connector shares.
 * @param create is called on first use, and again for a server that hasn't been used for long
 */
export const perServer = <Place extends readonly (string | number)[], Value extends object>(
  create: (connector: Connector, ...place: Place) => Value,
): ((connector: Connector, ...place: Place) => Value) => {
  const all = new WeakMap<Connector, ReturnType<typeof recentValues<Value>>>();
  return (connector, ...place) => {
    const byPlace = all.get(connector) ?? recentValues<Value>();
    all.set(connector, byPlace);
    return byPlace.memo(place.join(' '), { context: () => create(connector, ...place) });
  };
};

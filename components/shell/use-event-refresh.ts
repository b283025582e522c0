import type { Ms } from '#lib/model/time.ts';

import { useSnapshot } from './live.ts';

const CALM_MS: Ms = 60_000;

/**
 * How often to read data that only changes with events. The live stream reports those, so while it is connected and
 * reports none, the server is hardly asked.
 */
export const useEventRefresh = (refreshMs: Ms): Ms => {
  const { at, receivedAt, events } = useSnapshot();
  const [newest] = events;
  const isCalm = newest === undefined || Date.parse(at ?? '') - Date.parse(newest.at) > 3 * refreshMs;
  return receivedAt && isCalm ? CALM_MS : refreshMs;
};

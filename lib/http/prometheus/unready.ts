/** Once the store has been ready, it isn't checked again: routes report later errors in their own envelope. */
let wasReady = false;

/** Whether `unready` has found the store ready. */
export const hasBeenReady = (): boolean => wasReady;

/** Tells how far the start is, so it must answer before its end. */
const PROGRESS = '/api/v1/status/walreplay';

/**
 * The plain-text response that every route of the Prometheus API gives until the store is ready, as in Prometheus.
 * @param isReady whether the store is ready now
 * @returns null if the route may respond
 */
export const unready = async (pathname: string, isReady: () => Promise<boolean>): Promise<string | null> => {
  if (wasReady || !pathname.startsWith('/api/v1/') || pathname === PROGRESS) return null;
  wasReady = await isReady().catch(() => false); // the data thread doesn't respond yet
  return wasReady ? null : 'Service Unavailable';
};

import type { Ms } from '../time.ts';

export const CERTIFICATE_METRIC = 'quorate_certificate_expiry_timestamp_seconds';

/** When the certificates of a connection expire, by the wall clock. */
export interface Expiries {
  /** The earliest in the server's chain, including its authority. */
  readonly server: Ms;
  /** Null: we showed none. */
  readonly client: Ms | null;
}

const RECONNECT_MS: Ms = 60_000;
/** A member may load a bad certificate while it runs. Then no client can write, so the verdict can't wait a minute. */
export const MEMBER_RECONNECT_MS: Ms = 5000;

/** Whether to replace a TLS connection. It outlives its certificates, while no other client can connect anymore. */
export const needsHandshake = (
  ageMs: Ms,
  expiries: Expiries | undefined,
  wall: Ms,
  maxAgeMs: Ms = RECONNECT_MS,
): boolean => {
  const expiry = Math.min(expiries?.server ?? Infinity, expiries?.client ?? Infinity) + 1000; // its last second is valid
  return ageMs >= maxAgeMs || (wall >= expiry && wall - ageMs < expiry);
};

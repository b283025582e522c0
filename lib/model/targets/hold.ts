import { z } from 'zod';

/** Why a request that was due wasn't sent, and until when. */
export const HoldSchema = z.object({
  /**
   * - `overdue`: the same request has timed out, and the server may still be working on it.
   * - `busy`: another request has, so nothing is known about this one.
   * - `refused`: the server has turned it away, as with 403, 429, or 404 where it has worked before.
   * - `absent`: the server has never had this endpoint.
   * - `too-large`: its response is too large to read.
   * - `login`: the server has refused our credentials.
   * - `ban`: the server counts our failed handshakes towards a ban.
   */
  reason: z.enum(['overdue', 'busy', 'refused', 'absent', 'too-large', 'login', 'ban']),
  /** When the wait ends at the latest, in milliseconds from the moment at which the request was held back. */
  remainingMs: z.number(),
});
export type Hold = Readonly<z.infer<typeof HoldSchema>>;

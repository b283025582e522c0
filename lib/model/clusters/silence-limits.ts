import { z } from 'zod';

/** The silences at which the state of a node changes, with what its detector has learned so far. */
export const SilenceLimitsSchema = z.object({
  /** The usual time between two heartbeats. */
  usualMs: z.number(),
  suspectMs: z.number(),
  downMs: z.number(),
  /** φ after `downMs`. It differs from `downLimit` unless φ decides. */
  downPhi: z.number(),
  downBy: z.enum(['phi', 'max-silence', 'confirmation', 'minimum']),
});
export type SilenceLimits = z.infer<typeof SilenceLimitsSchema>;

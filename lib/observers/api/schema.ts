import { z } from 'zod';

const observer = z.object({
  name: z.string(),
  /** False: targets name it, but it was never added, or was removed. */
  hasToken: z.boolean(),
  isSilent: z.boolean(),
  /** Of its last report; null: there was none since the server started. */
  ageMs: z.number().nullable(),
  /** The clusters and jobs that it probes. */
  targets: z.array(z.string()),
});
export type ObserverDto = z.infer<typeof observer>;
export const ObserversSchema = z.object({
  observers: z.array(observer),
  /** The systems that they can probe. */
  systems: z.array(z.object({ id: z.string(), name: z.string() })),
});

const hearing = z.object({ observer: z.string(), node: z.string(), hears: z.boolean().nullable() });
export type HearingDto = z.infer<typeof hearing>;
export const HearingsSchema = z.object({ hearings: z.array(hearing) });

import { z } from 'zod';

import { instant } from '#lib/http/schema.ts';

const FAULT_KINDS = [
  'kill',
  'stop',
  'continue',
  'restart',
  'partition',
  'slow',
  'drop',
  'skew',
  'disk-full',
  'disk-stall',
  'damage',
  'disk-fill',
] as const;
export const FaultRequestSchema = z.object({
  kind: z.enum(FAULT_KINDS),
  node: z.string(),
  /** A member, or `monitor`; absent: all others. */
  peer: z.string().optional(),
  direction: z.enum(['both', 'to', 'from']).optional(),
  /** Milliseconds for `slow` and `skew`, a percentage for `drop`, seconds for `disk-fill`; absent: a default. */
  value: z.number().optional(),
});
export type FaultRequest = z.infer<typeof FaultRequestSchema>;
const FaultSchema = FaultRequestSchema.extend({ id: z.string(), at: instant });
const demoMember = z.object({
  node: z.string(),
  pid: z.number().nullable(),
  address: z.string(),
  zone: z.string(),
  alive: z.boolean(),
});
export const DemoSchema = z.object({
  groups: z.array(z.object({ id: z.string(), members: z.array(demoMember) })),
  services: z.array(demoMember),
  faults: z.array(FaultSchema),
});
export type DemoDto = z.infer<typeof DemoSchema>;

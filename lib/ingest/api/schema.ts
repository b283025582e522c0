import { z } from 'zod';

import { PUSH_FORMATS, PUSH_LOSSES } from '#lib/model/push-loss.ts';

/** `GET /api/pushes`: what applications have sent since the start. */
export const PushesSchema = z.object({
  formats: z.array(
    z.object({
      format: z.enum(PUSH_FORMATS),
      /** Spans or log lines. */
      accepted: z.number(),
      /** What wasn't stored, by the reason. Depending on it, these are spans, lines or whole requests. */
      lost: z.array(z.object({ reason: z.enum(PUSH_LOSSES), count: z.number() })),
    }),
  ),
  /** Spans that were left out by `storage.traces.max_per_second`. */
  sampledOut: z.number(),
  /** Parts of stored traces and logs that can't be read. */
  damages: z.array(z.string()),
  /** Where else data comes from than the address of the pages. */
  listeners: z.array(
    z.object({
      protocol: z.string(),
      address: z.string(),
      /** Why nothing can arrive; null: it can. `insecure`: other machines could push, which needs `--insecure`. */
      error: z.string().nullable(),
      /** How many messages of a Kafka topic weren't read yet; null: unknown, or it isn't one. */
      lag: z.number().nullable(),
    }),
  ),
  /** The servers of `forward`. Numbers are spans or log lines. */
  destinations: z.array(
    z.object({
      kind: z.enum(['traces', 'logs']),
      name: z.string(),
      url: z.string(),
      sent: z.number(),
      waiting: z.number(),
      /** What the server refused, and what was too much to keep. */
      dropped: z.number(),
      /** Why the last request failed, or else the last refusal; null: neither. */
      error: z.string().nullable(),
    }),
  ),
});

import { z } from 'zod';

import { instant } from '#lib/http/schema.ts';

export const MAX_NODE_NAME = 200;
const heartbeatBody = {
  incarnation: z.string().max(200).optional(),
  seq: z.number().int().nonnegative().optional(),
  sentAt: instant.optional(),
  intervalMs: z.number().positive().max(86_400_000).optional(),
  labels: z
    .record(z.string(), z.string().max(1024))
    .refine(
      (labels) => JSON.stringify(labels).length <= 4096,
      'all labels of a node are 4096 characters at most',
    )
    .optional(),
};
export const HeartbeatSchema = z.object(heartbeatBody);
export const HeartbeatBatchSchema = z
  .array(z.object({ node: z.string().min(1).max(MAX_NODE_NAME), ...heartbeatBody }))
  .max(10_000);
export type PushedHeartbeat = z.infer<typeof HeartbeatSchema>;
export const HeartbeatBatchAnswerSchema = z.object({
  accepted: z.number(),
  rejected: z.array(z.object({ index: z.number(), code: z.string(), message: z.string() })),
});

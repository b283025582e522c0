import { z } from 'zod';

/** `GET /api/v1/targets`, in Prometheus's format (Prometheus documentation, "HTTP API", Targets). */
export const TargetsSchema = z.object({
  status: z.literal('success'),
  data: z.object({
    activeTargets: z.array(
      z.object({
        discoveredLabels: z.record(z.string(), z.string()),
        labels: z.record(z.string(), z.string()),
        scrapePool: z.string(),
        scrapeUrl: z.string(),
        globalUrl: z.string(),
        lastError: z.string(),
        lastScrape: z.string(),
        lastScrapeDuration: z.number(),
        /** Only for past times. */
        lastScrapeSamples: z.number().nullable().optional(),
        health: z.enum(['up', 'down', 'unknown']),
        scrapeInterval: z.string(),
        scrapeTimeout: z.string(),
      }),
    ),
    droppedTargets: z.array(
      z.object({
        discoveredLabels: z.record(z.string(), z.string()),
        scrapePool: z.string(),
        /** Absent: a relabeling rule dropped it. */
        error: z.string().optional(),
      }),
    ),
    /** Null if only active targets were requested. */
    droppedTargetCounts: z.record(z.string(), z.number()).nullable(),
  }),
});
export type TargetsDto = z.infer<typeof TargetsSchema>;

/** `GET /api/v1/targets/relabel_steps`, in Prometheus's format. */
export const RelabelStepsSchema = z.object({
  status: z.literal('success'),
  data: z.object({
    steps: z.array(
      z.object({
        rule: z.object({
          source_labels: z.array(z.string()).optional(),
          separator: z.string(),
          regex: z.string(),
          modulus: z.number().optional(),
          target_label: z.string().optional(),
          replacement: z.string(),
          action: z.string(),
        }),
        output: z.record(z.string(), z.string()),
        keep: z.boolean(),
      }),
    ),
  }),
});
export type RelabelStepsDto = z.infer<typeof RelabelStepsSchema>;

/** `GET /api/remote-writes`: the servers of `remote_write`. */
export const RemoteWritesSchema = z.object({
  destinations: z.array(
    z.object({
      name: z.string(),
      url: z.string(),
      /** The version of the protocol that the server understands. */
      version: z.number(),
      /** Everything before has been accepted or refused. */
      sentUntil: z.string(),
      behindMs: z.number(),
      /** Why the last request failed; null: it was accepted. */
      error: z.string().nullable(),
      samples: z.number(),
      /** Samples that the server refused. */
      failed: z.number(),
      /** Late samples that were forgotten because there were too many. */
      dropped: z.number(),
    }),
  ),
});

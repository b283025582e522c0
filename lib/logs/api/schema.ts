import { z } from 'zod';

import { instant } from '#lib/http/schema.ts';
import { TraceSummarySchema, UnreadSchema } from '#lib/traces/api/schema.ts';

/** Schemas of `/api/logs…`. */

/** As `LEVELS` in `lib/logs/level.ts`. */
const LogLevelSchema = z.enum(['critical', 'error', 'warn', 'info', 'debug', 'trace', 'unknown']);
export type LogLevel = z.infer<typeof LogLevelSchema>;

const LogLineSchema = z.object({
  /** Unique among all lines. */
  id: z.string(),
  at: instant,
  level: LogLevelSchema,
  line: z.string(),
  service: z.string(),
  node: z.string().nullable(),
  traceId: z.string().nullable(),
  spanId: z.string().nullable(),
  /** Labels of the stream, then what only this line has. */
  fields: z.array(z.object({ name: z.string(), value: z.string() })),
});
export type LogLineDto = z.infer<typeof LogLineSchema>;

export const LogLinesSchema = z.object({
  from: instant,
  to: instant,
  /** The search in LogQL. */
  expression: z.string(),
  /** Newest first. */
  lines: z.array(LogLineSchema),
  hasMore: z.boolean(),
  /** Whether any line was ever received. */
  isEmpty: z.boolean(),
  elapsedMs: z.number(),
  unread: UnreadSchema,
});
export type LogLinesDto = z.infer<typeof LogLinesSchema>;

export const LogVolumeSchema = z.object({
  from: instant,
  to: instant,
  stepMs: z.number(),
  /** The most severe first; one count for each step. */
  levels: z.array(z.object({ level: LogLevelSchema, counts: z.array(z.number()) })),
});
export type LogVolumeDto = z.infer<typeof LogVolumeSchema>;

const LogPatternSchema = z.object({
  /** `<_>` stands for what differs. */
  pattern: z.string(),
  level: LogLevelSchema,
  lines: z.number(),
  counts: z.array(z.number()),
  example: z.string(),
  nodes: z.array(z.string()),
  services: z.array(z.string()),
  firstSeen: instant,
  /** `new`: not in the time before. `more`: much more often than before. `only`: only one of several nodes has it. */
  reason: z.enum(['new', 'more', 'only']).nullable(),
  /** A search that finds its lines. */
  search: z.string(),
});
export type LogPatternDto = z.infer<typeof LogPatternSchema>;

/** What stands out comes first, then the most frequent ones. */
export const LogPatternsSchema = z.object({ patterns: z.array(LogPatternSchema) });

export const LogFacetsSchema = z.object({
  /** The most frequent values of labels. */
  facets: z.array(
    z.object({ label: z.string(), values: z.array(z.object({ value: z.string(), lines: z.number() })) }),
  ),
});
export type LogFacetsDto = z.infer<typeof LogFacetsSchema>;

export const LogTailSchema = z.object({
  /** Newest first. */
  lines: z.array(LogLineSchema),
  cursor: z.string(),
  /** Left out because there were too many. */
  dropped: z.number(),
});

const requests = z.object({
  failed: z.number(),
  total: z.number(),
  /** Only the newest ones are counted. */
  hasMore: z.boolean(),
});

/** What traces and logs say about a node in a range of time. */
export const NodeSignalsSchema = z.object({
  from: instant,
  to: instant,
  /** Requests that crossed or called the node, also if it didn't respond. */
  requests: requests.extend({ before: requests }),
  /** Those with errors: where most of them reached the caller comes first, then the newest. */
  failed: z.array(TraceSummarySchema),
  /** Its own lines, newest first. */
  lines: z.array(LogLineSchema),
  /** Warnings and errors of others that name it, newest first. */
  aboutIt: z.array(LogLineSchema),
});
export type NodeSignalsDto = z.infer<typeof NodeSignalsSchema>;

export const SendersSchema = z.object({
  /** What sent most, those without a node first. */
  senders: z.array(
    z.object({
      name: z.string(),
      service: z.string(),
      node: z.string().nullable(),
      spans: z.number(),
      lines: z.number(),
    }),
  ),
  /** Since the start: how many there were, and how many of them belong to a node. */
  spans: z.object({ total: z.number(), ofNodes: z.number() }),
  lines: z.object({ total: z.number(), ofNodes: z.number() }),
  aliases: z.array(z.object({ name: z.string(), node: z.string() })),
});
export const AliasRequestSchema = z.object({
  name: z.string().min(1).max(1000),
  /** Null removes the assignment. */
  node: z.string().nullable(),
});

import { z } from 'zod';

import { instant } from '#lib/http/schema.ts';

/** Schemas of `/api/traces…`. Durations are milliseconds with all digits that were received, down to nanoseconds. */

/** Servers of `read_from` that couldn't be read, so that what they have is missing. */
export const UnreadSchema = z.array(z.object({ name: z.string(), error: z.string() }));

const party = {
  service: z.string(),
  /** The id of the monitored node that it ran on, or else how it names itself. */
  node: z.string().nullable(),
};
const PartySchema = z.object(party);
export type PartyDto = z.infer<typeof PartySchema>;

export const TraceSummarySchema = z.object({
  id: z.string(),
  startedAt: instant,
  durationMs: z.number(),
  /** The first operation, or the earliest one if the first wasn't received. */
  root: z.object({ service: z.string(), name: z.string(), isReceived: z.boolean() }),
  spans: z.number(),
  errors: z.number(),
  services: z.array(z.object({ name: z.string(), errors: z.number() })),
  nodes: z.array(z.string()),
});
export type TraceSummaryDto = z.infer<typeof TraceSummarySchema>;

export const TracesSchema = z.object({
  from: instant,
  to: instant,
  /** The search ended here, because it had found enough: earlier traces may match, too. */
  searchedFrom: instant,
  traces: z.array(TraceSummarySchema),
  /** What most of the errors among them point to; null: unknown, or there are none. */
  worst: z
    .object({ caller: PartySchema.nullable(), callee: PartySchema, failed: z.number(), of: z.number() })
    .nullable(),
  /** Whether any trace was ever received. */
  isEmpty: z.boolean(),
  unread: UnreadSchema,
});
export type TracesDto = z.infer<typeof TracesSchema>;

export const TraceNamesSchema = z.object({
  services: z.array(z.string()),
  /** Of the selected service. */
  operations: z.array(z.string()),
  attributes: z.array(z.string()),
});

export const LatencySchema = z.object({
  from: instant,
  to: instant,
  stepMs: z.number(),
  cells: z.array(
    z.object({
      at: z.number(),
      minMs: z.number(),
      maxMs: z.number(),
      spans: z.number(),
      errors: z.number(),
      traceId: z.string(),
    }),
  ),
});
export type LatencyDto = z.infer<typeof LatencySchema>;

export const DifferencesSchema = z.object({
  /** How many spans are in the selected area, and how many aren't. */
  inside: z.number(),
  outside: z.number(),
  differences: z.array(
    z.object({ key: z.string(), value: z.string(), inside: z.number(), outside: z.number() }),
  ),
});
export type DifferencesDto = z.infer<typeof DifferencesSchema>;

const EvidenceSchema = z.object({
  ...party,
  span: z.string(),
  name: z.string(),
  shows: z.enum(['failed', 'gave-up', 'no-span', 'responded', 'rejected', 'took', 'away', 'began-late']),
  ms: z.number().nullable(),
});
export type EvidenceDto = z.infer<typeof EvidenceSchema>;

const HopSchema = z.object({
  problem: z.enum(['error', 'no-response', 'call', 'rejected', 'lost-response', 'slow']),
  caller: PartySchema.nullable(),
  callee: PartySchema,
  /** The span that shows the problem. */
  span: z.string(),
  name: z.string(),
  ms: z.number().nullable(),
  /** From 0 to 1. */
  confidence: z.number(),
  /** What leads there, from the outside to the inside. */
  evidence: z.array(EvidenceSchema),
});

export const TraceSchema = z.object({
  id: z.string(),
  /** Changes when more spans arrive. */
  version: z.number(),
  root: z.object({ service: z.string(), name: z.string() }).nullable(),
  startedAt: instant,
  durationMs: z.number(),
  /** When the request was handled, since the start of the trace. Other spans may begin before it or end after it. */
  request: z.object({ fromMs: z.number(), toMs: z.number() }),
  /** Rows of the waterfall: spans, and parents that weren't received. */
  rows: z.number(),
  spans: z.number(),
  errors: z.number(),
  /** `recovered`: calls failed, but the request didn't. `unknown`: its first span wasn't received. */
  outcome: z.enum(['failed', 'recovered', 'ok', 'unknown']),
  /** The most likely cause first. */
  hops: z.array(HopSchema),
  unread: UnreadSchema,
  /** What the request waited for, the longest first. */
  waits: z.array(z.object({ ...party, ms: z.number(), share: z.number() })),
  services: z.array(z.string()),
  nodes: z.array(
    z.object({
      node: z.string(),
      spans: z.number(),
      /** By how much its times are corrected, and how far the corrected ones may be off. */
      clock: z.object({ shiftMs: z.number(), errorMs: z.number() }).nullable(),
    }),
  ),
  /** How many spans ran during each equal part of the time, and how many of them caused an error. */
  activity: z.array(z.object({ running: z.number(), failed: z.number() })),
});
export type TraceDto = z.infer<typeof TraceSchema>;

const TraceRowSchema = z.object({
  ...party,
  row: z.number(),
  span: z.string(),
  /** The row of its parent. */
  parent: z.number().nullable(),
  depth: z.number(),
  /** How many of the following rows are below it. */
  descendants: z.number(),
  name: z.string(),
  kind: z.enum(['unspecified', 'internal', 'server', 'client', 'producer', 'consumer']),
  /** Since the start of the trace. */
  fromMs: z.number().nullable(),
  toMs: z.number().nullable(),
  isFailed: z.boolean(),
  /** Only its id is known, from its children. */
  isMissing: z.boolean(),
  /** When the request waited for this span and none of its children. */
  waits: z.array(z.tuple([z.number(), z.number()])),
});
export type TraceRowDto = z.infer<typeof TraceRowSchema>;

export const TraceRowsSchema = z.object({ version: z.number(), rows: z.array(TraceRowSchema) });

const attributes = z.array(z.object({ key: z.string(), value: z.string() }));

export const SpanSchema = z.object({
  row: TraceRowSchema,
  startedAt: instant,
  /** While none of its children ran. */
  exclusiveMs: z.number().nullable(),
  status: z.string(),
  attributes,
  resource: attributes,
  scope: z.string(),
  events: z.array(z.object({ ms: z.number().nullable(), name: z.string(), attributes })),
  links: z.array(z.object({ traceId: z.string(), spanId: z.string(), attributes })),
  /** Left out by the sender. */
  dropped: z.object({ attributes: z.number(), events: z.number(), links: z.number() }),
});
export type SpanDto = z.infer<typeof SpanSchema>;

export const FoundSpansSchema = z.object({ rows: z.array(z.number()), count: z.number() });

export const TraceComparisonSchema = z.object({
  others: z.number(),
  steps: z.array(
    z.object({
      depth: z.number(),
      service: z.string(),
      name: z.string(),
      row: z.number().nullable(),
      ms: z.number().nullable(),
      /** The median of the others. */
      usualMs: z.number().nullable(),
      /** The share of the others that have it. */
      share: z.number(),
    }),
  ),
});
export type TraceComparisonDto = z.infer<typeof TraceComparisonSchema>;

/** `GET /api/traces/storage`: the disk space of the stored spans. */
export const SpanStorageSchema = z.object({
  spans: z.number(),
  bytes: z.number(),
  /** The largest ones first. Those of attributes begin with a dot. */
  columns: z.array(z.object({ name: z.string(), bytes: z.number() })),
});

import { z } from 'zod';

import type { Frozen } from '../frozen.ts';

/** What is kept with an incident. It has the words of members, so it never goes into a message, a panel or a status page. */

/** What an inspection asks about. The message `found.inspection` has its title. */
export const INSPECTIONS = [
  'sessions',
  'connections',
  'storage',
  'threads',
  'slow',
  'replication',
  'slots',
  'members',
  'data',
  'groups',
  'health',
  'errors',
  'settings',
] as const;
export type InspectionName = (typeof INSPECTIONS)[number];

export const TableSchema = z.object({
  /** As the system calls them. */
  columns: z.array(z.string()),
  rows: z.array(z.array(z.string())),
  /** For a chain of sessions: how many others each row waits behind. It waits for the nearest row above that has fewer. */
  depths: z.array(z.number()).optional(),
  /** How many rows are left out. */
  more: z.number(),
});
export type Table = Frozen<z.infer<typeof TableSchema>>;

export const AnswerSchema = z.object({
  node: z.string(),
  /** One of `INSPECTIONS`. Later releases may store others. */
  inspection: z.string(),
  /** How a person would ask the same. */
  command: z.string(),
  /** `denied`: Quorate lacks a permission. `held`: it wasn't asked, because the member has requests to answer already. */
  outcome: z.enum(['answered', 'denied', 'failed', 'held']),
  table: TableSchema.optional(),
  /** It shows a fault or a blocking chain. */
  isTelling: z.literal(true).optional(),
  error: z.string().optional(),
  /** The statement or rule that gives the missing permission. */
  grant: z.string().optional(),
});
export type Answer = Frozen<z.infer<typeof AnswerSchema>>;

/** The lines of a member's log that have the same wording. */
export const QuoteSchema = z.object({
  node: z.string(),
  /** The first of them, without secrets and literals. */
  line: z.string(),
  count: z.number(),
  firstAt: z.number(),
  lastAt: z.number(),
  source: z.enum(['store', 'system', 'kubernetes']),
  /** The fault that it names. */
  fault: z.string().optional(),
  /** It was logged while the cluster worked, too. */
  isOld: z.literal(true).optional(),
});
export type Quote = Frozen<z.infer<typeof QuoteSchema>>;

/** A setting that isn't the same on all members. */
export const DifferenceSchema = z.object({
  name: z.string(),
  /** A null value is that of a secret. */
  values: z.array(z.object({ value: z.string().nullable(), nodes: z.array(z.string()) })),
});
export type Difference = Frozen<z.infer<typeof DifferenceSchema>>;

/** How much of a lost primary's log each replica has. Positions are in `unit`, and too large for numbers. */
export const SuccessionSchema = z.object({
  primary: z.string(),
  unit: z.string(),
  /** Its position when it was last read; null: it never was. */
  position: z.string().nullable(),
  /** The one that has the most is first. `missing`: what it lacks of that position. */
  replicas: z.array(
    z.object({ node: z.string(), position: z.string(), missing: z.number().nullable(), isFit: z.boolean() }),
  ),
  /** The replicas that can't be read, and may have more. */
  unread: z.array(z.string()),
});
export type Succession = Frozen<z.infer<typeof SuccessionSchema>>;

/** The detail of the event `evidence.found`. A part is absent if nothing was read for it that time. */
export const FoundSchema = z.object({
  answers: z.array(AnswerSchema).optional(),
  quotes: z.array(QuoteSchema).optional(),
  /** The members whose log no source has. */
  unlogged: z.array(z.string()).optional(),
  differences: z.array(DifferenceSchema).optional(),
  succession: SuccessionSchema.optional(),
  /** The settings that a finding names. */
  named: z.array(z.string()).optional(),
});
export type Found = Frozen<z.infer<typeof FoundSchema>>;

/** The detail of the event `member.changed`. */
export const ChangeSchema = z.object({
  what: z.enum(['version', 'image', 'setting']),
  /** That of the setting or the container. */
  name: z.string(),
  /** Both are null for a secret. Empty: it wasn't set. */
  from: z.string().nullable(),
  to: z.string().nullable(),
  /** When the old value was last read. */
  after: z.number(),
});
export type Change = Frozen<z.infer<typeof ChangeSchema>>;

export interface LogLine {
  /** Wall clock. */
  readonly at: number;
  readonly line: string;
  /** Whether its source calls it a warning or worse. Absent: only its text tells. */
  readonly level?: 'critical' | 'error' | 'warn' | undefined;
}

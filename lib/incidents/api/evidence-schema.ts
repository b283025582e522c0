import { z } from 'zod';

import { instant } from '#lib/http/schema.ts';
import {
  AnswerSchema,
  ChangeSchema,
  DifferenceSchema,
  QuoteSchema,
  SuccessionSchema,
} from '#lib/model/evidence/evidence.ts';

/** What Quorate has found by looking closer at one cluster. Its texts come from members, and may contain anything. */
export const EvidenceSchema = z.object({
  cluster: z.string(),
  /** What the members have answered: the first time, the most telling one and the last two. Oldest first. */
  looks: z.array(z.object({ at: instant, actor: z.string().nullable(), answers: z.array(AnswerSchema) })),
  /** The index of the most telling look. */
  best: z.number(),
  /** The new warnings and errors in the members' logs. */
  quotes: z.array(QuoteSchema.extend({ firstAt: instant, lastAt: instant })),
  /** The members whose log Quorate doesn't have. */
  unlogged: z.array(z.string()),
  /** From an hour before the incident on. Each happened between `after` and `at`. `isNamed`: a finding names that setting. */
  changes: z.array(
    ChangeSchema.extend({ after: instant, at: instant, nodes: z.array(z.string()), isNamed: z.boolean() }),
  ),
  differences: z.array(DifferenceSchema),
  /** Null: no primary was lost. */
  succession: SuccessionSchema.extend({ at: instant }).nullable(),
});
export type EvidenceDto = z.infer<typeof EvidenceSchema>;

export const LookAgainSchema = z.object({
  /** 0: it has begun. Otherwise, its members were asked just now, and may be again after this time. */
  waitMs: z.number(),
});
export type LookAgainDto = z.infer<typeof LookAgainSchema>;

import { z } from 'zod';

import { MAX_ROWS } from '../answer.ts';

/** Arguments that several tools have. The routes check what they mean. */

export const NAME = z.string().min(1).max(300);
export const CLUSTER = NAME.optional().describe('The id of a cluster. Absent: all that you may read.');
export const EXPRESSION = z.string().max(4000);

export const time = (meaning: string): z.ZodOptional<z.ZodString> =>
  z.string().max(40).optional().describe(`${meaning} In RFC 3339, such as 2026-01-31T12:00:00Z.`);

export const limit = (standard: number): z.ZodDefault<z.ZodInt> =>
  z.int().min(1).max(MAX_ROWS).default(standard).describe('How many at most.');

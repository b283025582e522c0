import { z } from 'zod';

import type { QuantityFault } from '../units/parse-quantity.ts';

/** A value that is probably a mistake, but must not stop a start, because a release has accepted it. */
export interface Doubt {
  readonly message: string;
  /** What is used instead, written so that it raises no doubt. */
  readonly usedAs: string;
}

/** Adds an issue that `parseKeys` turns into a warning. */
export const doubt = (context: z.RefinementCtx, found: Doubt, path: readonly string[] = []): never => {
  context.addIssue({ code: 'custom', path: [...path], message: found.message, params: { doubt: found } });
  return z.NEVER;
};

export const doubtIn = (issue: z.core.$ZodIssue): Doubt | undefined =>
  issue.code === 'custom' ? issue.params?.doubt : undefined;

export const ambiguous = (written: string, usedAs: string, other: string): Doubt => ({
  message: `${written} is ambiguous, and is read as ${usedAs}; write ${usedAs} or ${other}`,
  usedAs,
});

/** Refuses a text that is no quantity. @param message what to say, unless it has two meanings */
export const refuse = (
  context: z.RefinementCtx,
  read: QuantityFault | number,
  message: string,
  path: readonly string[] = [],
): never => {
  context.addIssue({
    code: 'custom',
    path: [...path],
    message:
      typeof read !== 'number' && read.fault === 'ambiguous'
        ? `is ambiguous; write ${read.one} or ${read.other}`
        : message,
  });
  return z.NEVER;
};

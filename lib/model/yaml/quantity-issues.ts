import { z } from 'zod';

import type { QuantityFault } from '../units/parse-quantity.ts';

/** Why a text is no quantity. @param otherwise what to say, unless it has two meanings */
export const faultText = (read: QuantityFault | number, otherwise: string): string =>
  typeof read !== 'number' && read.fault === 'ambiguous'
    ? `is ambiguous; write ${read.one} or ${read.other}`
    : otherwise;

/** Refuses a text that is no quantity. @param message what to say, unless it has two meanings */
export const refuse = (context: z.RefinementCtx, read: QuantityFault | number, message: string): never => {
  context.addIssue({ code: 'custom', message: faultText(read, message) });
  return z.NEVER;
};

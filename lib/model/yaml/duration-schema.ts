import { z } from 'zod';

import { readSpan } from '../units/parse-quantity.ts';
import { refuse } from './quantity-issues.ts';

/** A duration as Prometheus or people write it, converted to milliseconds. */
export const duration = z.union([z.string(), z.number()]).transform((value, context) => {
  const ms = readSpan(String(value));
  return typeof ms === 'number'
    ? ms
    : refuse(context, ms, `isn’t a valid duration: ${String(value)}. Examples: 15s, 1m30s, 500ms`);
});
export const positive = duration.refine((ms) => ms > 0, { message: 'must be longer than 0' });

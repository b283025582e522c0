import { z } from 'zod';

import { rounded } from '../units/exact.ts';
import { parseQuantity } from '../units/parse-quantity.ts';
import { refuse } from './quantity-issues.ts';

/**
 * Schemas for settings that come from YAML as they were written, or from elsewhere with their type. Only the schema of a
 * key knows whether `1.10` is a number or a version.
 */

/** The words of YAML 1.1, which Prometheus and Alertmanager read. */
const FLAGS: ReadonlyMap<string, boolean> = new Map([
  ...['true', 'yes', 'on', 'y'].map((word) => [word, true] as const),
  ...['false', 'no', 'off', 'n'].map((word) => [word, false] as const),
]);

export const flag = z.union([z.boolean(), z.string()]).transform((value, context) => {
  const found = typeof value === 'boolean' ? value : FLAGS.get(value.trim().toLowerCase());
  if (found !== undefined) return found;
  context.addIssue({ code: 'custom', message: 'must be true or false' });
  return z.NEVER;
});

/** A number as YAML writes it, such as `0.5`, `1e3` or `10_000`; null: the text is none. */
export const plainNumber = (text: string): number | null => {
  const number = text.trim() === '' ? Number.NaN : Number(text.replaceAll('_', ''));
  return Number.isNaN(number) ? null : number;
};

/** @param schema what the number must be like */
export const numeric = (schema: z.ZodNumber) =>
  z
    .union([z.number(), z.string()])
    .transform((value, context) => {
      if (typeof value === 'number') return value;
      const [plain, read] = [plainNumber(value), parseQuantity(value, '')];
      if (typeof read === 'number') return plain ?? read;
      if (plain === null) return refuse(context, read, 'must be a number');
      if (read.fault !== 'ambiguous' || !schema.safeParse(Number(read.one)).success) return plain;
      return refuse(context, read, '');
    })
    .pipe(schema);

/** A share in percent, with or without the sign. @param schema what the number must be like */
export const percentage = (schema: z.ZodNumber) =>
  z
    .union([z.number(), z.string()])
    .transform((value, context) => {
      if (typeof value === 'number') return value;
      const read = plainNumber(value) ?? parseQuantity(value, 'percent');
      if (typeof read !== 'number') return refuse(context, read, 'must be a percentage, such as 90%');
      const mayBeFraction = read > 0 && read < 1 && /\d\s*$/.test(value);
      return mayBeFraction
        ? refuse(context, { fault: 'ambiguous', one: `${read}%`, other: `${rounded(read * 100)}%` }, '')
        : read;
    })
    .pipe(schema);

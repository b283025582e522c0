import { z } from 'zod';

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
  const found = typeof value === 'boolean' ? value : FLAGS.get(value.toLowerCase());
  if (found !== undefined) return found;
  context.addIssue({ code: 'custom', message: 'must be true or false' });
  return z.NEVER;
});

/** @param schema what the number must be like */
export const numeric = (schema: z.ZodNumber) =>
  z
    .union([z.number(), z.string()])
    .transform((value, context) => {
      const text = String(value).replaceAll('_', '');
      const number = text.trim() === '' ? Number.NaN : Number(text);
      if (!Number.isNaN(number)) return number;
      context.addIssue({ code: 'custom', message: 'must be a number' });
      return z.NEVER;
    })
    .pipe(schema);

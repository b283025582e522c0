import type { z } from 'zod';

/**
 * The valid entries of a list that a server sent. Each of the others is reported.
 * @param what the list, for messages
 * @throws Error if it is no list
 */
export const validEntries = <T>(
  schema: z.ZodType<T>,
  list: unknown,
  what: string,
  report: (error: string) => void,
): T[] => {
  if (!Array.isArray(list)) throw new Error(`${what}: the response is no list`);
  return list.flatMap((entry: unknown, i) => {
    const read = schema.safeParse(entry);
    if (read.success) return [read.data];
    const [issue] = read.error.issues;
    report(`${what}: entry ${i + 1} is left out: ${issue?.path.join('.')}: ${issue?.message}`);
    return [];
  });
};

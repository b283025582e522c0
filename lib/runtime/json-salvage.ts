import type { z } from 'zod';

const parsed = (text: string): unknown[] => {
  try {
    return [JSON.parse(text)];
  } catch {
    return [];
  }
};

/** The complete objects in a damaged list. We indent our files, so each begins and ends on a line of its own. */
const itemsIn = (text: string, indent: number): unknown[] =>
  text
    .split(new RegExp(`^(?= {${indent}}\\{$)`, 'm'))
    .flatMap((part) => parsed(new RegExp(`^[^]*?\\n {${indent}}\\}`).exec(part)?.[0] ?? ''));

/** The complete members of a damaged object, and what is left of those that are lists. */
const membersIn = (text: string): Record<string, unknown> =>
  Object.fromEntries(
    text.split(/^(?= {2}")/m).flatMap((part) => {
      const [, key = '', value = ''] = /^ {2}("(?:[^"\\\n]|\\.)*"): (.*?),?$/m.exec(part) ?? [];
      const values = value === '[' ? [itemsIn(part, 4)] : parsed(value);
      return parsed(key).flatMap((name) => values.map((each) => [String(name), each]));
    }),
  );

const isObject = (value: unknown): value is Record<PropertyKey, unknown> =>
  typeof value === 'object' && value !== null;

/** Removes the unknown keys that an issue names, or else the entry that it is in. @returns whether there was any */
const removeOdd = (root: unknown, issue: z.core.$ZodIssue): boolean => {
  let place = root;
  for (const key of issue.path) {
    if (Array.isArray(place) && issue.code !== 'unrecognized_keys')
      return place.splice(Number(key), 1).length > 0;
    place = isObject(place) ? place[key] : undefined;
  }
  const [owner, keys] =
    issue.code === 'unrecognized_keys' ? [place, issue.keys] : [root, issue.path.slice(0, 1)];
  return (
    isObject(owner) && keys.some((key) => Object.hasOwn(owner, key) && Reflect.deleteProperty(owner, key))
  );
};

/** The entries of a damaged JSON file that are complete and valid; null: none are. */
export const salvageJson = <T>(text: string, schema: z.ZodType<T>): T | null => {
  const whole = parsed(text);
  for (const value of whole.length > 0 ? whole : [itemsIn(text, 2), membersIn(text)])
    while (isObject(value) && Object.keys(value).length > 0) {
      const result = schema.safeParse(value);
      if (result.success) return result.data;
      const [issue] = result.error.issues;
      if (issue === undefined || !removeOdd(value, issue)) break;
    }
  return null;
};

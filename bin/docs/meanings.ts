import { readFileSync } from 'node:fs';

import { parse } from 'yaml';
import { z } from 'zod';

const texts = z.record(z.string(), z.string());

/** What the names in the code mean to users. */
export const MEANINGS = z
  .strictObject({ keys: texts, series: texts, events: texts })
  .parse(parse(readFileSync(new URL('meanings.yml', import.meta.url), 'utf8')));

/**
 * Keeps a section of `meanings.yml` in step with the code.
 * @param names all that the code has
 * @param needed those of them that nothing else explains
 * @throws Error that names the missing entries and those that are left over
 */
export const checkMeanings = (
  section: keyof typeof MEANINGS,
  names: readonly string[],
  needed: readonly string[] = names,
): void => {
  const explained = Object.keys(MEANINGS[section]);
  const changes = [
    ...needed.filter((name) => !explained.includes(name)).map((name) => `add ${name}`),
    ...explained.filter((name) => !names.includes(name)).map((name) => `remove ${name}`),
  ];
  if (changes.length > 0) throw new Error(`bin/docs/meanings.yml, ${section}: ${changes.join(', ')}`);
};

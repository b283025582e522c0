import { appendFileSync, readFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';

import { z } from 'zod';

/** The variable that names the file in which all checks and test runners collect their results. */
export const RESULTS = 'QUORATE_TEST_RESULTS';

const ResultSchema = z.object({ outcome: z.enum(['passed', 'failed', 'skipped']), name: z.string() });
export type Result = z.infer<typeof ResultSchema>;

export const record = (outcome: Result['outcome'], name: string): void =>
  appendFileSync(process.env[RESULTS] ?? '', `${JSON.stringify({ outcome, name })}\n`);

/** A failed test with the start of its error, since only the end of a long log may be kept. */
export const recordFailure = (name: string, error: string): void =>
  record('failed', `${name}\n  ${stripVTControlCharacters(error).replaceAll(/\s+/g, ' ').slice(0, 600)}`);

export const readResults = (): Result[] =>
  readFileSync(process.env[RESULTS] ?? '', 'utf8')
    .trim()
    .split('\n')
    .map((line) => ResultSchema.parse(JSON.parse(line)));

import { appendFileSync, readFileSync } from 'node:fs';

import { z } from 'zod';

/** The variable that names the file in which all checks and test runners collect their results. */
export const RESULTS = 'QUORATE_TEST_RESULTS';

const ResultSchema = z.object({ outcome: z.enum(['passed', 'failed', 'skipped']), name: z.string() });
export type Result = z.infer<typeof ResultSchema>;

export const record = (outcome: Result['outcome'], name: string): void =>
  appendFileSync(process.env[RESULTS] ?? '', `${JSON.stringify({ outcome, name })}\n`);

export const readResults = (): Result[] =>
  readFileSync(process.env[RESULTS] ?? '', 'utf8')
    .trim()
    .split('\n')
    .map((line) => ResultSchema.parse(JSON.parse(line)));

import type { z } from 'zod';

import { describeBody } from '#lib/runtime/network/describe-response.ts';

/**
 * Reads a response that has one JSON value in each line.
 * @throws Error if one is different, such as the error that a server appends when a query fails after its first rows
 */
export const parseJsonLines = <Row>(schema: z.ZodType<Row>, body: Buffer): Row[] => {
  const lines = body.toString().split('\n');
  try {
    return lines.filter((line) => line !== '').map((line) => schema.parse(JSON.parse(line)));
  } catch (cause) {
    throw new Error(`answered with something other than the expected rows (${describeBody(body)})`, {
      cause,
    });
  }
};

import { z } from 'zod';

import { flag, plainNumber } from '../yaml/scalar.ts';

const TEXT_TESTS = ['equals', 'not_equals', 'contains', 'not_contains', 'matches', 'not_matches'] as const;
export const NUMBER_TESTS = ['below', 'at_most', 'above', 'at_least'] as const;
/** These take no value. */
export const PRESENCE_TESTS = ['exists', 'not_exists'] as const;
export const TESTS = [...PRESENCE_TESTS, ...TEXT_TESTS, ...NUMBER_TESTS] as const;
export type Test = (typeof TESTS)[number];

export const isAmong = <T extends Test>(tests: readonly T[], test: Test): test is T =>
  tests.some((each) => each === test);

const name = z.string().trim().min(1, 'is empty; give a name').max(1000);

/** What an HTTP response must be like. Without `json` and `header`, it is about the whole body. */
export const condition = z
  .strictObject({
    json: name.optional().describe('A field of the JSON body, by a path such as `checks.0.status`.'),
    header: name.optional().describe('A header. With neither `json` nor `header`, the whole body is tested.'),
    length: flag
      .optional()
      .describe('Test its length instead: the items of a list, or else the bytes of its text.'),
    optional: flag.optional().describe('The condition also holds if the field or header is missing.'),
    test: z.enum(TESTS).describe('What must hold.'),
    value: z
      .union([z.string().max(1000), z.number(), z.boolean()])
      .optional()
      .describe('The text, RE2 pattern or number to compare with.'),
  })
  .superRefine(({ json, header, test, value }, context) => {
    const report = (key: string, message: string): void =>
      context.addIssue({ code: 'custom', path: [key], message });
    if (json !== undefined && header !== undefined) report('header', 'give json or header, not both');
    if (isAmong(PRESENCE_TESTS, test)) {
      if (value !== undefined) report('value', `${test} takes no value; remove it`);
    } else if (value === undefined) report('value', `${test} needs a value; add it`);
    else if (isAmong(NUMBER_TESTS, test) && plainNumber(String(value)) === null)
      report('value', `${test} needs a number`);
    else if (value === '' && test !== 'equals' && test !== 'not_equals')
      report('value', `${test} needs a value that isn’t empty`);
  });
export type Condition = z.infer<typeof condition>;

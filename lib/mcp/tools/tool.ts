import { z } from 'zod';

import type { Answer } from '../answer.ts';
import type { Caller } from '../caller.ts';

interface Described {
  readonly name: string;
  readonly title: string;
  /** For the model that chooses among the tools. */
  readonly description: string;
}

export interface Tool extends Described {
  readonly input: z.ZodType;
  /** @param args what `input` has parsed */
  readonly run: (args: unknown, caller: Caller) => Promise<Answer>;
}

/** Unknown arguments are refused, since a misspelled filter would give an answer to another question. */
export const tool = <Shape extends z.ZodRawShape>({
  input,
  run,
  ...described
}: Described & {
  readonly input: Shape;
  readonly run: (args: z.output<z.ZodObject<Shape>>, caller: Caller) => Promise<Answer>;
}): Tool => ({
  ...described,
  input: z.strictObject(input),
  run: (args, caller) => run(args as z.output<z.ZodObject<Shape>>, caller), // the SDK has parsed them
});

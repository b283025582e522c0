import { setFlagsFromString } from 'node:v8';

import { REGEXP_FLAGS } from '../node-flags.ts';

/** Gives a test or benchmark the limits on regular expressions that the server gets from its command line. */
export const limitBacktracking = (): void => {
  for (const flag of REGEXP_FLAGS) setFlagsFromString(flag);
};

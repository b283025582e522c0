import type { z } from 'zod';

import type { AccessReader, Path } from '#lib/config/access.ts';
import type { Ms } from '#lib/model/time.ts';

/** Reports a problem at a path in the file. */
export type Report = (path: Path, message: string) => void;

/** What reading the `notify` block needs and reports. */
export interface NotifyReading {
  readonly access: AccessReader;
  readonly now: Ms;
  readonly problem: Report;
  readonly warn: Report;
  /** Reports what keeps messages from going out as written. It fails `check-config`, but the server starts. */
  readonly fault: Report;
  /** Reports an invalid value. */
  readonly invalid: (issue: z.core.$ZodIssue) => void;
  /** Called with each address that messages are sent to. */
  readonly connects: (path: Path, url: URL) => void;
}

/** Warns about those of some keys that a block has. */
export const warnOfUnused = (block: object, names: readonly string[], at: Path, warn: Report): void => {
  for (const name of names)
    if (name in block)
      warn([...at, name], `${name} is a setting of Alertmanager that has no effect here yet`);
};

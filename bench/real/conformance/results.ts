import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import type { Grade } from './explanation.ts';
import type { Outcome } from './outcome.ts';

/** What the suite has found for one file in `systems`. The manual's table is written from it. */
export interface Results {
  /** Its id in `lib/systems/registry.ts`. */
  readonly system: string;
  /** The program and its version. */
  readonly tried: string;
  /** By fault. */
  readonly outcomes: Readonly<Record<string, Outcome>>;
  /** By fault, from the replay of its recording. */
  readonly explanations?: Readonly<Record<string, Grade>>;
}

const FOLDER = path.join(import.meta.dirname, 'results');

export const writeResults = (name: string, results: Results): void =>
  writeFileSync(`${FOLDER}/${name}.json`, `${JSON.stringify(results, null, 2)}\n`);

/** By the name of that file, for those that the suite has run. */
export const readResults = (): ReadonlyMap<string, Results> =>
  new Map(
    readdirSync(FOLDER).map((file) => [
      path.basename(file, '.json'),
      JSON.parse(readFileSync(`${FOLDER}/${file}`, 'utf8')) as Results, // as written above
    ]),
  );

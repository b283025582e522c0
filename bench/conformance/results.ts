import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import type { Outcome } from './outcome.ts';

/** What the suite has found for one system. The manual's table is written from it. */
export interface Results {
  /** The program and its version. */
  readonly tried: string;
  /** By fault. */
  readonly outcomes: Readonly<Record<string, Outcome>>;
}

const FOLDER = path.join(import.meta.dirname, 'results');

export const writeResults = (system: string, results: Results): void =>
  writeFileSync(`${FOLDER}/${system}.json`, `${JSON.stringify(results, null, 2)}\n`);

/** By system, for those that the suite has run. */
export const readResults = (): ReadonlyMap<string, Results> =>
  new Map(
    readdirSync(FOLDER).map((file) => [
      path.basename(file, '.json'),
      JSON.parse(readFileSync(`${FOLDER}/${file}`, 'utf8')) as Results, // as written above
    ]),
  );

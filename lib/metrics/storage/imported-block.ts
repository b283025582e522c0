import { DAY_MS } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Page } from '../tsdb/page.ts';
import type { StoredSeries } from '../tsdb/series-index.ts';

/** Samples of one day (UTC) from another server. They are never in memory or in the journal. */
export interface ImportedBlock {
  /** A series reference that no series has, higher than all of `refs`. It identifies the block. */
  readonly number: number;
  /** Those of its series that aren't stored yet. */
  readonly series: readonly StoredSeries[];
  readonly minMs: Ms;
  readonly maxMs: Ms;
  readonly samples: number;
  readonly pages: readonly Page[];
  /** In ascending order. */
  readonly refs: readonly number[];
}

/** Far below the ids of thinned blocks. Positive ids belong to the journal. */
const FIRST_ID = -(2 ** 48);

export const importedId = ({ number }: ImportedBlock): number => FIRST_ID - number;

/** Whether a block has only imported samples, thinned or not. */
export const isImported = (id: number): boolean => id <= FIRST_ID;

/** Where the imported blocks of a day wait to be merged. No sealed block has a file with an odd time. */
export const importedFile = (at: Ms): string => `blk-${Math.floor(at / DAY_MS) * DAY_MS + 1}.db`;

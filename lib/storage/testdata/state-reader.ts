import path from 'node:path';

import type { OpenReader } from '../state/reads.ts';
import { readStateAt } from '../state/sqlite.ts';

/** Reads the `state.db` of a data folder. */
export const openStateReader = (folder: string): OpenReader => readStateAt(() => path.join(folder, 'state.db'));

import { existsSync, globSync } from 'node:fs';
import path from 'node:path';

/** Of a server or an agent. A snapshot only has blocks, which are named by ULIDs. */
const SIGNS = ['wal', 'chunks_head', 'queries.active', `${'?'.repeat(26)}/meta.json`];

/** @throws Error if the folder has data of Prometheus, unless an earlier release has stored its own beside it */
export const assertNotPrometheus = (folder: string): void => {
  if (['state.db', 'head.db'].some((name) => existsSync(path.join(folder, name)))) return;
  if (globSync(SIGNS, { cwd: folder }).length > 0)
    throw new Error(
      `${folder} is a data folder of Prometheus, so nothing was written there. Give another folder with --data, and copy the history from the running Prometheus with "quorate import --from URL"`,
    );
};

import { runningServices } from '#lib/http/services.ts';
import type { ServerServices } from '#lib/http/services.ts';

import type { Backups } from '../backup/backups.ts';
import type { DataFolder } from '../data-folder.ts';

/** What backups and notices of troubles need of the running engine. */
export interface DataFolderServices extends ServerServices {
  readonly backups: Backups;
  /** What is wrong with Quorate itself. */
  readonly troubles: DataFolder['troubles'];
  /** Ends the wait of deletion by age after a gap. */
  confirmClock(): void;
}

export const live = runningServices<DataFolderServices>;

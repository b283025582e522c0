import { appendFile, mkdir, rm, stat } from 'node:fs/promises';
import path from 'node:path';

import { openAuditLog } from '#lib/accounts/audit-log.ts';
import type { Change } from '#lib/accounts/audit-log.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { PostgresSettings } from '#lib/storage/postgres/settings.ts';
import { SqliteAudit } from '#lib/storage/state/sqlite-audit.ts';

import { SCRATCH } from './replace.ts';

const transfer = () => import('../state-transfer.ts');

/** Backup and restore of the data folder while it is in use. */
export interface Backups {
  /** An archive of everything that was stored before the call. @param signal aborted if nobody reads it any more */
  create(signal: AbortSignal): Promise<ReadableStream<Uint8Array>>;
  /** Receives a part of the backup to restore. @param offset where the part before ended; 0 begins a new file */
  upload(offset: number, part: Uint8Array): Promise<void>;
  /**
   * Checks the uploaded backup, and has it replace the data at the next start.
   * @param bytes its size
   * @param who is recorded in the restored audit log
   */
  stage(bytes: number, who: Pick<Change, 'actor' | 'by'>): Promise<void>;
  /** Starts Quorate again. */
  restart(): void;
}

/**
 * The code for archives is loaded when it is first needed.
 * @param snapshot copies the data folder, and returns the name of the copy
 */
export const createBackups = (
  folder: string,
  snapshot: () => Promise<string>,
  restart: () => void,
  postgres: PostgresSettings | null = null,
): Backups => {
  const file = path.join(folder, SCRATCH, 'upload');
  let state: 'idle' | 'busy' | 'staged' = 'idle';
  /** Runs one step of a restore at a time, and none after the last. */
  const step = async (next: typeof state, work: () => Promise<void>): Promise<void> => {
    if (state !== 'idle') throw refusal('conflict', 'another backup is being restored');
    state = 'busy';
    try {
      await work();
      state = next;
    } catch (cause) {
      await rm(file, { force: true }).catch(() => undefined); // else at the next start
      state = 'idle';
      throw cause;
    }
  };
  const assertUploaded = async (bytes: number): Promise<void> => {
    const size = (await stat(file).catch(() => null))?.size ?? 0;
    if (size !== bytes)
      throw refusal('conflict', `${size} bytes were uploaded, not ${bytes}; upload the backup again`);
  };
  return {
    create: async (signal) => {
      const { backupOf } = await import('./send.ts');
      const name =
        postgres === null ? snapshot() : (await transfer()).snapshotWithState(folder, postgres, snapshot);
      return backupOf(folder, await name, signal);
    },
    upload: (offset, part) =>
      step('idle', async () => {
        const { assertRoom } = await import('./stage.ts');
        if (offset === 0) await rm(file, { force: true });
        await assertUploaded(offset);
        await assertRoom(folder, part.length);
        await mkdir(path.dirname(file), { recursive: true, mode: 0o700 });
        await appendFile(file, part, { mode: 0o600 });
      }),
    stage: (bytes, who) =>
      step('staged', async () => {
        const { stageRestore } = await import('./stage.ts');
        await assertUploaded(bytes);
        await stageRestore(folder, file, async (unpacked) => {
          const audit = openAuditLog(new SqliteAudit(unpacked));
          audit.record({
            ...who,
            at: Date.now(),
            action: 'changed',
            kind: 'restore',
            subject: '',
            before: null,
            after: null,
          });
          await audit.close();
          if (postgres !== null) await (await transfer()).restoreState(folder, unpacked, postgres);
        });
      }),
    restart,
  };
};

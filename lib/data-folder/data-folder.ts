import { existsSync } from 'node:fs';

import type { Clock, Ms } from '#lib/model/time.ts';
import { isDiskFault } from '#lib/runtime/file-errors.ts';
import { FolderInUse, lockFolder } from '#lib/runtime/folder-lock.ts';
import { makePrivate } from '#lib/runtime/private-folder.ts';
import { TroubleBoard } from '#lib/runtime/trouble-board.ts';
import { hearTroubles } from '#lib/runtime/troubles.ts';

import { finishRestore } from './backup/replace.ts';
import { ClockGuard } from './clock-guard.ts';
import { assertKnownFormat } from './format.ts';
import { Inventory } from './inventory.ts';

/** The data folder as a whole, in the main thread. */
export interface DataFolder {
  readonly troubles: Pick<TroubleBoard, 'list' | 'dismiss'>;
  readonly clockGuard: Pick<ClockGuard, 'begin' | 'confirm'>;
  /** Locks it and stores its format, unless that is done. @throws Error if it must not be written */
  claim(): void;
  /** Says that files were moved on purpose. Call it in the same turn of the event loop. */
  forget(names: readonly string[]): void;
  /** Lists its files and unlocks it. Nothing may write there any more. */
  close(): void;
}

const SAVE_MS: Ms = 2000;

/** @returns null if the folder can't be written at the moment */
const takeOver = (folder: string): ReturnType<typeof lockFolder> | null => {
  let lock: ReturnType<typeof lockFolder>;
  try {
    lock = lockFolder(folder);
  } catch (cause) {
    if (cause instanceof FolderInUse || !(existsSync(`${folder}/`) || isDiskFault(cause))) throw cause;
    return null;
  }
  const aside = finishRestore(folder);
  if (aside !== null)
    console.warn(`quorate: a backup was restored; the data that it replaced is in ${aside}`);
  const opened = makePrivate(folder);
  if (opened !== null) console.warn(`quorate: ${opened}`);
  return lock;
};

/**
 * Opens a data folder, also on a full or read-only disk, and collects the troubles of all threads from then on.
 * @throws Error if a later release wrote it, another process uses it, or its path is wrong
 */
export const openDataFolder = (folder: string, clock: Clock): DataFolder => {
  assertKnownFormat(folder);
  let lock = takeOver(folder);
  const closing = new AbortController();
  hearTroubles((report) => {
    board.add(report);
    if (report.kind === 'damage') saveSoon();
  }, closing.signal);
  const board = new TroubleBoard(folder, clock);
  const startedAt = clock.wall();
  const inventory = new Inventory(folder, (file, reason) => {
    // The code that has just set it aside knows more.
    if (board.list().some(({ subject, since }) => subject === file && since >= startedAt)) return;
    console.error(`quorate: ${file}: ${reason}`);
    board.add({ kind: 'damage', subject: file, reason, lastsMs: null });
  });
  const clockGuard = new ClockGuard(clock, inventory.clock);
  let isClaimed = false;
  const claim = (isStopped = false): void => {
    const trust = clockGuard.check(); // also while the disk fails
    lock ??= lockFolder(folder);
    board.save(); // first, because the inventory forgets what is missing
    inventory.update(isStopped, trust);
    isClaimed = true;
  };
  const save = (isStopped = false): void => {
    try {
      claim(isStopped);
    } catch {
      // The writes of samples and events report the disk.
    }
  };
  save();
  // After the reports that are on their way, so that a file that was set aside isn't called missing.
  const saveSoon = (): void => void setImmediate(() => closing.signal.aborted || save());
  const timer = setInterval(saveSoon, SAVE_MS).unref();
  return {
    troubles: board,
    clockGuard: {
      // It is stored at once, before data with a wrong time is.
      begin: (storedUntil) => {
        clockGuard.begin(storedUntil);
        saveSoon();
      },
      confirm: () => clockGuard.confirm(),
    },
    claim: () => (isClaimed ? undefined : claim()),
    forget: (names) => inventory.forget(names),
    close: () => {
      clearInterval(timer);
      closing.abort();
      save(true);
      clockGuard.close();
      lock?.release();
    },
  };
};

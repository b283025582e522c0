import { accessSync, constants, existsSync, globSync, statfsSync, statSync } from 'node:fs';
import path from 'node:path';

import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { canKeepOpen, openFilesRemedy } from '#lib/runtime/file-reserve.ts';
import { resolveDataFolder } from '#lib/runtime/installation.ts';
import { MACHINE } from '#lib/runtime/shared-usage.ts';
import { assertKnownFormat } from '#lib/data-folder/format.ts';

import { error, ok, unknown, warning } from './result.ts';
import type { CheckResult } from './result.ts';

const GIB = 1024 ** 3;
/** NFS, SMB2 and CIFS (statfs(2)). SQLite's locks and shared memory aren't reliable there. */
const NETWORK_FILE_SYSTEMS = new Set([0x6969, 0xfe53_4d42, 0xff53_4d42]);
const MAX_SKEW_MS: Ms = 2000;

const inGib = (bytes: number): string => `${(bytes / GIB).toFixed(1)} GiB`;

const checkOpenFiles = (connections: number): CheckResult => {
  if (!Number.isFinite(MACHINE.openFiles))
    return unknown('the limit of open files isn’t known', 'see "ulimit -Hn"');
  const text = `${MACHINE.openFiles} open files, of which targets need about ${connections}`;
  return canKeepOpen(connections) ? ok(text) : warning(text, openFilesRemedy(connections));
};

/** The limits of this process. @param connections how many the targets need */
export const checkLimits = (connections: number): CheckResult[] => {
  const memory = `${inGib(MACHINE.memoryBytes)} of memory`;
  return [
    checkOpenFiles(connections),
    MACHINE.memoryBytes < GIB ? warning(memory, 'give Quorate at least 1 GiB') : ok(memory),
  ];
};

const nearestExisting = (folder: string): string =>
  existsSync(folder) || folder === path.dirname(folder) ? folder : nearestExisting(path.dirname(folder));

const checkSpace = (folder: string): CheckResult[] => {
  const { bavail, blocks, bsize, files, ffree, type } = statfsSync(folder);
  const [free, all] = [bavail * bsize, blocks * bsize];
  const text = `${inGib(free)} of ${inGib(all)} are free`;
  const remedy = 'free space or enlarge the disk, and set storage.retention.size';
  const report = free < GIB / 16 ? error : free < Math.min(5 * GIB, all / 10) ? warning : ok;
  return [
    report(text, remedy),
    ...(files > 0 && ffree === 0 ? [error('no inodes are free', 'delete other files on this disk')] : []),
    ...(NETWORK_FILE_SYSTEMS.has(type)
      ? [warning('it is on a network file system', 'use a local disk or a block volume')]
      : []),
  ];
};

/** Checks the data folder without creating or locking it. */
export const checkDisk = (given: string): CheckResult[] => {
  try {
    const folder = resolveDataFolder(given);
    const existing = nearestExisting(folder);
    if (!statSync(existing).isDirectory()) throw new Error(`${existing} isn’t a folder`);
    assertKnownFormat(folder);
    accessSync(existing, constants.W_OK | constants.X_OK);
    for (const name of globSync('*.db', { cwd: folder })) accessSync(path.join(folder, name), constants.W_OK);
    return [ok(`${folder} can be ${existing === folder ? 'written' : 'created'}`), ...checkSpace(existing)];
  } catch (cause) {
    return [error(messageOf(cause), 'give --data a folder for this Quorate alone, which its user may write')];
  }
};

/** @param skews by how much our clock is ahead of those of other machines */
export const checkClock = (skews: readonly Ms[]): CheckResult[] => {
  const median = skews.toSorted((a, b) => a - b)[skews.length >> 1];
  if (median === undefined)
    return [
      unknown(
        'no scrape target on another machine has sent its time',
        'see whether "timedatectl" shows a synchronized clock',
      ),
    ];
  if (Math.abs(median) <= MAX_SKEW_MS) return [ok(`within ${MAX_SKEW_MS / 1000} s of the scrape targets`)];
  const text = `${Math.round(Math.abs(median) / 1000)} s ${median > 0 ? 'ahead of' : 'behind'} the scrape targets`;
  return [warning(text, 'synchronize all machines by NTP, as with "timedatectl set-ntp true"')];
};

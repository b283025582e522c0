import path from 'node:path';

import { folderHasState } from '#lib/data-folder/left-behind.ts';
import { copyToFolder, copyToPostgres } from '#lib/data-folder/state-transfer.ts';
import { importFormerFiles } from '#lib/engine/former-files.ts';
import { nameOf } from '#lib/storage/postgres/settings.ts';

import { postgresIn, takeOver } from './backup.ts';
import type { Options } from './options.ts';

/** `quorate copy-state`. @returns the exit code */
export const copyState = async ({ to, config, data }: Options): Promise<number> => {
  if (to === undefined || config === undefined || data === undefined)
    throw new Error('copy-state needs --to, --config and --data');
  const postgres = await postgresIn(config);
  if (postgres === null) throw new Error(`${config} has no storage.postgres; add it`);
  const folder = path.resolve(data);
  takeOver(folder);
  if (to === 'folder') {
    await copyToFolder(folder, postgres);
    console.log(`${folder} has the state. Remove storage.postgres from ${config} to use it.`);
    return 0;
  }
  if (!folderHasState(folder)) throw new Error(`${folder} has nothing to copy`);
  await importFormerFiles(folder);
  const aside = await copyToPostgres(folder, postgres);
  console.log(`${nameOf(postgres)} has the state. The former files are in ${aside}.`);
  return 0;
};

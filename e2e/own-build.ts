import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, statSync } from 'node:fs';
import path from 'node:path';

import { ROOT } from '#lib/runtime/installation.ts';

/** Builds a copy of the checkout in an empty folder, so that the build of all other tests stays. */
export const buildCopy = (folder: string, settings: Readonly<Record<string, string>>): void => {
  const listing = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  for (const file of execFileSync('git', listing, { cwd: ROOT, encoding: 'utf8' }).split('\0'))
    if (file !== '' && existsSync(path.join(ROOT, file)))
      cpSync(path.join(ROOT, file), path.join(folder, file));
  // Next.js refuses a symbolic link that leads out of the project.
  const canLink = statSync(ROOT).dev === statSync(folder).dev;
  execFileSync('cp', [canLink ? '-al' : '-a', path.join(ROOT, 'node_modules'), folder]);
  execFileSync(process.execPath, ['bin/build.ts'], { cwd: folder, env: { ...process.env, ...settings } });
};

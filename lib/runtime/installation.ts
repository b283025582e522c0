import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';

import manifest from '#package.json' with { type: 'json' };

/** The build puts all code side by side in `dist`. Tests and development run the sources. */
const IS_BUNDLED = import.meta.filename.endsWith('.js');

/** The folder with `package.json`: a checkout, or an installed package. */
export const ROOT: string = path.join(import.meta.dirname, IS_BUNDLED ? '..' : '../..');
export const DIST: string = path.join(ROOT, 'dist');
/** A build writes it last. */
export const COMMIT_FILE: string = path.join(DIST, 'COMMIT');
export const BASE_PATH_FILE: string = path.join(DIST, 'BASE_PATH');
/** The folder that has `docs` and the changelog of the running code. */
export const MANUAL_ROOT: string = IS_BUNDLED ? DIST : ROOT;

export const VERSION: string = manifest.version;

/** The commit that was built; null: there is no build. */
export const builtCommit = (): string | null =>
  existsSync(COMMIT_FILE) ? readFileSync(COMMIT_FILE, 'utf8').trim() : null;

/** The sub-path of the build, also for commands that run from the sources; empty: none. */
export const builtBasePath = (): string =>
  existsSync(BASE_PATH_FILE) ? readFileSync(BASE_PATH_FILE, 'utf8').trim() : '';

/** Engine tests run from the sources, but can start the threads that users run, which also load faster. */
const HAS_BUNDLED_THREADS = IS_BUNDLED || process.env.QUORATE_BUNDLED_THREADS === '1';

/** The file to run for a thread or process. @param source its entry point, as `bin/build/server.ts` lists it */
export const entryFile = (source: string): string =>
  HAS_BUNDLED_THREADS ? path.join(DIST, `${path.basename(source, '.ts')}.js`) : path.join(ROOT, source);

/**
 * Finds the data folder. A relative path starts at the working directory, unless the checkout has that folder.
 * @throws Error if it lies in an installed package, which npm replaces in an upgrade
 */
export const resolveDataFolder = (given: string, root: string = ROOT): string => {
  const isCheckout = existsSync(path.join(root, 'lib'));
  if (isCheckout && existsSync(path.resolve(root, given))) return path.resolve(root, given);
  const folder = path.resolve(given);
  if (!isCheckout && `${folder}${path.sep}`.startsWith(`${root}${path.sep}`))
    throw new Error(
      `${folder} is inside the installation, so an upgrade would delete it. Give another folder with --data`,
    );
  return folder;
};

import { spawnSync } from 'node:child_process';
import { globSync, mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { parseBasePath } from '#lib/model/base-path.ts';
import { messageOf } from '#lib/model/message-of.ts';
import {
  BASE_PATH_FILE,
  builtBasePath,
  builtCommit,
  COMMIT_FILE,
  DIST,
  ROOT,
} from '#lib/runtime/installation.ts';

import { copyManual } from './build/manual.ts';
import { writeNotices } from './build/notices.ts';
import { buildPages } from './build/pages.ts';
import { buildServer } from './build/server.ts';

const SOURCES = [
  '{app,bin,components,demo,docs,lib,public}/**',
  '{proxy,tailwind.config}.ts',
  '*.mjs',
  'CHANGELOG.md',
  'package*.json',
];

/** `QUORATE_COMMIT` is for builds without the repository, as in a container. */
const currentCommit = (): string => {
  const git = spawnSync('git', ['rev-parse', '--short=8', 'HEAD'], { cwd: ROOT, encoding: 'utf8' });
  return process.env.QUORATE_COMMIT ?? (git.status === 0 ? git.stdout.trim() : 'unknown');
};

/** Without the setting, that of the last build stays, so that an update doesn't move the pages. */
const wantedBasePath = (): string => parseBasePath(process.env.QUORATE_BASE_PATH ?? builtBasePath());

/** Makes `dist`, which is what both a checkout and the package run. */
const build = async (): Promise<void> => {
  const basePath = wantedBasePath();
  console.error(basePath === '' ? 'Building …' : `Building for the sub-path ${basePath} …`);
  rmSync(DIST, { recursive: true, force: true });
  mkdirSync(DIST);
  writeFileSync(BASE_PATH_FILE, `${basePath}\n`);
  await buildServer(basePath);
  buildPages(basePath);
  copyManual();
  writeNotices();
  writeFileSync(COMMIT_FILE, `${currentCommit()}\n`);
};

const changedAt = (file: string): number => statSync(path.resolve(ROOT, file)).mtimeMs;

const isCurrent = (): boolean => {
  if (builtCommit() !== currentCommit() || builtBasePath() !== wantedBasePath()) return false;
  const builtAt = changedAt(COMMIT_FILE);
  return globSync(SOURCES, { cwd: ROOT }).every((file) => changedAt(file) <= builtAt);
};

/** Builds if the sources or the sub-path have changed since the last build. @throws Error if that fails */
export const ensureBuild = async (): Promise<void> => {
  if (!isCurrent()) await build();
};

if (import.meta.main) {
  try {
    // `--server` takes seconds, and keeps the pages of the last build.
    if (process.argv.includes('--server')) await buildServer(builtBasePath());
    else await (process.argv.includes('--if-changed') ? ensureBuild() : build());
  } catch (cause) {
    console.error(`quorate: ${messageOf(cause)}`);
    process.exitCode = 1;
  }
}

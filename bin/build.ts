import { spawnSync } from 'node:child_process';
import { globSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { builtCommit, COMMIT_FILE, DIST, ROOT } from '#lib/runtime/installation.ts';

import { writeNotices } from './build/notices.ts';
import { buildPages } from './build/pages.ts';
import { buildServer } from './build/server.ts';

const SOURCES = [
  '{app,bin,components,demo,lib,public}/**',
  '{proxy,tailwind.config}.ts',
  '*.mjs',
  'package*.json',
];

/** `QUORATE_COMMIT` is for builds without the repository, as in a container. */
const currentCommit = (): string => {
  const git = spawnSync('git', ['rev-parse', '--short=8', 'HEAD'], { cwd: ROOT, encoding: 'utf8' });
  return process.env.QUORATE_COMMIT ?? (git.status === 0 ? git.stdout.trim() : 'unknown');
};

/** Makes `dist`, which is what both a checkout and the package run. */
const build = async (): Promise<void> => {
  console.error('Building …');
  rmSync(DIST, { recursive: true, force: true });
  await buildServer();
  buildPages();
  writeNotices();
  writeFileSync(COMMIT_FILE, `${currentCommit()}\n`);
};

const changedAt = (file: string): number => statSync(path.resolve(ROOT, file)).mtimeMs;

const isCurrent = (): boolean => {
  if (builtCommit() !== currentCommit()) return false;
  const builtAt = changedAt(COMMIT_FILE);
  return globSync(SOURCES, { cwd: ROOT }).every((file) => changedAt(file) <= builtAt);
};

/** Builds if the sources have changed since the last build. @throws Error if that fails */
export const ensureBuild = async (): Promise<void> => {
  if (!isCurrent()) await build();
};

if (import.meta.main) {
  // `--server` takes seconds, and keeps the pages of the last build.
  if (process.argv.includes('--server')) await buildServer();
  else await (process.argv.includes('--if-changed') ? ensureBuild() : build());
}

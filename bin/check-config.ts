import { readFile } from 'node:fs/promises';

import { problemText } from '#lib/config/config.ts';
import { loadConfig } from '#lib/config/load.ts';

import { fail } from './fail.ts';

const count = (all: readonly unknown[], noun: string): string =>
  `${all.length} ${noun}${all.length === 1 ? '' : 's'}`;

/** `quorate check-config`. @param url an instance to compare the targets with @returns the exit code */
export const checkConfig = async (file: string, url: string | undefined): Promise<number> => {
  let text = '';
  try {
    text = await readFile(file, 'utf8');
  } catch (cause) {
    return fail(`${file} cannot be read: ${cause instanceof Error ? cause.message : String(cause)}`);
  }
  const loaded = loadConfig(text, file);
  const found = loaded.ok ? loaded.warnings : loaded.problems;
  for (const problem of found)
    console.error(`${loaded.ok && !problem.failsCheck ? 'warning: ' : ''}${problemText(problem)}`);
  if (!loaded.ok) return 1;
  if (found.some(({ failsCheck }) => failsCheck))
    return fail(`the server would start with ${file}, but can’t notify as it says`);
  const { clusters, heartbeats, scrapes } = loaded.config;
  console.log(
    `${file} is valid: ${count(clusters, 'cluster')}, ${count(heartbeats, 'heartbeat job')}, ${count(scrapes, 'scrape job')}.`,
  );
  if (url === undefined) return 0;
  const { call } = await import('./client.ts');
  const { configChanges } = await import('./config-changes.ts');
  const changes = await configChanges(loaded.config, (path) => call(url, path));
  console.log(
    changes.length === 0
      ? `The targets of ${url} would stay as they are.`
      : `What would change at ${url}:\n${changes.join('\n')}`,
  );
  return 0;
};

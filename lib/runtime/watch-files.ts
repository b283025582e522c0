import { watch } from 'node:fs';
import path from 'node:path';

import type { Ms } from '#lib/model/time.ts';

import { runAfter } from './clock.ts';

const SETTLE_MS = 200;
/** Kubernetes changes all files of a ConfigMap, Secret or service account at once, by replacing this link. */
const KUBERNETES_LINK = '..data';

/**
 * Calls back after a change to any of the files, and at every refresh interval, until the signal aborts. Watches
 * the folders, since editors replace files.
 */
export const watchFiles = (
  files: readonly string[],
  refreshMs: Ms | null,
  onChange: () => void,
  signal: AbortSignal,
): void => {
  if (signal.aborted) return;
  let settle: NodeJS.Timeout | null = null;
  const changed = (): void => {
    if (settle !== null) clearTimeout(settle);
    settle = setTimeout(onChange, SETTLE_MS);
    settle.unref();
  };
  const names = new Map<string, Set<string> | null>();
  for (const file of files) {
    const folder = path.dirname(file);
    const name = path.basename(file);
    if (/[*?[{]/.test(name)) names.set(folder, null);
    else if (names.get(folder) !== null) names.set(folder, (names.get(folder) ?? new Set()).add(name));
  }
  for (const [folder, wanted] of names) {
    try {
      const watcher = watch(folder, { signal, persistent: false }, (_event, name) => {
        if (wanted === null || name === null || name === KUBERNETES_LINK || wanted.has(name)) changed();
      });
      watcher.on('error', () => undefined); // the refresh interval still detects changes
    } catch {
      // The folder doesn't exist yet. Changes are detected at the refresh interval.
    }
  }
  signal.addEventListener('abort', () => settle !== null && clearTimeout(settle), { once: true });
  if (refreshMs === null) return;
  const refresh = (): void => {
    runAfter(refreshMs, refresh, signal);
    onChange();
  };
  runAfter(refreshMs, refresh, signal);
};

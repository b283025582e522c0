import { cpSync, globSync } from 'node:fs';
import path from 'node:path';

import { DIST, ROOT } from '#lib/runtime/installation.ts';
import { helpHref, MANUAL_PAGES } from '#lib/view/manual.ts';

/** Copies the manual into `dist`, for Help. Next.js serves its pictures and other files from `public`. */
export const copyManual = (): void => {
  for (const page of globSync(MANUAL_PAGES, { cwd: ROOT }))
    cpSync(path.join(ROOT, page), path.join(DIST, page));
  for (const file of globSync('docs/**/*.*', { cwd: ROOT, exclude: MANUAL_PAGES })) {
    const href = helpHref(file.replaceAll(path.sep, '/'));
    if (href !== null) cpSync(path.join(ROOT, file), path.join(DIST, 'public', href));
  }
};

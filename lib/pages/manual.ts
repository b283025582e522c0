import { glob, readFile } from 'node:fs/promises';
import path from 'node:path';

import { MANUAL_ROOT } from '#lib/runtime/installation.ts';
import { helpHref, MANUAL_PAGES } from '#lib/view/manual.ts';
import type { ManualPage } from '#lib/view/manual.ts';

/** The page of the manual at an address of Help; null: there is none. The address never becomes a path on disk. */
export const readManualPage = async (href: string): Promise<ManualPage | null> => {
  for await (const found of glob(MANUAL_PAGES, { cwd: MANUAL_ROOT })) {
    const file = found.replaceAll(path.sep, '/');
    if (helpHref(file) !== href.replace(/\/README$/, '')) continue;
    const text = await readFile(path.join(MANUAL_ROOT, file), 'utf8');
    const markdown = text.replaceAll(/^<!--.*-->$/gm, '');
    return { file, title: /^# (.+)/m.exec(markdown)?.[1] ?? file, markdown };
  }
  return null;
};

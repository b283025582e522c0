import { globSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { DIST, ROOT } from '#lib/runtime/installation.ts';

const PACKAGE = 'node_modules/{*,@*/*}';
const NOTICES = '{LICEN[CS]E,[Ll]icen[cs]e,NOTICE,COPYING}*';
const HEAD = 'Quorate is built from and with these packages. It contains parts of some of them.\n';

/** Collects the licenses of all installed packages, because the bundles leave them out. */
export const writeNotices = (): void => {
  const files = globSync([`${PACKAGE}/${NOTICES}`, `${PACKAGE}/${PACKAGE}/${NOTICES}`], {
    cwd: ROOT,
    withFileTypes: true,
  })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => path.resolve(ROOT, parentPath, name))
    .sort();
  const sections = [...Map.groupBy(files, (file) => readFileSync(file, 'utf8').trim())].map(
    ([text, same]) => {
      const names = same.map((file) => path.relative(path.join(ROOT, 'node_modules'), path.dirname(file)));
      return `===== ${names.join(', ')}\n\n${text}\n`;
    },
  );
  writeFileSync(path.join(DIST, 'THIRD-PARTY-NOTICES.txt'), [HEAD, ...sections].join('\n'));
};

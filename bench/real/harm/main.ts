import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';

import { missingFor, versionOf } from '#bench/harness/cluster/cluster.ts';
import { enterNamespace, isInNamespace } from '#bench/harness/namespace.ts';
import { startProduct } from '#bench/harness/product.ts';
import { messageOf } from '#lib/model/message-of.ts';

import type { HarmCase, Stage } from './case.ts';

/**
 * Watches real programs in ways that could harm them, while one of their own clients must keep working. Takes the names
 * of files in `cases`, `--checkout` with another built checkout to try, and `--times` to repeat each case.
 * `--recovery` runs those in `recovery` instead, in which holding back could cause a false page or hide an outage.
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    checkout: { type: 'string', default: '.' },
    times: { type: 'string', default: '1' },
    recovery: { type: 'boolean', default: false },
  },
});
const command = [path.resolve(values.checkout, 'bin/quorate.ts'), 'serve'];
const folder = path.join(import.meta.dirname, values.recovery ? 'recovery' : 'cases');
const known = readdirSync(folder).map((file) => path.basename(file, '.ts'));

const prove = async (name: string): Promise<void> => {
  const { harm }: { harm: HarmCase } = await import(path.join(folder, `${name}.ts`));
  const report: Stage['report'] = (what, seen, isRight) => {
    console.log(`| ${name} | ${what} | ${seen.replaceAll(/\s+/g, ' ')} | ${isRight ? 'yes' : '**no**'} |`);
    if (!isRight) process.exitCode = 1;
  };
  const missing = missingFor(harm);
  if (missing.length > 0) return report('it needs', missing.join(', '), false);
  report('version', versionOf(harm), true);
  await using cleanup = new AsyncDisposableStack();
  const startQuorate: Stage['startQuorate'] = async (config) =>
    cleanup.adopt(
      await startProduct({ config: JSON.stringify(config), command }),
      async (product) => void (await product.stop()),
    );
  await harm
    .run({ cleanup, startQuorate, report })
    .catch((cause) => report('error', messageOf(cause), false));
};

const unknown = positionals.filter((name) => !known.includes(name));
if (unknown.length > 0)
  throw new Error(`there is no case ${unknown.join(', ')}; choose from ${known.join(', ')}`);
if (!/^[1-9]\d*$/.test(values.times)) throw new Error('--times takes a number from 1');
enterNamespace(true);
if (!isInNamespace()) throw new Error('it needs root, for network namespaces');
execFileSync('ip', ['link', 'set', 'lo', 'up']);
console.log('| case | what | seen | right |\n| - | - | - | - |');
for (const name of positionals.length > 0 ? positionals : known)
  for (let run = 0; run < Number(values.times); run += 1) await prove(name);

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { build } from 'esbuild';

import english from '#lib/messages/en.json' with { type: 'json' };
import { isLater } from '#lib/messages/later.ts';
import { ROOT } from '#lib/runtime/installation.ts';

const ENTRIES = [
  'app/(pages)/error.tsx',
  'components/frame/shell.tsx',
  'components/pages/overview.tsx',
  'components/start/lazy-first-start.ts',
];
const { metafile } = await build({
  absWorkingDir: ROOT,
  entryPoints: ENTRIES,
  bundle: true,
  format: 'esm',
  outdir: 'unused',
  write: false,
  metafile: true,
  loader: { '.css': 'empty' },
  plugins: [
    {
      name: 'own-code',
      setup: (bundle) =>
        bundle.onResolve({ filter: /^[@a-z][^.]*$|\.json|\.css$/ }, () => ({ external: true })),
    },
  ],
});
const sourceOf = (file: string): string => readFileSync(path.join(ROOT, file), 'utf8');

/** The files and packages that the entries lead to. @param follows whether a lazy import in this source counts */
const reached = (follows: (source: string, imported: string) => boolean): Set<string> => {
  const found = new Set(ENTRIES);
  for (const file of found)
    for (const { path: own, kind, original = own } of metafile.inputs[file]?.imports ?? [])
      if (kind !== 'dynamic-import' || follows(sourceOf(file), original)) found.add(own);
  return found;
};

/** Whether a template may stand for a code. After `ui.` comes only one word, or it would stand for most. */
const isFilledIn = (start: string, code: string): boolean =>
  code.startsWith(start) && (start !== 'ui.' || code.split('.').length === 2);

test('the Overview starts without large libraries', () => {
  const loaded = reached((_source, imported) => /cluster-picture|fleet-section/.test(imported));
  assert.ok(loaded.has('swr'));
  assert.deepEqual(
    ['zod', 'radix-ui', 'recharts', 'cmdk', 'yaml'].filter((name) => loaded.has(name)),
    [],
  );
});

test('what the Overview shows without waiting for all messages names none of the later ones', () => {
  const waits = (source: string, imported: string): boolean =>
    source
      .split(';')
      .some((each) => each.includes(`'${imported}'`) && /onDemand\(|withAllMessages\(/.test(each));
  const later = Object.keys(english).filter(isLater);
  const named = [...reached((source, imported) => !waits(source, imported))]
    .filter((file) => Object.hasOwn(metafile.inputs, file))
    .flatMap((file) =>
      [...sourceOf(file).matchAll(/'([\w.-]+)'|`([a-z-]+\.[\w.-]*)\$\{/g)].flatMap(([, whole, start]) =>
        later
          .filter((code) => code === whole || (start !== undefined && isFilledIn(start, code)))
          .slice(0, 1)
          .map((code) => `${file}: ${code}`),
      ),
    );
  assert.deepEqual(named, []);
});

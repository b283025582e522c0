import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';

import { build } from 'esbuild';

import { bundleOptions } from '../bin/build/server.ts';

/** Only loaded by their first use. */
const LAZY = [
  'next',
  '@modelcontextprotocol/server',
  '@nats-io/nats-core',
  '@platformatic/kafka',
  '@resvg/resvg-js',
  '@simplewebauthn/server',
  'amqplib',
  'mysql2',
  'pg',
  'tar',
  'web-push',
];
const NOT_FOR_STORAGE = [
  'undici',
  'nodemailer',
  'yaml',
  'prom-client',
  'lib/messages/en.json',
  'lib/systems',
];
const TELEMETRY = ['lib/traces/service/span-store.ts', 'lib/logs/service/store.ts'];
const UNWANTED: Readonly<Record<string, readonly string[]>> = {
  'server.js': ['nodemailer', ...TELEMETRY],
  'watch-thread.js': ['nodemailer', 'kysely', 'yaml', 'lib/messages/en.json', ...TELEMETRY],
  'data-thread.js': ['bson', 'hono', 'lib/messages/zh.json', ...TELEMETRY],
  'store-thread.js': [...NOT_FOR_STORAGE, ...TELEMETRY],
  'history-thread.js': [...NOT_FOR_STORAGE, ...TELEMETRY],
  'telemetry-thread.js': ['nodemailer', 'kysely', 'yaml', 'lib/messages/en.json'],
};

/** The names that are the package, folder or path of one of the files. */
const among = (files: readonly string[], names: readonly string[]): string[] =>
  names.filter((name) =>
    files.some((file) => `${file.replace(/.*node_modules\/|^deferred:/, '')}/`.startsWith(`${name}/`)),
  );

test('a thread starts with only its own code', async () => {
  const options = bundleOptions('');
  const { metafile, outputFiles } = await build({
    ...options,
    external: [...(options.external ?? []), ...LAZY],
    write: false,
    metafile: true,
  });
  const texts = new Map(outputFiles.map((file) => [`dist/${path.basename(file.path)}`, file.text]));
  for (const [entry, unwanted] of Object.entries(UNWANTED)) {
    const loaded = new Set([`dist/${entry}`]);
    for (const file of loaded)
      for (const imported of metafile.outputs[file]?.imports ?? [])
        if (imported.kind !== 'dynamic-import') loaded.add(imported.path);
    const sources = [...loaded].flatMap((file) =>
      Object.keys(metafile.outputs[file]?.inputs ?? { [file]: null }),
    );
    assert.ok(sources.includes('lib/runtime/rpc.ts'), entry);
    assert.deepEqual(among(sources, [...LAZY, 'zod/v4/locales/de.js', ...unwanted]), [], entry);
    // One such character doubles the memory for the text of a file. esbuild escapes them, except in patterns.
    const scripts = [...loaded].filter((file) => file.endsWith('.js'));
    const wide = scripts.flatMap((file) => texts.get(file)?.match(/[\u0100-\uffff].{0,30}/g) ?? []);
    assert.deepEqual(wide, [], entry);
  }
});

test('pages don’t bundle a second copy of the server', async () => {
  const { metafile } = await build({
    ...bundleOptions(''),
    entryPoints: ['lib/pages/page.ts', 'lib/pages/embed-page.ts', 'lib/pages/forms.ts', 'proxy.ts'],
    write: false,
    metafile: true,
  });
  assert.deepEqual(among(Object.keys(metafile.inputs), [...NOT_FOR_STORAGE, 'zod']), []);
});

// Node.js finds the named exports of such a module, but its chunk of the bundle has only a default export.
test('no CommonJS module is loaded by import()', async () => {
  const { metafile } = await build({ ...bundleOptions(''), write: false, metafile: true });
  const lazy = Object.entries(metafile.inputs).flatMap(([importer, { imports }]) =>
    imports.filter(({ kind }) => kind === 'dynamic-import').map(({ path: file }) => ({ importer, file })),
  );
  assert.ok(lazy.some(({ file }) => file.startsWith('node_modules/')));
  assert.deepEqual(
    lazy.filter(({ file }) => metafile.inputs[file]?.format === 'cjs'),
    [],
  );
});

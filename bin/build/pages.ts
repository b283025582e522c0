import { execFileSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { brotliCompressSync } from 'node:zlib';

import { buildSync } from 'esbuild';
import next from 'next/package.json' with { type: 'json' };

import { DIST, ROOT } from '#lib/runtime/installation.ts';

/** As a dependency, Next.js would bring its compiler and an image library: 350 MB that serving pages doesn't need. */
const PACKAGES = [
  'next',
  'react',
  'react-dom',
  'scheduler',
  'client-only',
  'tslib',
  'picocolors',
  ...Object.keys(next.dependencies),
];
/** For images of panels. */
const FONTS = ['400Regular', '600SemiBold'].map(
  (weight) => `@expo-google-fonts/inter/${weight}/Inter_${weight}.ttf`,
);
const UNUSED = [
  /\.(?:map|d\.ts|nft\.json|development\.js|dev\.js|profiling\.js)$/,
  /^\.next\/(?:build|cache|dev|diagnostics|trace|trace-build|types)$/,
  /^node_modules\/next\/dist\/(?:bundle-analyzer|docs|esm|compiled\/.*-experimental.*)$/,
];

const isUsed = (file: string): boolean => {
  const name = path.relative(ROOT, file).replaceAll(path.sep, '/');
  return !UNUSED.some((pattern) => pattern.test(name));
};

/** The server keeps the text of its code in memory, with two bytes a character if a file has one beyond Latin-1. */
const shortenNext = (): void => {
  buildSync({
    absWorkingDir: DIST,
    entryPoints: globSync(
      'node_modules/next/dist/{{lib,server,shared}/**/*,compiled/next-server/app-page-turbo.runtime.prod}.js',
      { cwd: DIST },
    ),
    outbase: '.',
    outdir: '.',
    allowOverwrite: true,
    platform: 'node',
    tsconfigRaw: {},
    minifyWhitespace: true,
    minifySyntax: true,
    legalComments: 'none', // see `notices.ts`
    logLevel: 'error',
  });
};

/** For `bin/compressed-scripts.ts`. */
const compressScripts = (): void => {
  const [from, to] = [path.join(DIST, '.next/static/chunks'), path.join(DIST, 'scripts')];
  mkdirSync(to);
  for (const name of globSync('*.js', { cwd: from }))
    writeFileSync(path.join(to, `${name}.br`), brotliCompressSync(readFileSync(path.join(from, name))));
};

/** Builds the pages, and copies them into `dist` with what serves them. @throws Error if Next.js fails */
export const buildPages = (basePath: string): void => {
  execFileSync(process.execPath, ['node_modules/next/dist/bin/next', 'build'], {
    cwd: ROOT,
    stdio: ['ignore', process.stderr, process.stderr], // scripts read the output of `npm pack`
    env: { ...process.env, NEXT_TELEMETRY_DISABLED: '1', QUORATE_BUILT_BASE_PATH: basePath },
  });
  const modules = [...PACKAGES, ...FONTS].map((name) => `node_modules/${name}`);
  for (const name of ['.next', 'public', ...modules])
    cpSync(path.join(ROOT, name), path.join(DIST, name), {
      recursive: true,
      dereference: true,
      filter: isUsed,
    });
  shortenNext();
  compressScripts();
};

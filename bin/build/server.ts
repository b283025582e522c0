import path from 'node:path';

import { build } from 'esbuild';
import type { BuildOptions } from 'esbuild';

import { DIST, ROOT } from '#lib/runtime/installation.ts';

import manifest from '#package.json' with { type: 'json' };

import { deferredLibraries, usedPartsOfNode, usedPartsOfZod } from './plugins.ts';

/** Each process and thread. Their file names must differ. */
const ENTRY_POINTS = [
  'bin/quorate.ts',
  'bin/server.ts',
  'demo/member.ts',
  'demo/service.ts',
  'lib/engine/*-thread.ts',
  'lib/alerting/**/*-thread.ts',
];

/**
 * Large libraries that a thread imports but may never use. The names of their files stay the same from build to build, so
 * a running server still finds them after an upgrade.
 */
const DEFERRED: ReadonlyMap<string, string> = new Map(
  [
    '@bufbuild/protobuf',
    '@bufbuild/protobuf/wkt',
    '@msgpack/msgpack',
    'bson',
    'croner',
    'jose',
    'nodemailer',
    'oauth4webapi',
    're2js',
    'undici',
    'ws',
    'yaml',
  ].map((name) => [name, `./libraries/${name}.cjs`]),
);

const COMMON = {
  absWorkingDir: ROOT,
  bundle: true,
  platform: 'node',
  target: 'node26',
  supported: { using: true }, // esbuild would emulate it
  // Each thread keeps the text of its code in memory. Names stay, for stack traces.
  minifyWhitespace: true,
  minifySyntax: true,
  lineLimit: 200,
  legalComments: 'none', // see `notices.ts`
} as const satisfies BuildOptions;

/** Only `dependencies` stay outside: they have native code. */
export const bundleOptions = (basePath: string): BuildOptions => ({
  ...COMMON,
  entryPoints: [...ENTRY_POINTS, 'next.config.mjs'], // Next.js reads that again when it starts
  entryNames: '[name]',
  outdir: DIST,
  splitting: true,
  format: 'esm',
  loader: { '.json': 'copy' }, // as code, the messages would be in memory both as text and as values
  conditions: ['react-server'],
  define: { 'process.env.QUORATE_BUILT_BASE_PATH': JSON.stringify(basePath) },
  external: ['next', ...Object.keys(manifest.dependencies)],
  plugins: [usedPartsOfNode, usedPartsOfZod, deferredLibraries(new Map([...DEFERRED, ['snappy', 'snappy']]))],
  // For libraries in CommonJS.
  banner: { js: "const require = process.getBuiltinModule('module').createRequire(import.meta.url);" },
});

/** Bundles all but the pages into `dist`. */
export const buildServer = async (basePath: string): Promise<void> => {
  await Promise.all([
    build(bundleOptions(basePath)),
    ...Array.from(DEFERRED, ([name, file]) =>
      build({ ...COMMON, entryPoints: [name], outfile: path.join(DIST, file) }),
    ),
  ]);
};

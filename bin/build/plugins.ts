// Plugins of esbuild that keep unused code out of the threads' memory.
import { readFile } from 'node:fs/promises';

import type { Plugin } from 'esbuild';

/** esbuild can't drop parts of the namespace that zod exports as `z`, such as its messages in 50 languages. */
export const usedPartsOfZod: Plugin = {
  name: 'used-parts-of-zod',
  setup: (build) =>
    build.onLoad({ filter: /\.ts$/ }, async ({ path }) => ({
      loader: 'ts',
      contents: (await readFile(path, 'utf8')).replace(
        /^import \{ z \} from 'zod'/m,
        "import * as z from 'zod'",
      ),
    })),
};

/**
 * An `import` of these modules of Node.js reads all their exports, also those that load on first use: `node:http`
 * brings a WebSocket client and all of `fetch`, and `node:tls` the root certificates. `require` doesn't.
 */
export const usedPartsOfNode: Plugin = {
  name: 'used-parts-of-node',
  setup: (build) => {
    build.onResolve({ filter: /^(node:)?(http|tls|util)$/ }, ({ path, kind }) =>
      kind === 'import-statement' ? { path, namespace: 'required', sideEffects: false } : null,
    );
    build.onLoad({ filter: /./, namespace: 'required' }, ({ path }) => ({
      contents: `module.exports = require('${path}');`,
    }));
  },
};

/**
 * Loads a library when one of its named exports is first read, as `import defer` would. esbuild reads the export of a
 * CommonJS module at each use, so a module with a getter for each stands in for the library.
 * @param files for each library, what a bundle passes to `require`
 */
export const deferredLibraries = (files: ReadonlyMap<string, string>): Plugin => ({
  name: 'deferred-libraries',
  setup: (build) => {
    build.onResolve({ filter: /./, namespace: 'deferred' }, ({ path }) => ({ path, external: true }));
    build.onResolve({ filter: /^[^.#]/ }, ({ path, kind }) =>
      kind === 'import-statement' && files.has(path)
        ? { path, namespace: 'deferred', sideEffects: false }
        : null,
    );
    build.onLoad({ filter: /./, namespace: 'deferred' }, async ({ path }) => ({
      contents: `let library;
        for (const name of ${JSON.stringify(Object.keys(await import(path)))})
          Object.defineProperty(exports, name, { get: () => (library ??= require('${files.get(path)}'))[name], enumerable: true });`,
    }));
  },
});

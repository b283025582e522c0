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

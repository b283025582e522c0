#!/usr/bin/env node
// The installed command. It runs the build with a Node.js that is recent enough.
import { existsSync } from 'node:fs';
import path from 'node:path';

import { become } from './become.js';
import { defaultNode, fail, namedNode } from './choose-node.js';

const COMMAND = path.join(import.meta.dirname, '../dist/quorate.js');
const { QUORATE_NODE = '' } = process.env;

if (!existsSync(COMMAND)) fail('it isn’t built yet; run "npm run build"');
become(
  QUORATE_NODE === '' ? defaultNode() : namedNode(QUORATE_NODE),
  ['--disable-warning=ExperimentalWarning', COMMAND, ...process.argv.slice(2)],
  process.env,
);

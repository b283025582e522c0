#!/usr/bin/env node
// The installed command. It runs the build with the Node.js that comes with Quorate, or else with the user's own.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';

import { become } from './become.js';

const MIN_NODE = 24;
const COMMAND = path.join(import.meta.dirname, '../dist/quorate.js');

/** @type {(message: string) => never} */
const fail = (message) => {
  console.error(`quorate: ${message}`);
  process.exit(1);
};

/** @returns {string | null} null: there is none for this system, or it doesn't run here, as without glibc */
const bundledNode = () => {
  const [system, program] = process.platform === 'win32' ? ['win', 'node.exe'] : [process.platform, 'node'];
  try {
    const node = createRequire(import.meta.url).resolve(`node-${system}-${process.arch}/bin/${program}`);
    return spawnSync(node, ['--version']).status === 0 ? node : null;
  } catch {
    return null;
  }
};

if (!existsSync(COMMAND)) fail('it isn’t built yet; run "npm run build"');
const node = bundledNode();
if (node === null && Number.parseInt(process.versions.node, 10) < MIN_NODE)
  fail(`it needs Node.js ${MIN_NODE} or later on this system, but this is ${process.versions.node}`);
become(
  node ?? process.execPath,
  ['--disable-warning=ExperimentalWarning', COMMAND, ...process.argv.slice(2)],
  process.env,
);

// Plain JavaScript, because it runs on the system's Node.js, which may be too old for TypeScript.
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';

const MIN_NODE = 24;

/** Prints one line, and ends the process. @type {(message: string) => never} */
export const fail = (message) => {
  console.error(`quorate: ${message}`);
  process.exit(1);
};

/** The major version of a Node.js; 0 if it doesn't run. @type {(program: string) => number} */
const majorOf = (program) =>
  Number(/^v(\d+)\./.exec(String(spawnSync(program, ['--version']).stdout))?.[1] ?? 0);

/** @returns {string | null} null: there is none for this system, or it doesn't run here, as without glibc */
const bundledNode = () => {
  const [system, program] = process.platform === 'win32' ? ['win', 'node.exe'] : [process.platform, 'node'];
  try {
    const node = createRequire(import.meta.url).resolve(`node-${system}-${process.arch}/bin/${program}`);
    return majorOf(node) > 0 ? node : null;
  } catch {
    return null;
  }
};

/** The Node.js that comes with Quorate, or else the running one. Fails if neither will do. @returns {string} */
export const defaultNode = () =>
  bundledNode() ??
  (Number.parseInt(process.versions.node, 10) >= MIN_NODE
    ? process.execPath
    : fail(
        `its own Node.js is missing, and ${process.versions.node} is too old; install Quorate again with "--include=optional", or install Node.js ${MIN_NODE}`,
      ));

/** The path of the Node.js that `QUORATE_NODE` names. Fails if it won't do. @type {(program: string) => string} */
export const namedNode = (program) =>
  majorOf(program) >= MIN_NODE
    ? String(spawnSync(program, ['--print', 'process.execPath']).stdout).trim()
    : fail(
        `QUORATE_NODE is "${program}", which doesn’t run Node.js ${MIN_NODE} or later; correct it or unset it`,
      );

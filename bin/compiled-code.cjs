// Runs first in each thread, and keeps the compiled code of the build's chunks for the next start. Node's own cache is
// filled before a file runs, so it lacks the modules in a chunk, which are functions that V8 compiles when they are called.
const { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } = require('node:fs');
const Module = require('node:module');
const path = require('node:path');
const { cachedDataVersionTag } = require('node:v8');
const { Script } = require('node:vm');
const { threadId } = require('node:worker_threads');

const CHUNKS = path.join(__dirname, '../.next/server/chunks');
/** Each build deletes this folder. */
const KEPT = path.join(__dirname, '../.next/compiled');

const BUILD_ID = path.join(__dirname, '../.next/BUILD_ID');
const build = existsSync(BUILD_ID) ? readFileSync(BUILD_ID, 'utf8').trim() : '';

/** Code only fits its build, of which V8 checks nothing but the length, and the version and the flags of V8. */
const placeOf = (file) => path.join(KEPT, `${build}-${cachedDataVersionTag()}-${path.basename(file)}.bin`);

const read = (file) => {
  try {
    return readFileSync(placeOf(file));
  } catch {
    return undefined;
  }
};

const keep = (file, script) => {
  const partial = path.join(KEPT, `${process.pid}-${threadId}.partial`);
  try {
    mkdirSync(KEPT, { recursive: true });
    writeFileSync(partial, script.createCachedData(), { flush: true });
    renameSync(partial, placeOf(file));
  } catch {
    // without write access, each start compiles it again
  }
};

const load = require.extensions['.js'];
require.extensions['.js'] = (loaded, file) => {
  const source = path.dirname(file) === CHUNKS ? readFileSync(file, 'utf8') : null;
  // A script can't import modules.
  if (source === null || source.includes('import(')) return load(loaded, file);
  const script = new Script(Module.wrap(source), { filename: file, cachedData: read(file) });
  if (script.cachedDataRejected !== false) setImmediate(keep, file, script); // when its modules have run
  return script.runInThisContext()(loaded.exports, Module.createRequire(file), loaded, file, CHUNKS);
};

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { RESULTS } from './results.ts';

/** Runs tests as the first tier does, and returns the failures that were recorded. */
const failuresOf = (tests: string): string[] => {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'quorate-reporter-'));
  const [file, results] = [path.join(folder.path, 'a.test.mjs'), path.join(folder.path, 'results')];
  writeFileSync(file, `import { after, describe, test } from 'node:test';\n${tests}`);
  const reporter = `--test-reporter=${path.join(import.meta.dirname, 'node-reporter.ts')}`;
  const { status } = spawnSync(process.execPath, ['--test', '--test-isolation=none', reporter, file], {
    cwd: folder.path,
    env: { ...process.env, NODE_TEST_CONTEXT: undefined, [RESULTS]: results }, // a run of its own
  });
  assert.equal(status, 1);
  return readFileSync(results, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .flatMap(({ outcome, name }) => (outcome === 'failed' ? name : []));
};

test('an error after the end of a test is recorded with that test', () => {
  const failures = failuresOf(`
    const [next, thrown] = [Promise.withResolvers(), Promise.withResolvers()];
    test('leaks', () => void next.promise.then(() => { setImmediate(thrown.resolve); throw new Error('late'); }));
    test('follows', () => { next.resolve(); return thrown.promise; });`);
  assert.equal(failures.length, 1);
  assert.match(failures[0] ?? '', /"leaks" at a\.test\.mjs.*Error: late/s);
});

test('a suite is recorded for its own error, but not for those of its tests', () => {
  const failures = failuresOf(`
    describe('own', () => { test('passes', () => {}); after(() => { throw new Error('hook'); }); });
    describe('inner', () => { test('fails', () => { throw new Error('wrong'); }); });`);
  assert.deepEqual(failures, ['a.test.mjs: own\n  failed running after hook', 'a.test.mjs: fails\n  wrong']);
});

import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test, type TestContext } from 'node:test';

import { watchFiles } from './watch-files.ts';

/** Watches files in a new folder. `next` resolves at the next change that is reported. */
const setUp = (t: TestContext, names: readonly string[], refreshMs: number | null = null) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'watch-'));
  const stopping = new AbortController();
  t.after(() => {
    stopping.abort();
    rmSync(folder, { recursive: true });
  });
  let changes = 0;
  let reported = Promise.withResolvers<void>();
  const watch = (): void =>
    watchFiles(
      names.map((name) => path.join(folder, name)),
      refreshMs,
      () => {
        changes += 1;
        reported.resolve();
        reported = Promise.withResolvers();
      },
      stopping.signal,
    );
  return {
    watch,
    stop: () => stopping.abort(),
    write: (name: string, text = 'x') => writeFileSync(path.join(folder, name), text),
    replace: (name: string) => {
      writeFileSync(path.join(folder, `.${name}.tmp`), 'new');
      renameSync(path.join(folder, `.${name}.tmp`), path.join(folder, name));
    },
    makeFolder: (name: string) => mkdirSync(path.join(folder, name)),
    next: () => {
      // The watcher doesn't keep the process alive, so this timer does.
      const waiting = setInterval(() => undefined, 1000);
      return reported.promise.finally(() => clearInterval(waiting));
    },
    count: () => changes,
  };
};

test('reports files that Kubernetes has changed behind their links', async (t) => {
  const files = setUp(t, ['token']);
  files.watch();
  files.replace('..data');
  await files.next();
  assert.equal(files.count(), 1);
});

test('reports a file that an editor wrote or replaced, and several writes at once as one change', async (t) => {
  const files = setUp(t, ['quorate.yml']);
  files.write('quorate.yml');
  files.watch();
  const written = files.next();
  for (let i = 0; i < 20; i += 1) files.write('quorate.yml', String(i));
  await written;
  assert.equal(files.count(), 1);
  for (let times = 2; times < 4; times += 1) {
    const replaced = files.next();
    files.replace('quorate.yml');
    await replaced;
    assert.equal(files.count(), times, 'a watcher of the file itself would end with the first replacement');
  }
});

test('ignores other files of the folder, unless a pattern may match them', async (t) => {
  const exact = setUp(t, ['rules.yml']);
  const pattern = setUp(t, ['rules.yml', '*.rules']);
  for (const files of [exact, pattern]) files.watch();
  const matched = pattern.next();
  for (const files of [exact, pattern]) files.write('new.rules');
  await matched;
  assert.equal(exact.count(), 0);
  const own = exact.next();
  exact.write('rules.yml');
  await own;
  assert.equal(exact.count(), 1);
});

test('checks a folder that does not exist yet at the refresh interval', async (t) => {
  const files = setUp(t, ['later/targets.json'], 20);
  files.watch();
  files.makeFolder('later');
  files.write('later/targets.json');
  await files.next();
  assert.ok(files.count() > 0);
});

test('reports nothing after it was stopped', async (t) => {
  const files = setUp(t, ['a.yml'], 5);
  const other = setUp(t, ['a.yml']);
  files.watch();
  other.watch();
  await files.next();
  files.write('a.yml');
  files.stop();
  const count = files.count();
  const seen = other.next(); // takes as long as a report of the stopped one would
  other.write('a.yml');
  await seen;
  files.watch();
  assert.equal(files.count(), count);
});

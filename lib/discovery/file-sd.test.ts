import assert from 'node:assert/strict';
import { mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { readTargetFiles } from './file-sd.ts';
import { watchFiles } from '#lib/runtime/watch-files.ts';

void test('JSON and YAML files are read, a broken one is named and does not stop the others', async () => {
  const folder = await mkdtemp(path.join(tmpdir(), 'quorate-sd-'));
  await writeFile(path.join(folder, 'a.json'), '[{"targets":["h:1"],"labels":{"zone":"a"}}]');
  await writeFile(path.join(folder, 'b.yml'), '- targets: ["h:2"]\n');
  await writeFile(path.join(folder, 'c.yml'), '- target: ["h:2"]\n');
  const read = await readTargetFiles(['*.json', '*.yml'], folder);
  assert.deepEqual(read.groups.flatMap((group) => group.targets).sort(), ['h:1', 'h:2']);
  assert.equal(read.errors.length, 1);
  assert.match(read.errors[0] ?? '', /c\.yml:1: this group is left out: it has no targets/);
  await rm(folder, { recursive: true });
});

void test('the error of a file that is no YAML says where, and quotes nothing of it', async () => {
  const folder = await mkdtemp(path.join(tmpdir(), 'quorate-sd-'));
  await writeFile(path.join(folder, 'a.yml'), '- targets: ["h:1"]\n  labels: { __param_token: "hush }\n');
  const { errors } = await readTargetFiles(['*.yml'], folder);
  assert.equal(errors.length, 1);
  assert.match(errors[0] ?? '', /a\.yml:\d+: /);
  assert.doesNotMatch(errors[0] ?? '', /hush/);
  await rm(folder, { recursive: true });
});

test('an unquoted value that begins with * is an error with its line, and is not quoted', async (t) => {
  const folder = await mkdtemp(path.join(tmpdir(), 'quorate-sd-'));
  t.after(() => rm(folder, { recursive: true }));
  await writeFile(path.join(folder, 'a.yml'), '- targets: ["h:1"]\n  labels:\n    __param_token: *hush\n');
  const { errors } = await readTargetFiles(['a.yml'], folder);
  assert.deepEqual(errors, [
    `${path.join(folder, 'a.yml')}:3: a value that begins with * refers to an anchor, and there is none; put it in quotes`,
  ]);
});

test(
  'a file with too many labels is one error, and does not hold up the others',
  { timeout: 30_000 },
  async (t) => {
    const folder = await mkdtemp(path.join(tmpdir(), 'quorate-sd-'));
    t.after(() => rm(folder, { recursive: true }));
    const labels = Array.from({ length: 300_000 }, (_, i) => `    l${i}: v`).join('\n');
    await writeFile(path.join(folder, 'a.yml'), `- targets: ["h:1"]\n  labels:\n${labels}\n`);
    await writeFile(path.join(folder, 'b.yml'), '- targets: ["h:2"]\n');
    const { groups, errors } = await readTargetFiles(['*.yml'], folder);
    assert.deepEqual(
      groups.flatMap(({ targets }) => targets),
      ['h:2'],
    );
    assert.deepEqual(errors, [`${path.join(folder, 'a.yml')}:100000: more than 200000 values; split it`]);
  },
);

void test('a target that is no address is left out and named with its line; the others count', async (t) => {
  const folder = await mkdtemp(path.join(tmpdir(), 'quorate-sd-'));
  t.after(() => rm(folder, { recursive: true }));
  await writeFile(
    path.join(folder, 'a.yml'),
    '- targets:\n    - 10.0.0.1:9100\n    - 127.0.0.1:99999\n    - 10.0.0.2:9100\n',
  );
  const read = await readTargetFiles(['a.yml'], folder);
  assert.deepEqual(
    read.groups.flatMap((group) => group.targets),
    ['10.0.0.1:9100', '10.0.0.2:9100'],
  );
  assert.deepEqual(read.errors, [
    `${path.join(folder, 'a.yml')}:3: this target is left out: 127.0.0.1:99999: port 99999 is not between 1 and 65535; correct the port`,
  ]);
});

void test('a file that is replaced, as editors do, is noticed', async () => {
  const folder = await mkdtemp(path.join(tmpdir(), 'quorate-sd-'));
  const file = path.join(folder, 'q.yml');
  await writeFile(file, 'a');
  const stop = new AbortController();
  const changed = Promise.withResolvers<void>();
  watchFiles([file], null, changed.resolve, stop.signal);
  await writeFile(`${file}.new`, 'b');
  await rename(`${file}.new`, file);
  await changed.promise;
  stop.abort();
  await rm(folder, { recursive: true });
});

test('null counts as absent, an odd entry costs only itself, and a broken file keeps its targets', async (t) => {
  const folder = await mkdtemp(path.join(tmpdir(), 'quorate-sd-'));
  t.after(() => rm(folder, { recursive: true }));
  const file = path.join(folder, 'a.yml');
  const groupWith = (labels: object) => ({ targets: ['h:1'], labels: { ...labels, __meta_filepath: file } });
  for (const [text, labels, errors] of [
    ['[{"targets":["h:1"],"labels":null}]', {}, 0],
    ['[{"Targets":["h:1"],"Labels":{"a":null,"b":"null","c":1.10}}]', { b: 'null', c: '1.10' }, 0],
    ['- targets:\n  # - old\n- targets: [h:1]\n  labels:\n-\n---\n', {}, 0],
    ['\uFEFF- targets: [h:1]', {}, 0],
    [Buffer.from('\uFEFF- targets: [h:1]', 'utf16le'), { old: '1' }, 1],
    ['[7, {targets: x}, {targets: [~, {}, h:1], labels: {a: [], b: c}}]', { b: 'c' }, 5],
    ['[{"targets":', { old: '1' }, 1],
  ] as const) {
    await writeFile(file, text);
    const read = await readTargetFiles(['a.yml'], folder, true, [groupWith({ old: '1' })]);
    assert.deepEqual(
      [read.groups.filter(({ targets }) => targets.length > 0), read.errors.length],
      [[groupWith(labels)], errors],
      String(text),
    );
  }
});

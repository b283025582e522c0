import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { globSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';

import { parse } from 'yaml';

import { exampleProblems, schemaProblems } from './examples.ts';
import { brokenLinks, yamlBlocks } from './markdown.ts';

const root = path.join(import.meta.dirname, '..');
const pages = globSync(['*.md', '{docs,deploy}/**/*.md', '{bench,demo,lib}/**/DESIGN.md'], { cwd: root });

const read = (name: string): string | null => {
  const file = path.join(root, name);
  const found = statSync(file, { throwIfNoEntry: false });
  if (found === undefined) return null;
  return found.isDirectory() ? '' : readFileSync(file, 'utf8');
};

test('the generated pages are current', async () => {
  const args = ['--conditions=react-server', 'bin/docs.ts', '--check'];
  await assert.doesNotReject(promisify(execFile)(process.execPath, args, { cwd: root }));
});

test('every link leads to a file and a heading that exist', () => {
  assert.ok(pages.length > 50);
  assert.deepEqual(
    pages.flatMap((page) => brokenLinks(page, read).map((link) => `${page}: ${link}`)),
    [],
  );
});

test('missing files and headings are found, but not in code', () => {
  const files = new Map([
    [
      'a.md',
      '# A\n[1](#a) [2](#b) [3](b.md#its-key_1) [4](b.md#comment) ![5](c.png) `[6](d)` [7](https://e.example)',
    ],
    ['b.md', "## It's `key_1`\n```sh\n# comment\n```"],
  ]);
  assert.deepEqual(
    brokenLinks('a.md', (name) => files.get(name) ?? null),
    ['#b', 'b.md#comment', 'c.png'],
  );
});

test('every example of configuration or rules loads, and the JSON Schema accepts it', (context) => {
  const examples = pages.flatMap((page) =>
    yamlBlocks(read(page) ?? '').map(({ line, text }) => ({
      at: `${page}:${line}`,
      problems: exampleProblems(text),
    })),
  );
  const others = examples.filter(({ problems }) => problems === null).map(({ at }) => at);
  context.diagnostic(`${examples.length} examples; checked only as YAML: ${others.join(', ')}`);
  assert.ok(examples.length - others.length > 50);
  assert.deepEqual(
    examples.filter(({ problems }) => problems !== null && problems.length > 0),
    [],
  );
});

test('wrong examples of each kind are found', () => {
  for (const [text, problem] of [
    ['clusters: [{ name: a, seed: [] }]', /unknown key seed/],
    ['route: { group_wait: soon }', /valid duration/],
    ['slack_configs: [{ chanel: a }]', /unknown key chanel/],
    ['- { alert: A, expr: "nothing(up)" }', /nothing/],
    ['image: [', /YAMLParseError/],
  ] as const)
    assert.match(String(exampleProblems(text)), problem);
});

test('the JSON Schema accepts files of Prometheus and Alertmanager, and rejects wrong keys and types', () => {
  const file = (name: string): unknown =>
    parse(read(`lib/settings/testdata/${name}.yml`) ?? assert.fail(name), { merge: true });
  for (const config of [
    file('first-steps'),
    file('kubernetes'),
    file('every-key'),
    { notify: file('alertmanager') },
  ])
    assert.deepEqual(schemaProblems(config), []);
  for (const config of [
    { cluster: [] },
    { clusters: {} },
    { clusters: [{}] },
    { detection: { preset: 'other' } },
  ])
    assert.notDeepEqual(schemaProblems(config), []);
});

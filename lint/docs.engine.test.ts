import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { globSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';

import { parse } from 'yaml';

import { exampleProblems, schemaProblems } from './examples.ts';
import { inlineProblems } from './inline-examples.ts';
import { brokenLinks, inlineYaml, yamlBlocks } from './markdown.ts';

const root = path.join(import.meta.dirname, '..');
const pages = globSync(
  ['*.md', '{docs,deploy}/**/*.md', 'bench/README.md', '{bench,demo,lib}/**/DESIGN.md'],
  { cwd: root },
);

/** How the examples for Kubernetes and Ansible begin. They are checked only as YAML. */
const FOREIGN_FILE = /^(?:apiVersion|- nonResourceURLs|- hosts):/;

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

test('every example of configuration or rules loads, and the JSON Schema accepts it', () => {
  const examples = pages.flatMap((page) =>
    yamlBlocks(read(page) ?? '').map(({ line, text }) => ({
      at: `${page}:${line}`,
      text,
      problems: exampleProblems(text),
    })),
  );
  assert.ok(examples.length > 50);
  assert.deepEqual(
    examples.filter(({ text, problems }) =>
      problems === null ? !FOREIGN_FILE.test(text) : problems.length > 0,
    ),
    [],
  );
});

test('every setting that the manual quotes within a sentence loads', () => {
  const examples = pages
    .filter((page) => !page.endsWith('DESIGN.md'))
    .flatMap((page) => inlineYaml(read(page) ?? '').map((text) => ({ page, text })));
  assert.ok(examples.length > 50);
  assert.deepEqual(
    examples.flatMap(({ page, text }) =>
      inlineProblems(text).map((problem) => `${page}: ${text}: ${problem}`),
    ),
    [],
  );
});

test('wrong settings within a sentence are found', () => {
  for (const [sentence, problem] of [
    ['Add `heartbeats: [{ name: a,\nscheme: https }]`.', /unknown key scheme/],
    ['Set `storage.retention.tim: 1d`.', /unknown key tim/],
    ['Set `group_wait: soon`.', /valid duration/],
    ['Add `{ action: drop, regexp: a }`.', /unknown key regexp/],
    ['Set `shceme: https`.', /unknown key shceme/],
    ['Set `seeds: [a`.', /YAMLParseError/],
  ] as const)
    assert.match(String(inlineYaml(sentence).flatMap(inlineProblems)), problem);
});

test('the index links to every page of the manual', () => {
  const index = read('docs/README.md') ?? '';
  const names = globSync(['*.md', 'reference/*.md'], { cwd: path.join(root, 'docs') });
  assert.deepEqual(
    names.filter((name) => !index.includes(`](${name})`)),
    ['README.md'],
  );
});

test('wrong examples of each kind are found', () => {
  for (const [text, problem] of [
    ['clusters: [{ name: a, seed: [] }]', /unknown key seed/],
    ['route: { group_wait: soon }', /valid duration/],
    ['slack_configs: [{ chanel: a }]', /unknown key chanel/],
    ['- { alert: A, expr: "nothing(up)" }', /nothing/],
    ['tls_server_config: { crt_file: a }', /crt_file/],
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

import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { problemText } from '#lib/config/problem.ts';
import { loadConfig } from '#lib/settings/load.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'quorate-scrape-files-'));
after(() => rmSync(folder, { recursive: true, force: true }));
mkdirSync(path.join(folder, 'jobs'));
const write = (name: string, text: string): void => writeFileSync(path.join(folder, 'jobs', name), text);

const load = (files = 'jobs/*.yml') =>
  loadConfig(
    `global: { scrape_interval: 5s }\nscrape_configs: [{ job_name: main }]\nscrape_config_files: ['${files}']\n`,
    path.join(folder, 'p.yml'),
  );

test('jobs of other files join those of the configuration, with their own file names relative to them', () => {
  write(
    'a.yml',
    'scrape_configs:\n  - job_name: a\n    basic_auth: { username: u, password_file: pass }\n    file_sd_configs: [{ files: [t.json] }]\n',
  );
  write('b.yml', 'scrape_configs: [{ job_name: b, scrape_interval: 1m }]\n');
  write('pass', 'hush\n');
  const loaded = load();
  assert.ok(loaded.ok, loaded.ok ? '' : loaded.problems.map(problemText).join('\n'));
  const { scrapes } = loaded.config;
  assert.deepEqual(
    scrapes.map(({ name, intervalMs }) => [name, intervalMs]),
    [
      ['main', 5000],
      ['a', 5000],
      ['b', 60_000],
    ],
  );
  assert.equal(scrapes[1]?.access.authorization, `Basic ${Buffer.from('u:hush').toString('base64')}`);
  assert.equal(scrapes[1]?.discoveries[0]?.folder, path.join(folder, 'jobs'));
  const read = loaded.files.map((file) => path.relative(folder, file));
  assert.deepEqual(read.toSorted(), ['jobs/a.yml', 'jobs/b.yml', 'jobs/pass']);
});

test('an error has the name and line of its file', () => {
  const problemsOf = (text: string): string => {
    write('wrong.yaml', text);
    const loaded = load('jobs/wrong.yaml');
    return loaded.ok ? '' : loaded.problems.map(problemText).join('\n');
  };
  const at = path.join(folder, 'jobs', 'wrong.yaml');
  assert.ok(
    problemsOf('scrape_configs:\n  - job_name: a\n    scrape_intervall: 1s\n').startsWith(
      `${at}:3:5: unknown key`,
    ),
  );
  assert.ok(
    problemsOf('scrape_configs:\n  - job_name: main\n').startsWith(
      `${at}:2:5: scrape job main is defined twice`,
    ),
  );
  assert.ok(problemsOf('global: {}\n').startsWith(`${at}:1:1: unknown key global`));
  assert.ok(problemsOf('a: [').startsWith(`${at}:1:`));
  assert.equal(problemsOf(''), '');
});

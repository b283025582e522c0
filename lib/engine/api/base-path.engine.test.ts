import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { problemText } from '#lib/config/problem.ts';
import { parseBasePath } from '#lib/model/base-path.ts';
import { ROOT } from '#lib/runtime/installation.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { routes } from './routes.ts';

test('no page or route can be the sub-path', () => {
  const pages = globSync('**/page.tsx', { cwd: path.join(ROOT, 'app') }).map(
    (file) => `/${file.replace('(pages)/', '')}`,
  );
  const names = new Set(
    [...pages, ...routes.map((route) => route.path)].map((each) => each.split('/')[1] ?? ''),
  );
  names.delete('prometheus'); // its routes are also at the root
  // Releases accepted these as sub-paths before they were pages or routes.
  for (const name of ['checks', 'embeds', 'help', 'hosts', 'mcp', 'risks', 'status', 'status-pages']) {
    assert.equal(parseBasePath(name), `/${name}`);
    names.delete(name);
  }
  for (const name of names) assert.throws(() => parseBasePath(name), /QUORATE_BASE_PATH/, name);
});

test('a configuration for another sub-path loads, with a warning', () => {
  const loaded = loadConfig('self:\n  external_url: https://ops.example/other/\n', 'quorate.yml');
  assert.ok(loaded.ok);
  assert.match(loaded.warnings.map(problemText).join(), /^quorate.yml:2:.*QUORATE_BASE_PATH=\/other,/);
});

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import config from '../oxlint.config.ts';
import { LAYERS, PARTS } from './layers.ts';

const root = path.join(import.meta.dirname, '..');
const folder = mkdtempSync(path.join(tmpdir(), 'layers-'));
after(() => rmSync(folder, { recursive: true }));

/** Lints the given files with the project's configuration. @returns oxlint's report */
const lint = (files: Readonly<Record<string, string>>): string => {
  rmSync(folder, { recursive: true });
  mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(folder, '.oxlintrc.json'), JSON.stringify(config));
  writeFileSync(
    path.join(folder, 'package.json'),
    JSON.stringify({ type: 'module', imports: { '#lib/*': './lib/*' } }),
  );
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  try {
    return execFileSync(
      process.execPath,
      [path.join(root, 'node_modules/oxlint/bin/oxlint'), '--format', 'unix', '.'],
      { cwd: folder, encoding: 'utf8' },
    );
  } catch (cause) {
    return cause instanceof Error && 'stdout' in cause ? String(cause.stdout) : '';
  }
};

test('LAYERS lists every folder of lib', () => {
  const known = LAYERS.map(({ folder }) => folder);
  for (const name of readdirSync(path.join(root, 'lib')))
    assert.ok(known.includes(name), `lib/${name} has no line`);
});

for (const [place, { folder: own, isPure }] of LAYERS.filter(({ folder }) => folder !== 'view').entries())
  test(`${own}: an import from below is reported, and so is one by a long relative path`, () => {
    const above = LAYERS[place - 1]?.folder;
    const below = LAYERS[LAYERS.findIndex(({ folder }) => folder === own) + 1]?.folder;
    const files: Record<string, string> = {
      [`lib/${own}/deep/relative.ts`]: "import '../../model/node.ts';\n",
      [`lib/${own}/service/fine.ts`]:
        above === undefined ? 'export const fine = 1;\n' : `import '#lib/${above}/x.ts';\n`,
    };
    if (below !== undefined) {
      files[`lib/${own}/downward.ts`] = `import '#lib/${below}/x.ts';\n`;
      files[`lib/${own}/type-only.ts`] = `import type { X } from '#lib/${below}/x.ts';\nexport type Y = X;\n`;
    }
    files[`lib/${own}/network/fine.ts`] = "import { connect } from 'node:net';\nconnect(80);\n";
    files[`lib/${own}/get.ts`] = "import { get } from 'node:http';\nget('http://a');\n";
    files[`lib/${own}/socket.ts`] = "import { connect } from 'node:net';\nconnect(80);\n";
    files[`lib/${own}/request.ts`] = "import { request } from 'undici';\nvoid request('http://a');\n";
    if (isPure) {
      files[`lib/${own}/effect.ts`] = "import './service/fine.ts';\n";
      files[`lib/${own}/node.ts`] = "import 'node:fs';\n";
      files[`lib/${own}/clock.ts`] = 'export const now = () => Date.now();\n';
      files[`lib/${own}/chance.ts`] = 'export const chance = () => Math.random();\n';
      files[`lib/${own}/timer.ts`] = 'export const later = () => setTimeout(() => undefined, 1);\n';
    }
    const report = lint(files);
    for (const name of Object.keys(files)) {
      const isReported = report.includes(name);
      assert.equal(isReported, !name.endsWith('fine.ts'), `${name}: ${report}`);
    }
  });

for (const [parent, parts] of Object.entries(PARTS))
  test(`${parent}: every subfolder has a place, and may import only those before it`, () => {
    const found = readdirSync(path.join(root, parent), { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && entry.name !== 'testdata')
      .map(({ name }) => name);
    assert.deepEqual(parts.toSorted(), found.toSorted());
    const [first, second] = parts;
    const files = {
      [`${parent}/${first}/aliased.ts`]: `import '#${parent}/${second}/x.ts';\n`,
      [`${parent}/${first}/relative.ts`]: `import '../${second}/x.ts';\n`,
      [`${parent}/${first}/engine.ts`]: "import '#lib/engine/boot.ts';\n",
      [`${parent}/${second}/fine.ts`]: `import '#${parent}/${first}/x.ts';\n`,
    };
    const report = lint(files);
    for (const name of Object.keys(files))
      assert.equal(report.includes(name), !name.endsWith('fine.ts'), `${name}: ${report}`);
  });

test('reports domain imports in components, engine imports in pages, import cycles and explicit any', () => {
  const report = lint({
    'components/bad.tsx': "import '#lib/consensus/view/view.ts';\n",
    'app/page.tsx': "import '#lib/engine/boot.ts';\n",
    'lib/model/a.ts': "import { b } from './b.ts';\nexport const a = () => b;\n",
    'lib/model/b.ts': "import { a } from './a.ts';\nexport const b = () => a;\n",
    'lib/model/any.ts': 'export const x = (y: any) => y;\n',
  });
  for (const name of ['components/bad.tsx', 'app/page.tsx', 'lib/model/a.ts', 'lib/model/any.ts'])
    assert.ok(report.includes(name), `${name}: ${report}`);
});

test('browser code imports the types of routes, but not the routes', () => {
  const report = lint({
    'lib/view/api.ts':
      "import type { alertRoutes } from '#lib/engine/api/routes.ts';\nexport type A = typeof alertRoutes;\n",
    'components/address.ts': "import '#lib/view/api.ts';\n",
    'components/route.ts': "import '#lib/alerting/api/routes.ts';\n",
    'lib/view/client/route.ts': "import '#lib/alerting/api/routes.ts';\n",
  });
  assert.ok(!report.includes('lib/view/api.ts') && !report.includes('components/address.ts'), report);
  assert.ok(report.includes('components/route.ts') && report.includes('lib/view/client/route.ts'), report);
  const withValue = lint({
    'lib/view/api.ts':
      "import { alertRoutes } from '#lib/engine/api/routes.ts';\nexport const first = alertRoutes[0];\n",
  });
  assert.ok(withValue.includes('lib/view/api.ts'), withValue);
});

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';
import { ROOT } from '#lib/runtime/installation.ts';

const DEPLOY = path.join(ROOT, 'deploy');

const run = (line: string) => {
  const [program = '', ...args] = line.split(' ');
  return spawnSync(program, args, { cwd: DEPLOY, encoding: 'utf8' });
};

test('systemd accepts every line of the unit', (t) => {
  const { error, status, stderr } = run('systemd-analyze verify ./quorate.service');
  if (error !== undefined) return t.skip('not installed: systemd-analyze');
  assert.equal(status, 0, stderr);
  assert.doesNotMatch(stderr, /quorate/); // an unknown key is only a warning
});

test('Docker Compose accepts its file', (t) => {
  const compose = ['docker compose', 'docker-compose'].find((each) => run(`${each} version`).status === 0);
  if (compose === undefined) return t.skip('not installed: docker compose');
  const { status, stderr } = run(`${compose} config`);
  assert.equal(status, 0, stderr);
});

test('the first configuration of a service asks for a login', () => {
  const loaded = loadConfig(readFileSync(path.join(DEPLOY, 'config/quorate.yml'), 'utf8'), null);
  assert.equal(loaded.ok && loaded.config.auth.accounts, true);
});

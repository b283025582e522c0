import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { readCommandLine } from '../bin/command-line.ts';
import { PAGE, PAGE_FILE } from '../bin/help.ts';

test('the reference of commands is current', () => {
  assert.equal(readFileSync(PAGE_FILE, 'utf8'), PAGE, 'run "node bin/help.ts"');
});

const read = (line: string) => readCommandLine(line.split(' '));

test('a usual command line of Prometheus works', () => {
  const { options, errors, warnings, positionals } = read(
    '--config.file p.yml --storage.tsdb.path=d --web.listen-address=:9090 --no-web.enable-lifecycle --query.timeout 120s --web.enable-otlp-receiver --web.console.templates consoles --storage.tsdb.no-lockfile',
  );
  assert.deepEqual(
    { ...options },
    { config: 'p.yml', data: 'd', listen: ':9090', 'web.enable-lifecycle': false },
  );
  assert.deepEqual([errors, positionals], [[], []]);
  assert.deepEqual(
    warnings.map((text) => text.split(' has no effect')[0]),
    ['--web.console.templates', '--storage.tsdb.no-lockfile'],
  );
});

test('an option that can’t be used gets one error with the remedy', () => {
  for (const [line, expected] of Object.entries({
    '--query.lookback-delta=10m': /always 5m.*lookback_delta/,
    '--no-web.enable-remote-write-receiver': /auth\.accounts/,
    '--agent': /remote_write/,
    '--log-level=debug': /did you mean --log\.level/,
    '-config': /did you mean --config/,
    '--constructor': /^Unknown option --constructor; see/,
    '--log.level=loud': /one of debug, info/,
    '--data --demo': /--data needs a value/,
    '--insecure=false': /takes no value/,
    '--web.listen-address=:1 --web.listen-address=:2': /only once/,
  })) {
    const { errors } = read(line);
    assert.equal(errors.length, 1, line);
    assert.match(errors.join(), expected);
  }
});

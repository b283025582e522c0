import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { closeSync, existsSync, openSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { test } from 'node:test';

const program = (format: string, code: string): string[] => [
  '--input-type=module',
  '--eval',
  `import { atAnyLevel, startLog } from '${import.meta.resolve('./log.ts')}'; startLog('warn', '${format}'); ${code}`,
];

test('an entry is one line, without passwords, unless its level is too low', () => {
  const code = String.raw`console.log('low'); console.warn('a\nb\r\u2028 http://u:pw@h/'); atAnyLevel(() => console.log('link'))`;
  for (const [format, expected] of Object.entries({
    text: String.raw`T WARN  [main] a\nb\u000d\u2028 http://u:<secret>@h/`,
    logfmt: String.raw`time=T level=WARN thread=main msg="a\nb\r\u2028 http://u:<secret>@h/"`,
    json: String.raw`{"level":"WARN","time":"T","thread":"main","msg":"a\nb\r\u2028 http://u:<secret>@h/"}`,
  })) {
    const { stderr } = spawnSync(process.execPath, program(format, code), { encoding: 'utf8' });
    const [first, second = ''] = stderr.replace(/[\d-]+T[\d:.]+Z/, 'T').split('\n');
    assert.equal(first, expected);
    assert.match(second, /INFO.*link/);
  }
});

const FLOOD = `for (let i = 0; i < 1000; i += 1) console.warn('x'.repeat(4000)); process.stdout.write('done');`;

test('an output that nobody reads stalls nothing, and each line is written whole or counted', async (t) => {
  const child = spawn(process.execPath, program('text', `${FLOOD} process.stdin.resume()`));
  t.after(() => child.kill());
  await new Promise((resolve) => child.stdout.once('data', resolve));
  let lines = 0;
  for await (const line of createInterface(child.stderr)) {
    const dropped = /(\d+) log lines were dropped/.exec(line)?.[1];
    lines += Number(dropped ?? 1);
    if (dropped !== undefined) break;
    assert.match(line, /^\S+ WARN {2}\[main\] x{4000}$/);
  }
  assert.equal(lines, 1000);
});

test('a full disk doesn’t end the process', { skip: !existsSync('/dev/full') }, () => {
  const full = openSync('/dev/full', 'w');
  const { status, stdout } = spawnSync(process.execPath, program('json', FLOOD), {
    stdio: ['ignore', 'pipe', full],
  });
  closeSync(full);
  assert.deepEqual([status, String(stdout)], [0, 'done']);
});

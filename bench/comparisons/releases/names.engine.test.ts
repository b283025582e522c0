import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { after, test } from 'node:test';

import { eventually, send, startQuorate } from '#lib/engine/testdata/quorate.ts';

import { commandLine, interfaceNames, metricNames } from './interfaces.ts';
import { formatNames, missingNames } from './names.ts';
import { createClient, RECORDINGS, startScene } from './scene.ts';

const root = path.join(import.meta.dirname, '../../..');

/** Values that c4c92fa4 returned where 30c0c0b4 returns others. A field can't have both (`docs/upgrading.md`). */
const REPLACED = / › response › .*(?:source › =ready|kind › =channel\.changed)$/;

const scene = await startScene();
const quorate = await startQuorate({ config: `${scene.config}self: { canary: [] }` });
after(() => Promise.all([quorate.stop(), scene.stop()]));
const client = createClient((line) => send(line));

await eventually('kv is measured', async () =>
  (await client.text('GET /api/v1/query?query=quorate_node_suspicion_phi')).includes('kv-1'),
);
await scene.kv.kill('kv-1');
const { body } = await eventually('a message about the node', async () => scene.received[0]);
const names = await interfaceNames(root, client, body);

for (const release of readdirSync(RECORDINGS))
  test(`every route, field, command, flag, key, metric and alert of ${release} still exists`, async () => {
    const released = readFileSync(path.join(RECORDINGS, release, 'names.yml'), 'utf8');
    const missing = async (): Promise<string[]> =>
      missingNames(released, formatNames([...names, ...(await metricNames(client))])).filter(
        (name) => !REPLACED.test(name),
      );
    await eventually('all series were written', async () =>
      (await missing()).every((name) => !name.startsWith('labels of series')),
    ).catch(() => undefined); // the assertion names them
    assert.deepEqual(await missing(), []);
  });

test('the commands and flags that the help lists are accepted', () => {
  const { commands, flags } = commandLine(root);
  const errorsOf = (...args: string[]): string =>
    spawnSync(process.execPath, [path.join(root, 'bin/quorate.ts'), ...args], { encoding: 'utf8' }).stderr;
  assert.match(errorsOf('--help', '--nothing'), /Unknown option/);
  assert.doesNotMatch(errorsOf('--help', ...flags.flatMap((flag) => [flag, 'x'])), /Unknown option/);
  // With these addresses, each command ends before it does anything.
  const unknown = [...commands, 'nothing'].filter((command) =>
    errorsOf(command, '--listen=x', '--url=x').includes('there is no command'),
  );
  assert.deepEqual(unknown, ['nothing']);
});

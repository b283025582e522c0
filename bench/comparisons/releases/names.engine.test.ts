import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { after, test } from 'node:test';

import { eventually, send, startQuorate } from '#lib/engine/testdata/quorate.ts';

import { commandLine, interfaceNames, metricNames } from './interfaces.ts';
import { formatNames, missingNames } from './names.ts';
import { createClient, RECORDINGS, startScene } from './scene.ts';

const root = path.join(import.meta.dirname, '../../..');

/** The recording whose names must still work. Older ones only have their data. */
const LAST_RELEASE = 'f35884e8';

/** Names that it offered, but had deprecated (`docs/upgrading.md`). */
const REMOVED = [
  /^routes › \w+ \/api\/(?:channels|targets\/look)\b/,
  /^(?:routes › .* › response|stream) › (?:.* › )?(?:needs|strongest|cuts|fused)(?: › |$)/,
  /^stream › delta › gone$/,
  /^configuration › scrape_configs › scrape_fallback_protocol$/,
  /^metrics › quorate_main_process_(?:cpu_|resident_memory_|start_time_)/,
];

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

test(`every route, field, command, flag, key, metric and alert of ${LAST_RELEASE} still exists`, async () => {
  const released = readFileSync(path.join(RECORDINGS, LAST_RELEASE, 'names.yml'), 'utf8');
  const missing = async (): Promise<string[]> =>
    missingNames(released, formatNames([...names, ...(await metricNames(client))])).filter(
      (name) => !REMOVED.some((pattern) => pattern.test(name)),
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

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

import { z } from 'zod';

import { enterNamespace, isInNamespace } from '#bench/harness/namespace.ts';
import { ROOT } from '#lib/runtime/installation.ts';
import { serveNames } from '#lib/runtime/network/testdata/name-server.ts';

/** `names.ts [BUILT_CHECKOUT]`: while DNS drops the queries for 200 names, other nodes stay up and messages arrive. */

enterNamespace(true);
if (!isInNamespace()) throw new Error('This needs network namespaces.');
const quorate = path.resolve(process.argv[2] ?? ROOT, 'bin/quorate.ts');
const folder = mkdtempSync(path.join(tmpdir(), 'quorate-names-'));
const write = (name: string, content: string): string => {
  writeFileSync(path.join(folder, name), content);
  return path.join(folder, name);
};
execFileSync('ip', ['link', 'set', 'lo', 'up']);
execFileSync('mount', [
  '--bind',
  write('resolv.conf', 'nameserver 127.0.0.1\nsearch test\n'),
  '/etc/resolv.conf',
]);
execFileSync('mount', ['--bind', write('hosts', ''), '/etc/hosts']);

let isHanging = false;
await serveNames((name) => {
  if (isHanging && name.startsWith('hang')) return 'drop';
  return /^(?:hang\d+|bystander|searched|webhook)\.test$/.test(name) ? ['127.0.0.1'] : 'unknown';
}, 53);
const told = Promise.withResolvers<number>();
const server = createServer((request, response) => {
  void text(request).then((body) => {
    if (body.includes('"node":"127.0.0.1:8001"')) told.resolve(Date.now());
    response.setHeader('connection', 'close').end();
  });
}).listen(8000, '127.0.0.1');
const victim = createServer((_request, response) => response.end()).listen(8001, '127.0.0.1');
await once(server, 'listening');

const others = ['bystander.test:8000', 'searched:8000', 'listed:8000'];
const job = (name: string, targets: string[]): object => ({ name, tcp: {}, static_configs: [{ targets }] });
const config = {
  heartbeats: [
    job(
      'hanging',
      Array.from({ length: 200 }, (_, i) => `hang${i}.test:8000`),
    ),
    job('others', others),
    job('by-address', ['127.0.0.1:8000']), // or Quorate may conclude that it has lost its network
    { name: 'victim', pull: {}, static_configs: [{ targets: ['127.0.0.1:8001'] }] },
  ],
  notify: {
    route: { receiver: 'ops', group_by: ['node'], group_wait: '1s' },
    receivers: [{ name: 'ops', webhook_configs: [{ url: 'http://webhook.test:8000/' }] }],
  },
};
const file = write('quorate.yml', JSON.stringify(config));
const child = spawn(process.execPath, [quorate, '--config', file, '--data', `${folder}/data`], {
  stdio: 'ignore',
});
const read = async (address: string): Promise<string> =>
  (await fetch(`http://127.0.0.1:9320/api/${address}`)).text();

await sleep(15_000);
isHanging = true;
write('hosts', '127.0.0.1 listed\n');
await sleep(45_000);
const details = await Promise.all(others.map((node) => read(`nodes/${node}`)));
const Reached = z.object({ state: z.literal('up'), lastProbe: z.object({ outcome: z.literal('ok') }) });
const killedAt = Date.now();
victim.close().closeAllConnections();
const delayMs = (await Promise.race([told.promise, sleep(20_000, Infinity)])) - killedAt;
const checks: (readonly [string, boolean])[] = [
  ...others.map(
    (node, i) => [`${node} is reached`, Reached.safeParse(JSON.parse(details[i] ?? '')).success] as const,
  ),
  ['the error of a hanging name is about DNS', (await read('nodes/hang0.test:8000')).includes('EAI_AGAIN')],
  [`a kill is reported (${delayMs === Infinity ? 'not in 20 s' : `after ${delayMs} ms`})`, delayMs < 5000],
];
for (const [what, holds] of checks) console.log(`${holds ? 'ok    ' : 'FAILED'} ${what}`);
child.kill('SIGKILL');
await once(child, 'exit');
rmSync(folder, { recursive: true });
process.exit(checks.every(([, holds]) => holds) ? 0 : 1);

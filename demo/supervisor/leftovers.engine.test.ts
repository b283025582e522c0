import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { killLeftovers, rememberProcesses } from './leftovers.ts';

const LISTENER = `
  const server = require('node:net').createServer().listen(0, '127.0.0.1', () => console.log(server.address().port));
  for (let i = 0; i < 4; i++) require('node:crypto').pbkdf2('a', 'b', 1e7, 64, 'sha512', () => {});`;

test('killLeftovers returns only after the ports are free, even if the threads of a process were busy', async (t) => {
  const dir = await mkdtemp(path.join(tmpdir(), 'quorate-leftovers-'));
  t.after(() => rm(dir, { recursive: true, force: true }));
  for (let run = 0; run < 10; run++) {
    const child = spawn(process.execPath, ['-e', LISTENER], { stdio: ['ignore', 'pipe', 'inherit'] });
    t.after(() => child.kill('SIGKILL'));
    const [port] = await once(child.stdout, 'data');
    assert.ok(child.pid);
    rememberProcesses(dir, [child.pid]);
    assert.deepEqual(await killLeftovers(dir), [child.pid]);
    const server = createServer().listen({ port: Number(port), host: '127.0.0.1', exclusive: true });
    await once(server, 'listening');
    server.close();
  }
});

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';

import { startProduct } from '#bench/harness/product.ts';
import { ROOT } from '#lib/runtime/installation.ts';

test('the health check of the image works on any port, also after a crash', async (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-health-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const env = { QUORATE_HEALTH_SOCKET: path.join(folder, 'health.sock') };
  const dockerfile = readFileSync(path.join(ROOT, 'deploy/Dockerfile'), 'utf8');
  const script = /^HEALTHCHECK .*"-e", "(.*)"\]$/m.exec(dockerfile)?.[1] ?? '';
  const run = (code: string) =>
    promisify(execFile)(process.execPath, ['-e', code], { env: { ...process.env, ...env } });
  for (let start = 0; start < 2; start++) {
    const product = await startProduct({ env });
    t.after(() => product.stop('SIGKILL'));
    await run(script);
    await assert.rejects(run(script.replace('/-/healthy', '/metrics')), { code: 1 });
    await product.stop('SIGKILL');
    await assert.rejects(run(script), { code: 1 });
  }
});

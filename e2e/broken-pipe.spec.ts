import { readFileSync } from 'node:fs';

import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { StatusDto } from '#lib/status/schema.ts';

/** User and system time that a process has used so far, in ticks of 10 ms (proc(5)). */
const cpuTicks = (pid: number): number => {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return Number(fields[11]) + Number(fields[12]);
};

test('the dashboard keeps running, without a busy loop, after the reader of its output is gone', async () => {
  const product = await startProduct({
    config: 'heartbeats:\n  - name: nobody\n    static_configs: [{ targets: [] }]\n    pull: {}\n',
  });
  product.process.stdout?.destroy();
  product.process.stderr?.destroy();
  await fetch(`${product.url}/-/reload`, { method: 'POST' });
  for (let i = 0; i < 5; i += 1) product.process.kill('SIGHUP');
  const pid = product.process.pid ?? 0;
  await eventually('it uses less than half a core for a second', async () => {
    const [before, since] = [cpuTicks(pid), performance.now()];
    await new Promise((resolve) => setTimeout(resolve, 1000));
    expect((await product.get<StatusDto>('/api/status')).ready).toBe(true);
    return cpuTicks(pid) - before < (performance.now() - since) / 20;
  });
  expect(await product.stop()).toBe(0);
});

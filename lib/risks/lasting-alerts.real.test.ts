import assert from 'node:assert/strict';
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { startProduct } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import { notifyAtOnce } from '#bench/real/conformance/notices.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';

import type { LimitDto } from './api/schema.ts';

const WAIT_MS = 240_000;
const SHIFTED_CLOCK = path.join(import.meta.dirname, '../data-folder/testdata/shifted-clock.cjs');

test(
  'of several full disks, only those that are freed or removed get the all-clear',
  { timeout: 900_000 },
  async (t) => {
    /** In percent. */
    const used = new Map(
      Object.entries({ '/read-only': 80, '/brim': 99.2, '/freed': 80, '/unmounted': 80, '/freed-later': 80 }),
    );
    let isReadOnly = false;
    const textOf = (mountpoint: string, percent: number): string =>
      Object.entries({
        avail_bytes: (100 - percent) * 1e9,
        size_bytes: 100e9,
        readonly: Number(isReadOnly && mountpoint === '/read-only'),
      })
        .map(([name, value]) => `node_filesystem_${name}{mountpoint="${mountpoint}"} ${value}\n`)
        .join('');
    const [host, rare, receiver] = [
      await serveMetrics(() => [...used].map((each) => textOf(...each)).join('')),
      await serveMetrics(() => textOf('/warned', 95)),
      await startReceiver(),
    ];
    const dataDir = mkdtempSync(path.join(tmpdir(), 'quorate-'));
    const shift = path.join(dataDir, 'shift');
    writeFileSync(shift, '0');
    const configOf = (rareTargets: string[]) =>
      JSON.stringify({
        scrape_configs: [
          { job_name: 'node', scrape_interval: '5s', static_configs: [{ targets: [host.address] }] },
          { job_name: 'rare', static_configs: [{ targets: rareTargets }] },
        ],
        rule_overrides: [{ alert: 'LimitNearlyReached', for: '0s' }],
        notify: notifyAtOnce(receiver.url),
      });
    const product = await startProduct({
      dataDir,
      config: configOf([rare.address]),
      env: { NODE_OPTIONS: `--require=${SHIFTED_CLOCK}`, CLOCK_SHIFT_FILE: shift },
    });
    t.after(async () => {
      await Promise.all([product.stop(), receiver.stop(), host.stop(), rare.stop()]);
      rmSync(dataDir, { recursive: true });
    });
    const sent = (wanted: string, rule = 'LimitImminent'): string[] => {
      const alerts = receiver.received.flatMap(({ body }) => body.alerts);
      const own = alerts.filter(({ status, labels }) => status === wanted && labels['alertname'] === rule);
      return [...new Set(own.map(({ labels }) => labels['part'] ?? ''))].sort();
    };
    const until = (what: string, check: () => unknown) => eventually(what, check, WAIT_MS);

    await until(
      'all are read',
      async () => (await product.get<{ limits: LimitDto[] }>('/api/limits')).limits.length >= used.size,
    );
    for (const name of used.keys()) used.set(name, 100);
    await until('all page', () => sent('firing').length === used.size);
    await until('one warns', () => sent('firing', 'LimitNearlyReached').includes('/warned'));

    isReadOnly = true;
    used.set('/freed', 50);
    await until('the freed one ends', () => sent('resolved').includes('/freed'));

    writeFileSync(`${shift}.new`, String(3 * 3_600_000));
    renameSync(`${shift}.new`, shift);
    await until('the step is noticed', () => product.output().includes('the system clock was set'));
    used.set('/freed-later', 50);
    await until('the other one ends', () => sent('resolved').includes('/freed-later'));
    assert.deepEqual(sent('resolved'), ['/freed', '/freed-later']);
    assert.ok(!sent('resolved', 'LimitNearlyReached').includes('/warned'));

    used.delete('/unmounted');
    writeFileSync(path.join(dataDir, 'quorate.yml'), configOf([]));
    await eventually(
      'the removed ones end',
      () =>
        sent('resolved').includes('/unmounted') && sent('resolved', 'LimitNearlyReached').includes('/warned'),
      2 * WAIT_MS,
    );
    const { alerts } = await product.get<AlertsDto>('/api/alerts');
    assert.deepEqual(
      alerts.flatMap(({ rule, labels }) => (rule === 'LimitImminent' ? labels['part'] : [])).sort(),
      ['/brim', '/read-only'],
    );
  },
);

import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';

import { notifyAtOnce } from '../../bench/real/conformance/notices.ts';
import { startProduct } from '../../bench/harness/product.ts';
import { startReceiver } from '../../bench/harness/receiver.ts';
import { eventually } from '../../bench/harness/wait.ts';
import type { RisksDto } from './api/schema.ts';

const FILLS_MS = 240_000;

test(
  'a disk that fills pages once, also across a restart, and its repair sends no warning',
  { timeout: 600_000 },
  async (t) => {
    const began = Date.now();
    let isFreed = false;
    const exporter = await serveMetrics(() => {
      const free = isFreed ? 50e9 : Math.max(0, 12e9 * (1 - (Date.now() - began) / FILLS_MS));
      return `node_filesystem_avail_bytes{mountpoint="/"} ${free}\nnode_filesystem_size_bytes{mountpoint="/"} 100e9\n`;
    });
    const receiver = await startReceiver();
    const dataDir = mkdtempSync(path.join(tmpdir(), 'quorate-'));
    const config = JSON.stringify({
      scrape_configs: [
        { job_name: 'node', scrape_interval: '5s', static_configs: [{ targets: [exporter.address] }] },
      ],
      notify: notifyAtOnce(receiver.url),
    });
    let product = await startProduct({ dataDir, config });
    t.after(async () => {
      await Promise.all([product.stop(), receiver.stop(), exporter.stop()]);
      rmSync(dataDir, { recursive: true });
    });
    const sent = () =>
      receiver.received.flatMap(({ body }) =>
        body.alerts.map(({ labels, status }) => `${labels.alertname} ${status}`),
      );
    const firing = async () =>
      (await product.get<AlertsDto>('/api/alerts')).alerts.filter(({ state }) => state !== 'pending');

    await eventually('it pages', () => sent().length > 0, FILLS_MS);
    assert.match(
      receiver.received[0]?.body.alerts[0]?.annotations.summary ?? '',
      /runs out of disk space \(\/\) in about/,
    );
    await eventually('the warnings fire behind it', async () => (await firing()).length === 3, FILLS_MS);
    await product.stop();
    product = await startProduct({ dataDir, config });
    await eventually(
      'it is full',
      async () => /has run out/.test((await product.get<RisksDto>('/api/risks')).risks[0]?.title.text ?? ''),
      FILLS_MS,
    );
    isFreed = true;
    await eventually(
      'all have ended',
      async () => (await firing()).length === 0 && sent().length > 1,
      FILLS_MS,
    );
    assert.deepEqual(sent(), ['LimitImminent firing', 'LimitImminent resolved']);
  },
);

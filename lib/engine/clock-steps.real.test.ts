import assert from 'node:assert/strict';
import { globSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';

const [LIBRARY] = globSync('/usr/lib/*/faketime/libfaketimeMT.so.1');
const skip = LIBRARY === undefined && 'libfaketime isn’t installed';
const HOUR = 3_600_000;

interface Alert {
  readonly id: string;
  readonly rule: string;
  readonly state: string;
  readonly labels: Record<string, string>;
  readonly acknowledgement?: object | null;
}

const startNode = async (t: TestContext) => {
  const server = createServer((_request, response) => response.end('queue 100\n'));
  const port = await freePort();
  await once(server.listen(port, '127.0.0.1'), 'listening');
  const kill = (): void => {
    server.close();
    server.closeAllConnections();
  };
  t.after(kill);
  return { id: `127.0.0.1:${port}`, kill };
};

/** Quorate with three nodes and a rule on scraped samples. Only its wall clock is faked. */
const setUp = async (t: TestContext, offset: string) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-clock-'));
  const file = path.join(folder, 'offset');
  const setClock = (text: string): void => {
    writeFileSync(`${file}.new`, text);
    renameSync(`${file}.new`, file);
  };
  setClock(offset);
  const [a, b, c, receiver] = [
    await startNode(t),
    await startNode(t),
    await startNode(t),
    await startReceiver(),
  ];
  t.after(receiver.stop);
  const config = JSON.stringify({
    heartbeats: [{ name: 'web', interval: '1s', static_configs: [{ targets: [a.id, b.id, c.id] }] }],
    scrape_configs: [
      {
        job_name: 'queues',
        scrape_interval: '10s',
        fallback_scrape_protocol: 'PrometheusText0.0.4',
        static_configs: [{ targets: [c.id] }],
      },
    ],
    notify: {
      route: { receiver: 'all', group_by: ['...'], group_wait: '0s', group_interval: '1s' },
      receivers: [{ name: 'all', webhook_configs: [{ url: receiver.url }] }],
    },
  });
  const env = {
    LD_PRELOAD: LIBRARY ?? '',
    FAKETIME_TIMESTAMP_FILE: file,
    FAKETIME_CACHE_DURATION: '1',
    FAKETIME_DONT_FAKE_MONOTONIC: '1',
  };
  const product = await startProduct({ config, env });
  t.after(async () => {
    await product.stop();
    rmSync(folder, { recursive: true });
  });
  await product.change('POST /api/rules', { group: 'own', kind: 'alert', name: 'Queue', expr: 'queue > 10' });
  const told = (status: string): string[] =>
    receiver.received
      .flatMap(({ body }) => body.alerts)
      .filter(
        (alert) => alert.status === status && ['NodeDown', 'Queue'].includes(alert.labels.alertname ?? ''),
      )
      .map(({ labels }) => labels.node ?? labels.alertname ?? '');
  const alerts = async () => (await product.get<{ alerts: Alert[] }>('/api/alerts')).alerts;
  const alertOf = async (node: string) =>
    (await alerts()).find(({ rule, labels }) => rule === 'NodeDown' && labels.node === node);
  const isUp = async (): Promise<boolean> =>
    (await product.get<{ nodes: { state: string }[] }>('/api/nodes')).nodes.filter(
      ({ state }) => state === 'up',
    ).length === 3;
  await eventually('all nodes are up', isUp);
  a.kill();
  await eventually('both alerts', () => told('firing').length === 2, 90_000);
  await product.change('POST /api/alerts/acknowledge', { alerts: [(await alertOf(a.id))?.id], by: 'ops' });
  /** Sets the clock, and waits for its event and for a scrape at the new time. */
  const step = async (text: string): Promise<number> => {
    setClock(text);
    const [event] = await eventually('the event of the step', async () => {
      const { events } = await product.get<{ events: { at: string }[] }>(
        '/api/events?kind=monitor.clock-jump',
      );
      return events.length > 0 && events;
    });
    const at = Date.parse(event?.at ?? '');
    const evaluated = `timestamp(ALERTS{alertname="Queue"}) > ${at / 1000} and on () timestamp(queue) > ${at / 1000}`;
    await eventually(
      'an evaluation with new samples',
      async () => {
        const found = await product.get<{ data: { result: object[] } }>(
          `/api/v1/query?query=${encodeURIComponent(evaluated)}`,
        );
        return found.data.result.length > 0;
      },
      90_000,
    );
    return at;
  };
  const lane = async (node: string, from: number) => {
    const address = `/api/timeline?node=${node}&kinds=state&from=${new Date(from).toISOString()}`;
    const { lanes } = await product.get<{
      lanes: { segments: { from: string; to: string; value: string }[] }[];
    }>(address);
    return lanes[0]?.segments ?? [];
  };
  return { a, b, c, product, told, alertOf, step, lane };
};

test(
  'after the clock is corrected backwards, a dead node keeps its alert and the next one gets its own',
  { skip },
  async (t) => {
    const { a, b, product, told, alertOf, step, lane } = await setUp(t, '+2h');
    const at = await step('+0');
    assert.ok(Math.abs(at - Date.now()) < HOUR, 'new events have the right time');
    b.kill();
    await eventually('the alert of the second node', () => told('firing').includes(b.id));
    assert.deepEqual(told('resolved'), []);
    assert.ok((await alertOf(a.id))?.acknowledgement);
    assert.equal((await lane(a.id, at - HOUR)).at(-1)?.value, 'down');
    assert.equal((await fetch(`${product.url}/-/healthy`)).status, 200);
  },
);

test(
  'after a step forward, alerts and acknowledgements stay, and the gap is unobserved',
  { skip },
  async (t) => {
    const { a, c, told, alertOf, step, lane } = await setUp(t, '+0');
    const at = await step('+8h');
    assert.deepEqual([told('resolved'), told('firing').length <= 3], [[], true]);
    assert.ok((await alertOf(a.id))?.acknowledgement);
    const observedMs = (await lane(c.id, at - 9 * HOUR)).reduce(
      (sum, { from, to }) => sum + Date.parse(to) - Date.parse(from),
      0,
    );
    assert.ok(observedMs > 0 && observedMs < HOUR, `${observedMs} ms count as observed`);
  },
);

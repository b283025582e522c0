import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { NodeDto, NodesDto } from '#lib/status/schema.ts';
import { serve, startRaft } from '#lib/engine/testdata/servers.ts';
import type { Served } from '#lib/engine/testdata/servers.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';

import { openPage } from './open-page.ts';

const ROUNDS = Number(process.env.QUORATE_STALLS ?? 1);
/** Longer than `max_silence`: if a stall counted as silence, every node would be down. */
const STALL_MS = 5000;
const MAX_SILENCE = '3s';
const PLAIN = 40;
const MEMBERS = ['kv-1', 'kv-2', 'kv-3', 'kv-4', 'kv-5'];

let product: Product;
const servers: Pick<Served, 'stop'>[] = [];

test.beforeAll(async () => {
  const kv = await startRaft('kv', MEMBERS, '7');
  const plain = await Promise.all(
    Array.from({ length: PLAIN }, () => serve((_request, response) => response.end())),
  );
  servers.push(kv, ...plain);
  const targets = JSON.stringify(plain.map(({ address }) => address));
  product = await startProduct({
    env: { QUORATE_TEST_COMMANDS: '1' },
    config: `clusters: [${kv.config}]
heartbeats: [{ name: plain, interval: 1s, pull: { path: / }, static_configs: [{ targets: ${targets} }] }]
detection: { max_silence: ${MAX_SILENCE} }
`,
  });
  await eventually('all are up', async () => (await upNodes()) === PLAIN + MEMBERS.length);
});
test.afterAll(async () => {
  await product.stop();
  await Promise.all(servers.map((server) => server.stop()));
});

const upNodes = async () => (await product.get<NodesDto>('/api/nodes?limit=1')).counts.up;
const eventsSince = async (from: string) =>
  (await product.get<EventsDto>(`/api/events?limit=1000&from=${from}`)).events;

/** Waits for the event that records a stall, of a thread or of the whole process. */
const recorded = async (from: string, kind: string, thread?: string): Promise<void> => {
  const event = await eventually(`${kind} ${thread ?? ''}`, async () =>
    (await eventsSince(from)).find(
      (each) => each.kind === kind && (thread === undefined || each.title.params.thread === thread),
    ),
  );
  expect(Number(event.title.params.stallMs)).toBeGreaterThan(STALL_MS * 0.8);
};
/** Once a node has answered again, the stall can no longer make it down. */
const nobodyIsDown = async (from: string): Promise<void> => {
  const { at, nodes } = await product.get<NodesDto>('/api/nodes?limit=100');
  expect(nodes).toHaveLength(PLAIN + MEMBERS.length);
  for (const { id } of nodes)
    await eventually(`${id} has answered again`, async () => {
      const { lastProbe, state } = await product.get<NodeDto>(`/api/nodes/${encodeURIComponent(id)}`);
      return state === 'up' && lastProbe?.outcome === 'ok' && lastProbe.at > at;
    });
  await eventually('all that has happened so far is stored', async () => {
    const now = await product.get<NodesDto>('/api/nodes?limit=1');
    const stored = await product.get<NodesDto>(`/api/nodes?limit=1&at=${now.at}`);
    return stored.counts.up === nodes.length;
  });
  const events = await eventsSince(from);
  expect(events.flatMap(({ kind, title }) => (kind === 'node.down' ? title.text : []))).toEqual([]);
};

test(`a busy loop of ${STALL_MS} ms in the main and in the data thread, ${ROUNDS} times: no node is down, each stall is an event`, async () => {
  for (let round = 0; round < ROUNDS; round += 1) {
    const from = new Date().toISOString();
    const stall = (thread: string) =>
      fetch(`${product.url}/-/stall?thread=${thread}&ms=${STALL_MS}`, { method: 'POST' });
    await Promise.all([stall('data'), stall('main')]);
    await recorded(from, 'monitor.stall', 'main');
    await recorded(from, 'monitor.stall', 'data');
    await nobodyIsDown(from);
  }
});

test(`the whole process stopped, ${ROUNDS} times: an open page says so, stops its clock and recovers; no node is down, and the suspension is an event`, async ({
  page,
}) => {
  await page.clock.install();
  await openPage(page, product.url);
  const headline = page.locator('.verdict').first();
  const clock = page.getByTestId('time-field').locator('.instant');
  for (let round = 0; round < ROUNDS; round += 1) {
    await expect(headline).toContainText('are healthy');
    const top = (await headline.boundingBox())?.y;
    await expect(page.getByTestId('connection-lost')).toHaveCount(0);

    const from = new Date().toISOString();
    product.process.kill('SIGSTOP');
    try {
      await expect(page.getByTestId('connection-lost')).toContainText('No live data from Quorate since');
      await expect(headline).toContainText(/^Last known: .* are healthy/);
      await expect(clock).toContainText('Last known');
      const stoppedAt = await clock.textContent();
      await page.clock.runFor(1500);
      expect(await clock.textContent()).toBe(stoppedAt);
      expect((await headline.boundingBox())?.y, 'nothing moves').toBe(top);
    } finally {
      product.process.kill('SIGCONT');
    }
    await expect(page.getByTestId('connection-lost')).toHaveCount(0);
    await expect(clock).toContainText('Now');
    await recorded(from, 'monitor.suspended');
    await nobodyIsDown(from);
  }
});

import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { uncompress } from 'snappy';

import { loadConfig } from '#lib/settings/load.ts';
import { decodeWriteRequest } from '#lib/metrics/remote-write/write-request.ts';
import { runSync } from '#lib/model/task.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';
import { pause, systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { createDestination } from './remote-destination.ts';

/** Like Prometheus, refuses a whole request if a series has a sample that isn't newer than the last one. */
const startReceiver = async (
  stored: Map<string, number[]>,
  context: TestContext,
  says = 'out of order sample',
) => {
  let requests = 0;
  const server = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      requests += 1;
      void uncompress(Buffer.concat(chunks)).then((body) => {
        const { series } = runSync(decodeWriteRequest(Buffer.from(body), 1));
        const nameOf = ({ labels }: SeriesPoints): string => labels.__name__ ?? '';
        const isOld = series.some((each) =>
          each.samples.some(({ at }) => at <= (stored.get(nameOf(each))?.at(-1) ?? 0)),
        );
        if (!isOld)
          for (const each of series)
            stored.set(nameOf(each), [
              ...(stored.get(nameOf(each)) ?? []),
              ...each.samples.map(({ at }) => at),
            ]);
        response.writeHead(isOld ? 400 : 204).end(isOld ? says : undefined);
      });
    });
  });
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  const bound = server.address();
  const port = typeof bound === 'object' && bound !== null ? bound.port : 0;
  const loaded = loadConfig(`remote_write: [{ url: "http://127.0.0.1:${port}/write" }]`, 'q.yml');
  const config = (loaded.ok ? loaded.config.remoteWrites[0] : undefined) ?? assert.fail();
  const losses: string[] = [];
  const destination = createDestination(config, {
    clock: systemClock,
    connector: createConnector(),
    pause,
    onLoss: (_series, error) => losses.push(error),
  });
  context.after(() => {
    destination.close();
    server.close();
    server.closeAllConnections();
  });
  return { destination, losses, requests: () => requests };
};

const batch = Array.from({ length: 400 }, (_each, i) => ({
  labels: { __name__: `m${i}` },
  samples: [1000, 2000, 3000].map((at) => ({ at, value: 1, stale: false })),
}));
const { signal } = new AbortController();

test('series that a server already has don’t cost the others their samples', async (context) => {
  const stored = new Map(batch.slice(0, 150).map(({ labels }) => [labels.__name__, [1000, 2000, 3000]]));
  stored.set('m300', [1000]);
  const { destination } = await startReceiver(stored, context);
  assert.equal(await destination.send(batch, [], signal), true);
  for (const { labels } of batch) assert.deepEqual(stored.get(labels.__name__), [1000, 2000, 3000]);
  assert.deepEqual([destination.counters.samples, destination.counters.failed], [249 * 3 + 2, 451]);
});

test('a server that refuses everything isn’t asked for each series', async (context) => {
  const { destination, requests } = await startReceiver(
    new Map(batch.map(({ labels }) => [labels.__name__, [5000]])),
    context,
  );
  assert.equal(await destination.send(batch, [], signal), true);
  assert.ok(requests() < 200);
  assert.equal(destination.counters.failed, 1200);
});

const everyTwentieth = () =>
  new Map(batch.filter((_each, i) => i % 20 === 0).map(({ labels }) => [labels.__name__, [5000]]));

test('lasting refusals at most double the requests, and samples that the server has are no loss', async (context) => {
  const { destination, requests, losses } = await startReceiver(everyTwentieth(), context);
  for (let i = 0; i < 30; i += 1) await destination.send(batch, [], signal);
  assert.ok(requests() <= 100 + 2 * 30, String(requests()));
  assert.deepEqual(losses, []);
});

test('a batch that Mimir refuses in part isn’t split, and only its error id is quoted', async (context) => {
  const says = 'tenant secret: limit exceeded (err-mimir-max-series-per-user).';
  const { destination, requests, losses } = await startReceiver(everyTwentieth(), context, says);
  await destination.send(batch, [], signal);
  assert.equal(requests(), 1);
  assert.deepEqual(losses, ['answered 400 (text, 62 bytes): err-mimir-max-series-per-user']);
});

test('series with and without the labels of an HA tracker never share a request', async (context) => {
  const { destination, requests } = await startReceiver(new Map(), context);
  const mixed = batch.map((each, i) =>
    i % 2 === 0 ? each : { ...each, labels: { ...each.labels, quorate_replica_group: 'a' } },
  );
  await destination.send(mixed, [], signal);
  assert.equal(requests(), 2);
});

import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { test } from 'node:test';

import { Registry } from 'prom-client';
import { uncompress } from 'snappy';

import { loadConfig } from '#lib/settings/load.ts';
import { pause, systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { createScheduler } from '#lib/runtime/scheduler.ts';

import { parsePosition } from './remote-queue.ts';
import { createRemoteWriting } from './remote-writing.ts';
import { createSamples } from './samples.ts';

test('metadata are read once for all destinations, and the span being sent at the stop isn’t sent again', async (context) => {
  const stopping = new AbortController();
  const bodies: string[] = [];
  const server = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      void uncompress(Buffer.concat(chunks)).then((body) => {
        const text = body.toString();
        bodies.push(text);
        // Both destinations have their metadata, so the next samples are on their way.
        if (text.includes('late_metric')) stopping.abort();
        else if (bodies.filter((each) => each.includes('The heat')).length === 2)
          samples.appender().write([
            {
              labels: { __name__: 'late_metric' },
              samples: [{ at: Date.now() - 60_000, value: 1, stale: false }],
            },
          ]);
        response.writeHead(204).end();
      });
    });
  });
  context.after(() => {
    server.close();
    server.closeAllConnections();
  });
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  const bound = server.address();
  const port = typeof bound === 'object' && bound !== null ? bound.port : 0;
  const entry = (name: string): string =>
    `{ name: ${name}, url: "http://127.0.0.1:${port}/", queue_config: { batch_send_deadline: 100ms } }`;
  const loaded = loadConfig(`remote_write: [${entry('a')}, ${entry('b')}]`, 'q.yml');
  const { config } = loaded.ok ? loaded : assert.fail();
  const samples = createSamples(() => Date.now());
  const heat = { metric: 'heat', type: 'gauge', help: 'The heat.', unit: '' };
  let reads = 0;
  const kept = new Map<string, string>();
  const writing = createRemoteWriting({
    clock: systemClock,
    connector: createConnector(),
    scheduler: createScheduler(systemClock),
    samples,
    config: () => config,
    metadata: () => {
      reads += 1;
      return Array.from({ length: 1000 }, () => ({ metadata: [heat] }));
    },
    oldestScrape: () => null,
    registry: new Registry(),
    pause,
    keep: async (name, position) => void kept.set(name, position),
    onGap: () => assert.fail(),
  });
  await writing.run(new Map(), stopping.signal);
  assert.equal(reads, 1);
  for (const body of bodies) assert.ok(body.split('The heat').length <= 2);
  const sent = writing.status().filter(({ samples: count }) => count === 1);
  assert.ok(sent.length > 0);
  for (const { name, sentUntil } of sent) {
    const position = parsePosition(kept.get(name) ?? '{}');
    assert.deepEqual([position?.until, position?.late], [sentUntil, null]);
  }
});

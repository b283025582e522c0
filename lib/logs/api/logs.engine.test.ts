import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { z } from 'zod';

import { handle } from '#lib/engine/api/router.ts';
import { engine } from '#lib/engine/testdata/engine.ts';
import { setEngine } from '#lib/engine/handle.ts';

import { createReads } from '../service/reads.ts';
import { LogStore } from '../service/store.ts';
import { readLogFacets } from './logs.ts';

const NOW = Date.UTC(2026, 0, 31);
const HOUR_MS = 3_600_000;

test('a large cluster has its busiest nodes as facets, and Loki’s tools get all of them', async (t) => {
  const folder = await mkdtemp(path.join(tmpdir(), 'logs-'));
  const store = new LogStore({
    folder,
    clock: { wall: () => NOW, mono: () => 0 },
    limits: () => ({ retentionMs: HOUR_MS, maxBytes: 1e9 }),
    headBytes: 1e9,
  });
  await store.open();
  t.after(async () => {
    setEngine(engine);
    await store.close();
    await rm(folder, { recursive: true });
  });
  const entry = { us: (NOW - 1000) * 1000, ns: 0, line: 'hello', metadata: {} };
  await store.append(
    Array.from({ length: 1000 }, (_, i) => ({
      labels: { node: `n${i}`, service_name: 'kv' },
      entries: i === 700 ? [entry, entry] : [entry],
    })),
  );
  setEngine({ ...engine, logs: { ...engine.logs, ...createReads(store) } });
  const query = { from: NOW - HOUR_MS, to: NOW, at: null, spanMs: null, q: null };
  const { facets } = await readLogFacets(query, new AbortController().signal);
  assert.deepEqual([facets[0]?.label, facets[0]?.values[0]], ['node', { value: 'n700', lines: 2 }]);

  const range = `start=${NOW - HOUR_MS}000000&end=${NOW}000000&limit=2000`;
  const selector = encodeURIComponent('{node=~".+"}');
  const volume = await handle(
    new Request(`http://localhost/loki/api/v1/index/volume?query=${selector}&${range}`),
  );
  const { data } = z.object({ data: z.object({ result: z.array(z.unknown()) }) }).parse(await volume.json());
  assert.equal(data.result.length, 1000);
});

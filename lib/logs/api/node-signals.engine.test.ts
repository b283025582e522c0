import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { engine } from '#lib/engine/testdata/engine.ts';
import { setEngine } from '#lib/engine/handle.ts';
import type { TraceSummary } from '#lib/traces/trace-search.ts';

import { readNodeSignals } from './node-signals.ts';

const TO = Date.UTC(2026, 0, 31);
const HOUR_MS = 3_600_000;

after(() => setEngine(engine));

const request = (id: string, ageMs: number, errors: number): TraceSummary => ({
  traceId: id,
  root: { service: 'shop', name: 'GET /', isReceived: true },
  startUs: (TO - ageMs) * 1000,
  durationNs: 1e6,
  spans: 1,
  errors,
  services: [{ name: 'shop', spans: 1, errors }],
  nodes: ['n1'],
});

test('a busy node’s failed requests are found behind its newest ones, which aren’t called all', async () => {
  const newest = Array.from({ length: 500 }, (_, i) => request(`new-${i}`, i, 0));
  const search: typeof engine.traces.search = async ({ from, to, isFailed }) => {
    if (to < TO) return { traces: [], searchedFrom: from };
    return isFailed === true
      ? { traces: [request('old', HOUR_MS / 2, 1)], searchedFrom: from }
      : { traces: newest, searchedFrom: TO - 500 };
  };
  setEngine({ ...engine, traces: { ...engine.traces, search } });
  const query = { from: TO - HOUR_MS, to: TO, at: null, spanMs: null, only: null, limit: 10 };
  const { requests, failed } = await readNodeSignals('n1', query, new AbortController().signal);
  assert.deepEqual(
    failed.map(({ id }) => id),
    ['old'],
  );
  assert.deepEqual(requests, {
    failed: 0,
    total: 500,
    hasMore: true,
    before: { failed: 0, total: 0, hasMore: false },
  });
});

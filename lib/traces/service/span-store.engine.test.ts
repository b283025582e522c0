import assert from 'node:assert/strict';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';

import { Random } from '#bench/harness/random.ts';
import { Shop } from '#bench/speed/traces/shop.ts';
import { toExactJson, fromExactJson } from '../exact-json.ts';
import type { Span } from '../span.ts';
import { makeSpan } from '../testdata/spans.ts';
import { eraseSpans } from './erase.ts';
import { createSpanStore } from './span-store.ts';
import type { SpanStore } from './span-store.ts';
import { createTracesService } from './traces-service.ts';
import type { TracesService } from './traces-service.ts';

const NOW = 1_750_000_000_000;
const folders: string[] = [];
const stops: (() => Promise<void>)[] = [];
after(async () => {
  await Promise.all(stops.map((stop) => stop()));
  await Promise.all(folders.map((folder) => rm(folder, { recursive: true })));
});
const newFolder = async (): Promise<string> => {
  const folder = await mkdtemp(path.join(tmpdir(), 'spans-'));
  folders.push(folder);
  return folder;
};

interface Running {
  readonly store: SpanStore;
  readonly traces: TracesService;
  stop(): Promise<void>;
}
const start = (folder: string, limits = { retentionMs: 86_400_000, maxBytes: 1e9 }, now = NOW): Running => {
  const stopping = new AbortController();
  const store = createSpanStore({
    folder,
    clock: { wall: () => now, mono: () => 0 },
    limits: () => ({ ...limits, maxPerSecond: null }),
    isWatched: () => false,
    readSpans: async ({ format, body }) => ({
      spans: format === 'large' ? [large] : (fromExactJson(Buffer.from(body).toString()) as Span[]),
    }),
  });
  const running = store.run(stopping.signal);
  const stop = async (): Promise<void> => {
    stopping.abort();
    await running;
  };
  stops.push(stop);
  return {
    store,
    traces: createTracesService(store, ({ source }) => source.service),
    stop,
  };
};
const send = (store: SpanStore, spans: readonly Span[]): Promise<void> =>
  store.append(spans, { format: 'exact', body: Buffer.from(toExactJson(spans)) });

const large = makeSpan({ id: 'b1', attributes: [['text', 'x'.repeat(26e6)]] });
const shop = new Shop(new Random(7));
const traces = (count: number, everyMs: number): Span[][] =>
  Array.from({ length: count }, (_, i) => shop.trace((NOW - (count - i) * everyMs) * 1000));
const sendAll = async (store: SpanStore, sent: readonly (readonly Span[])[]): Promise<void> => {
  for (let i = 0; i < sent.length; i += 100) await send(store, sent.slice(i, i + 100).flat());
};
const byId = (spans: readonly Span[]): Span[] => spans.toSorted((a, b) => (a.id < b.id ? -1 : 1));
const idOf = (trace: readonly Span[] | undefined): string => trace?.[0]?.traceId ?? '';
const filesOf = async (folder: string, type: string): Promise<string[]> =>
  (await readdir(folder)).filter((name) => name.endsWith(type)).map((name) => path.join(folder, name));
const everything = { from: NOW - 86_400_000, to: NOW + 1, limit: 5 };

test('a trace comes back whole after a crash and after a restart, and nothing is stored twice', async () => {
  const folder = await newFolder();
  const sent = traces(1500, 10);
  const crashed = start(folder);
  await sendAll(crashed.store, sent);
  const after = start(folder);
  assert.deepEqual(byId(await after.traces.trace(idOf(sent[3]))), byId(sent[3] ?? []));
  await after.stop();
  const last = start(folder);
  for (const trace of [0, 1000, 1499].map((i) => sent[i]))
    assert.deepEqual(byId(await last.traces.trace(idOf(trace))), byId(trace ?? []));
  assert.equal((await last.traces.storage()).spans, sent.flat().length);
});

test('a search finds what a look at every span finds, the newest first', async () => {
  const { store, traces: service } = start(await newFolder());
  const sent = traces(1500, 200);
  await sendAll(store, sent);
  const expected = (isFound: (span: Span) => boolean): string[] =>
    sent
      .filter((trace) => trace.some(isFound))
      .map(idOf)
      .toReversed()
      .slice(0, 5);
  const found = async (query: object): Promise<string[]> =>
    (await service.search({ ...everything, ...query })).traces.map(({ traceId }) => traceId);
  const path = sent[4]?.flatMap(({ attributes }) => attributes).find(([key]) => key === 'url.path')?.[1];
  assert.equal(typeof path, 'string');
  const has = (span: Span, key: string, value: unknown): boolean =>
    span.attributes.some(([name, one]) => name === key && one === value);

  assert.deepEqual(
    await found({ attributes: [['url.path', path]] }),
    expected((span) => has(span, 'url.path', path)),
  );
  assert.deepEqual(
    await found({ service: 'cart', isFailed: true }),
    expected(({ source, status }) => source.service === 'cart' && status === 'error'),
  );
  assert.deepEqual(
    await found({
      attributes: [
        ['http.response.status_code', '500'],
        ['host.name', null],
      ],
      to: NOW - 120_000,
    }),
    expected(
      (span) => has(span, 'http.response.status_code', 500) && (span.start?.us ?? 0) < (NOW - 120_000) * 1000,
    ),
  );
  assert.deepEqual(
    await found({ name: 'SELECT carts', minDurationNs: 9e6, node: 'mail' }),
    expected(
      ({ name, durationNs, source }) =>
        name === 'SELECT carts' && (durationNs ?? 0) >= 9e6 && source.service === 'mail',
    ),
  );
  assert.deepEqual(await found({ attributes: [['url.path', '/nowhere']] }), []);

  const [newest] = (await service.search(everything)).traces;
  assert.equal(newest?.spans, sent.at(-1)?.length);
  assert.equal(newest?.root.service, 'gateway');
});

test('a search continues where the last one ended', async () => {
  const { store, traces: service } = start(await newFolder());
  const sent = traces(1200, 1000);
  await sendAll(store, sent);
  const found: string[] = [];
  for (let to = everything.to; to > everything.from;) {
    const { traces: more, searchedFrom } = await service.search({
      ...everything,
      service: 'gateway',
      to,
      limit: 200,
    });
    found.push(...more.map(({ traceId }) => traceId));
    to = searchedFrom;
  }
  assert.deepEqual(found, sent.map(idOf).toReversed());
});

test('a damaged block is named and left out, everything else is served', async (t) => {
  t.mock.method(console, 'error', () => undefined);
  const folder = await newFolder();
  const sent = traces(2100, 10);
  const before = start(folder);
  await sendAll(before.store, sent);
  await before.stop();
  const [file = ''] = await filesOf(folder, '.spans');
  const bytes = await readFile(file);
  bytes.fill(0, 5000, 9000);
  await writeFile(file, bytes);
  for (const isIndexed of [true, false]) {
    if (!isIndexed) for (const index of await filesOf(folder, '.index')) await rm(index);
    const { traces: service, stop } = start(folder);
    assert.deepEqual(await service.trace(idOf(sent[0])), []);
    assert.equal((await service.trace(idOf(sent[1300]))).length, sent[1300]?.length);
    assert.equal((await service.storage()).damages.length, 1);
    await stop();
  }
});

test('what is too old or too much is deleted', async () => {
  for (const limits of [
    { retentionMs: 60_000, maxBytes: 1e9 },
    { retentionMs: 86_400_000, maxBytes: 1000 },
  ]) {
    const folder = await newFolder();
    const old = start(folder);
    await sendAll(old.store, [...traces(1000, 100), ...traces(1, 0)]);
    await old.stop();
    assert.equal((await filesOf(folder, '.spans')).length, 1);
    const later = start(folder, limits, NOW + 61_000);
    await later.traces.services();
    assert.deepEqual(await filesOf(folder, '.spans'), []);
  }
});

/** Nothing can be written to a file whose name a folder has. */
const obstruct = (folder: string, name: string): Promise<unknown> => mkdir(path.join(folder, name));

test('spans that are on disk are accepted, even if there is no room for the next journal', async (t) => {
  t.mock.method(console, 'error', () => undefined);
  const folder = await newFolder();
  const { store, traces: service } = start(folder);
  const sent = traces(1500, 10);
  await send(store, sent[0] ?? []);
  await obstruct(folder, '0000000003.journal');
  await send(store, sent.slice(1).flat()); // a sender would repeat it, which stores it twice
  assert.equal((await service.storage()).spans, sent.flat().length);
});

test('an index that can’t be written or deleted keeps no spans from being found or stored', async (t) => {
  t.mock.method(console, 'error', () => undefined);
  const folder = await newFolder();
  const sent = traces(1500, 10);
  const crashed = start(folder);
  await sendAll(crashed.store, sent);
  const size = async (): Promise<number> => (await crashed.traces.storage()).bytes;
  while ((await size()) === 0) await turn();
  const [segment = ''] = await filesOf(folder, '.spans');
  await obstruct(folder, `${path.basename(segment)}.index`);
  assert.equal((await start(folder).traces.storage()).spans, sent.flat().length);
  const later = start(folder, { retentionMs: 0, maxBytes: 1e9 }, NOW + 1000);
  await send(later.store, sent[0] ?? []);
});

test('spans that waited for the disk before a restart don’t block new ones', async (t) => {
  t.mock.method(console, 'error', () => undefined);
  const folder = await newFolder();
  const busy = start(folder);
  const small = [makeSpan({ id: 'a1' })];
  await send(busy.store, small);
  await obstruct(folder, '0000000002.spans');
  for (let i = 0; i < 4; i += 1) await busy.store.append([large], { format: 'large', body: Buffer.alloc(1) });
  await assert.rejects(send(busy.store, small), { code: 'full' });
  await busy.stop();
  await rm(path.join(folder, '0000000002.spans'), { recursive: true });
  const { store } = start(folder);
  const isRefused = (): Promise<boolean> =>
    send(store, small).then(
      () => false,
      () => true,
    );
  const deadline = AbortSignal.timeout(20_000);
  while (await isRefused()) {
    deadline.throwIfAborted();
    await turn();
  }
});

test('spans whose requests are still being written count towards the limit', async () => {
  const { store } = start(await newFolder());
  await store.assertRoom();
  const request = { format: 'large', body: Buffer.alloc(1) };
  const appended = Promise.all(Array.from({ length: 4 }, () => store.append([large], request)));
  await assert.rejects(store.assertRoom(), { code: 'full' });
  await appended;
});

test('a store stops even if it is stopped before it has read its folder', { timeout: 20_000 }, async () => {
  await start(await newFolder()).stop();
});

test('erased spans leave their segment, and the others stay as they were', async () => {
  const folder = await newFolder();
  const first = start(folder);
  const kept = traces(3, 1000);
  const source = { ...large.source, service: 'erased' };
  await send(first.store, [
    ...kept.flat(),
    ...Array.from({ length: 10_000 }, () => ({ ...makeSpan({ id: 'b2' }), source })),
  ]);
  await first.stop();
  await eraseSpans(folder, { overlaps: () => true, includes: (span) => span.source.service === 'erased' });
  const second = start(folder);
  assert.equal((await second.traces.storage()).spans, kept.flat().length);
  assert.ok(!(await second.traces.services()).includes('erased'));
  for (const trace of kept) assert.deepEqual(byId(await second.traces.trace(idOf(trace))), byId(trace));
  assert.deepEqual(second.store.damages, []);
});

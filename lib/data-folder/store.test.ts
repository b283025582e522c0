import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { message } from '#lib/messages/message.ts';
import { openSampleReader } from '#lib/metrics/storage/reader.ts';
import { sealedSamples } from '#lib/metrics/storage/testdata/sealed-samples.ts';
import { compileMatchers } from '#lib/metrics/tsdb/matcher.ts';
import { encodePage } from '#lib/metrics/tsdb/page.ts';
import { runSync } from '#lib/model/task.ts';
import { openStateReader } from '#lib/storage/testdata/state-reader.ts';
import type { StateChange } from '#lib/storage/state/state-store.ts';

import { startStore } from './testdata/running-store.ts';

const PAST = 1;

const setUp = async (t: TestContext) => {
  const { folder, first, stop } = await startStore();
  const reader = openStateReader(folder);
  t.after(async () => {
    await reader.close();
    await stop();
  });
  const keys = async (): Promise<string[]> => (await reader.eventsAfter('0', 100)).map(({ key }) => key);
  return { folder, remote: first.remote, reader, keys };
};

const changeOf = (key: string, more: StateChange = {}): StateChange => ({
  events: [
    {
      key,
      at: 5,
      kind: 'annotation',
      severity: 'info',
      monitor: 'm',
      actor: null,
      cluster: null,
      node: null,
      title: message('monitor.started'),
      detail: {},
    },
  ],
  ...more,
});

test('a change that comes after its time is not written, but one that was stored before is confirmed', async (t) => {
  const { remote, keys } = await setUp(t);
  const late = { message: 'the disk was busy for too long' };
  await assert.rejects(remote.commit(changeOf('a'), PAST), late);
  await assert.rejects(remote.commit({}, PAST), late);
  const stored = await remote.commit(changeOf('b'), Date.now() + 60_000);
  assert.deepEqual(await remote.commit(changeOf('b'), PAST), stored);
  await remote.commit(changeOf('c'), null);
  assert.deepEqual(await keys(), ['b', 'c']);
});

test('an invalid change is refused as a whole, so that nobody repeats it', async (t) => {
  const { remote, keys, reader } = await setUp(t);
  const silence = {
    id: 's',
    version: 1,
    change: 'created',
    draft: { matchers: [], startsAt: 1, endsAt: 2, comment: '', createdBy: 'ann' },
    at: 5,
    actor: null,
  } as const;
  await remote.commit({ silences: [silence] }, null);
  const edited = { ...silence, draft: { ...silence.draft, comment: 'another' } };
  await assert.rejects(remote.commit(changeOf('a', { silences: [edited] }), null), {
    code: 'version-mismatch',
  });
  const invalid = { ...silence, id: 't', at: null as unknown as number }; // as from a faulty thread
  await assert.rejects(remote.commit(changeOf('b', { silences: [invalid] }), null), {
    code: 'change-refused',
    message: /NOT NULL constraint failed: silence_version\.at/,
  });
  assert.deepEqual(await keys(), []);
  assert.deepEqual(await reader.latest('silences'), [silence]);
});

test('stores samples, ended series and detector states, and deletes what is too old', async (t) => {
  const { folder, remote, reader } = await setUp(t);
  const samples = openSampleReader(folder);
  t.after(() => samples.close());
  const series = { ref: 0, clock: null, report: false, labels: { __name__: 'm' } };
  await remote.journal({ seq: 1, series: [series], data: Uint8Array.of(7) });
  assert.deepEqual(
    samples.recover().records.map(({ data }) => [...(data ?? [])]),
    [[7]],
  );
  const page = encodePage([{ ref: 0, samples: [{ at: 10, value: 3, stale: false }] }]);
  await remote.seal({ throughSeq: 1, minMs: 10, maxMs: 10, samples: 1, pages: [page], refs: [0] });
  await remote.end([0], 10);
  await remote.putPools({ http: 'state' });
  const read = (): unknown => {
    const found = runSync(sealedSamples(samples, [0], { from: 0, to: 20, steps: null }, assert.fail));
    const ended = [...samples.ended(0, compileMatchers([]))].flat();
    return [[...(found.get(0)?.points.values ?? [])], ended.map(({ labels }) => labels)];
  };
  assert.deepEqual(read(), [[3], [{ __name__: 'm' }]]);
  await remote.retain(10);
  assert.deepEqual(read(), [[3], [{ __name__: 'm' }]]);
  await remote.retain(11);
  assert.deepEqual(read(), [[], []]);
  assert.deepEqual(await reader.pools(), { http: 'state' });
});

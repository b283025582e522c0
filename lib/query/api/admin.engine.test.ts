import assert from 'node:assert/strict';
import path from 'node:path';
import { after, test } from 'node:test';

import { answer, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { openSampleReader } from '#lib/metrics/storage/reader.ts';

const MINUTE = 60_000;
const end = Math.floor(Date.now() / MINUTE) * MINUTE - MINUTE;
const begin = end - 99 * MINUTE;

const quorate = await startQuorate({
  history: {
    events: [],
    samples: Array.from({ length: 100 }, (_, i) => ({
      at: begin + i * MINUTE,
      values: ['a', 'b', 'c'].map((name) => ({ labels: { __name__: 'old', name }, value: i })),
      stale: [],
    })),
  },
});
after(quorate.stop);

const ADMIN = '/api/v1/admin/tsdb';

/** The number of samples of each series. */
const counts = async (): Promise<Record<string, string>> => {
  const { body } = await answer(`GET /api/v1/query?query=count_over_time(old[2h])&time=${end / 1000}`);
  const { data } = body as { data: { result: { metric: { name: string }; value: [number, string] }[] } }; // Prometheus's documented shape
  return Object.fromEntries(data.result.map(({ metric, value }) => [metric.name, value[1]]));
};

test('changes to stored samples need the switch', async () => {
  const disabled = { status: 'error', errorType: 'unavailable', error: 'admin APIs disabled' };
  for (const name of ['delete_series', 'clean_tombstones', 'snapshot'])
    assert.deepEqual(await answer(`POST ${ADMIN}/${name}`), { status: 500, body: disabled });
});

test('deleted samples are in no answer, before and after they are removed from the disk', async () => {
  process.env.QUORATE_ADMIN_API = '1';
  assert.deepEqual(await counts(), { a: '100', b: '100', c: '100' });
  assert.deepEqual(await answer(`POST ${ADMIN}/delete_series`), {
    status: 400,
    body: { status: 'error', errorType: 'bad_data', error: 'no match[] parameter provided' },
  });
  const body = new URLSearchParams({
    'match[]': 'old{name="a"}',
    start: String((begin + 10 * MINUTE) / 1000),
    end: String((begin + 19 * MINUTE) / 1000),
  });
  assert.equal((await send(`POST ${ADMIN}/delete_series`, { body })).status, 204);
  assert.equal((await send(`PUT ${ADMIN}/delete_series?match[]=old{name="b"}`)).status, 204);
  assert.deepEqual(await counts(), { a: '90', c: '100' });
  const names = await answer('GET /api/v1/label/name/values?match[]=old');
  assert.deepEqual(names.body, { status: 'success', data: ['a', 'c'] });
  const shown = await answer(`GET /api/v1/query?query=old{name="a"}&time=${(begin + 12 * MINUTE) / 1000}`);
  assert.match(JSON.stringify(shown.body), /"9"/, 'the sample before the deleted ones');
  assert.equal((await send(`POST ${ADMIN}/clean_tombstones`)).status, 204);
  assert.deepEqual(await counts(), { a: '90', c: '100' });
});

test('a snapshot is a copy of the data folder', async () => {
  const { status, body } = await answer(`POST ${ADMIN}/snapshot`);
  assert.equal(status, 200);
  const { name } = (body as { data: { name: string } }).data; // Prometheus's documented shape
  assert.match(name, /^\d{8}T\d{6}Z-[0-9a-f]{16}$/);
  const copy = openSampleReader(path.join(quorate.folder, 'snapshots', name));
  const { series, records } = copy.recover();
  assert.ok([...series].flat().some(({ labels }) => labels.__name__ === 'old'));
  assert.ok(records.length > 0 || copy.firstAt() !== null);
  copy.close();
});

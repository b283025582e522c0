import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { setEngine } from '#lib/engine/handle.ts';
import { engine as idle } from '#lib/engine/testdata/engine.ts';
import { probeJobsAt } from '#lib/infrastructure/failing-probes.ts';
import { createSamples } from '#lib/metrics/service/samples.ts';

import { readCritical } from './critical.ts';

after(() => setEngine(idle));

const QUERIES = {
  fails: (): Promise<never> => Promise.reject(new Error('too many queries')),
  hangs: (): Promise<never> => Promise.withResolvers<never>().promise,
};

for (const [name, failingProbes] of Object.entries(QUERIES))
  test(`if the query for failing probes ${name}, only what has probes is in doubt`, async () => {
    const samples = createSamples(() => 1000);
    const add = (metric: string): void =>
      samples
        .appender()
        .append({ at: 1000, values: [{ labels: { __name__: metric, job: 'web' }, value: 1 }], stale: [] });
    const probeJobs = async (): Promise<string[]> => probeJobsAt(samples.selection, 1000);
    setEngine({ ...idle, infrastructure: { ...idle.infrastructure, failingProbes, probeJobs } });
    add('up');
    assert.equal((await readCritical({})).unread, undefined);
    add('probe_success');
    const read = await Promise.all([{}, { cluster: 'web' }, { cluster: 'kv' }].map(readCritical));
    assert.deepEqual(
      read.map(({ unread }) => unread),
      ['probes', 'probes', undefined],
    );
  });

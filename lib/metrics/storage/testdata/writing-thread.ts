import { workerData } from 'node:worker_threads';

import { encodePage } from '#lib/metrics/tsdb/page.ts';

import { openSampleWriter } from '../writer.ts';

/** Writes blocks with one sample each to a data folder, as fast as possible. */
const { folder, blocks } = workerData as { readonly folder: string; readonly blocks: number }; // from reader.test.ts
const writer = openSampleWriter(folder);
for (let at = 1; at <= blocks; at += 1)
  await writer.seal({
    ...{ throughSeq: at, minMs: at, maxMs: at, samples: 1, refs: [0] },
    pages: [encodePage([{ ref: 0, samples: [{ at, value: at, stale: false }] }])],
  });
writer.close();

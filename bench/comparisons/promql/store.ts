import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import type { Disk } from '#lib/metrics/service/journal-writer.ts';
import { createSamples } from '#lib/metrics/service/samples.ts';
import { openSampleWriter } from '#lib/metrics/storage/writer.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';
import { runSync } from '#lib/model/task.ts';
import { createQueries } from '#lib/query/service/queries.ts';
import type { QueryAnswer, QueryRequest } from '#lib/query/service/queries.ts';
import { createQueryRunner } from '#lib/query/service/query-runner.ts';
import { createScheduler } from '#lib/runtime/scheduler.ts';

import { fill, FROM, TO } from './data-set.ts';
import type { Made } from './data-set.ts';
import type { PeerAnswer } from './peer.ts';

/** Our store and evaluator, with a data set in a temporary folder. */
export interface Store {
  readonly folder: string;
  /** All series as the store returns them. */
  readonly all: readonly SeriesPoints[];
  readonly send: (request: QueryRequest) => Promise<PeerAnswer>;
  /** Removes the folder, too. */
  readonly close: () => void;
}

const envelope = (answer: QueryAnswer): PeerAnswer =>
  answer.ok
    ? { status: 'success', data: JSON.parse(Buffer.concat(answer.json).toString()) }
    : {
        status: 'error',
        errorType: answer.kind,
        error: answer.kind === 'bad_data' ? `invalid parameter "query": ${answer.message}` : answer.message,
      };

/** Writes a data set, and opens it again as at startup: from blocks and the journal. */
export const openStore = async (made: readonly Made[]): Promise<Store> => {
  const folder = mkdtempSync(path.join(tmpdir(), 'promql-'));
  const writer = openSampleWriter(folder);
  const disk: Disk = {
    journal: async (record) => writer.journal(record),
    seal: (block) => writer.seal(block),
    end: async (refs, at) => writer.end(refs, at),
  };
  const filled = createSamples(() => FROM);
  runSync(filled.open(folder));
  await fill(made, filled, disk);
  filled.close();
  const samples = createSamples(() => FROM);
  runSync(samples.open(folder));
  const everything = samples.selection.select(
    [{ name: '__name__', op: '=~', value: '.+' }],
    FROM,
    2 * TO,
    null,
  );
  const all = [...everything].flatMap((series) =>
    series === null ? [] : [{ labels: series.labels, samples: [...series.samples] }],
  );
  const clock = { wall: () => Date.now(), mono: () => performance.now() };
  const scheduler = createScheduler(clock);
  const queries = createQueries({
    samples,
    runner: createQueryRunner(clock, scheduler),
    assertReady: () => undefined,
    clock,
    externalLabels: () => ({}),
    metadata: () => [],
  });
  const forever = new AbortController().signal;
  return {
    folder,
    all,
    send: async (request) => envelope(await queries.query(request, { limit: 0, stats: 'totals' }, forever)),
    close: () => {
      samples.close();
      writer.close();
      rmSync(folder, { recursive: true });
    },
  };
};

import assert from 'node:assert/strict';

import { createTargetIngest } from '#lib/metrics/scrape/target.ts';
import { createSamples } from '#lib/metrics/service/samples.ts';
import { scrapeTarget } from '#lib/metrics/service/testdata/scrape-target.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { runSync } from '#lib/model/task.ts';

import { callsOver, infrastructureAt, partOf } from '../infrastructure.ts';
import type { InfrastructurePart, Selected } from '../infrastructure.ts';

const START = Date.UTC(2026, 0, 1);
const STEP_MS = 15_000;

/** The metrics of a target after some seconds; null: it fails. */
export type Exporter = (seconds: number) => string | null;

/** Scrapes targets every 15 s, and returns what is known then. @param targets by `job/instance` */
export const known = (
  targets: Readonly<Record<string, Exporter | readonly [Exporter, Labels]>>,
  {
    minutes = 5,
    selected = { by: 'all' },
    limit = 100,
    rangeMs,
  }: { minutes?: number; selected?: Selected; limit?: number; rangeMs?: number } = {},
): InfrastructurePart => {
  const end = START + minutes * 60_000;
  const samples = createSamples(() => end);
  for (const [name, given] of Object.entries(targets)) {
    const [job = '', instance = ''] = name.split('/');
    const [exporter, more] = typeof given === 'function' ? [given, {}] : given;
    const labels = { job, instance, ...more };
    const ingest = createTargetIngest({ ...scrapeTarget, labels }, samples.scrapeAppender());
    for (let at = START; at <= end; at += STEP_MS) {
      const text = exporter((at - START) / 1000);
      const answer = {
        ok: true,
        status: text === null ? 500 : 200,
        contentType: 'text/plain; version=0.0.4',
        body: Buffer.from(text ?? ''),
      } as const;
      assert.equal(runSync(ingest.accept(answer, at, 0.01)).error === null, text !== null);
    }
  }
  const all = runSync(infrastructureAt(samples.selection, end));
  const part = partOf(all, selected, limit);
  if (rangeMs !== undefined)
    return { ...part, calls: runSync(callsOver(samples.selection, part.calls, end, rangeMs)) };
  return { ...part, calls: runSync(all.withDurations(part.calls)) };
};


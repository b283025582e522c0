import { columnsOf } from '#lib/model/series/points.ts';
import type { SampleColumns, SampleSpan } from '#lib/model/series/points.ts';
import { SeriesScan } from '#lib/metrics/service/series-scan.ts';
import { createHead } from '#lib/metrics/tsdb/head.ts';
import { seriesInfo } from '#lib/metrics/tsdb/series-index.ts';

import type { Warn } from '../block-cursor.ts';
import type { SampleReader } from '../reader.ts';

/** Reads series by reference as a query does, without a head. */
export function* sealedSamples(reader: SampleReader, refs: Iterable<number>, span: SampleSpan, warn: Warn, most?: number): Generator<null, Map<number, SampleColumns>> {
  using scan = new SeriesScan(createHead(), () => reader.cursors(span.from, span.to, warn), span, most);
  const found = new Map<number, SampleColumns>();
  for (const ref of refs) {
    while (!scan.read([seriesInfo({ ref, clock: null, report: false, labels: {} })])) yield null;
    found.set(ref, columnsOf(scan.take() ?? []));
  }
  return found;
}

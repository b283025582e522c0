import type { SampleColumns } from '#lib/model/series/points.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Head } from '../head.ts';
import { SampleBuffer } from '../sample-buffer.ts';
import type { SeriesInfo } from '../series-index.ts';

/** The samples of a series in `[from, to]`. @param isLastOnly reads as an instant query does */
export const headSamples = (head: Head, info: SeriesInfo, from: Ms, to: Ms, isLastOnly = false): SampleColumns => {
  const buffer = new SampleBuffer();
  head.read(info, { from, to, steps: isLastOnly ? { from: to, stepMs: 1 } : null }, buffer);
  return buffer.take();
};

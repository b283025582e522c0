import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import type { Lines } from '../lines.ts';
import type { Line } from '../logql/line.ts';
import { traceIdIn } from '../trace-id.ts';

import type { FoundLine } from './logs.ts';

/** Numbers the label sets of streams. */
export const createStreamList = () => {
  const streams: Labels[] = [];
  const ids = new Map<string, number>();
  return {
    streams,
    idOf: (labels: Labels): number => {
      const key = labelsKey(labels);
      const id = ids.get(key) ?? streams.length;
      if (id === streams.length) {
        ids.set(key, id);
        streams.push(labels);
      }
      return id;
    },
  };
};

/** A line as it is returned. If its text names a trace, that is in its metadata, too. */
export const foundLine = (lines: Lines, index: number, line: Line | null, stream: number): FoundLine => {
  const text = line?.text ?? lines.text(index);
  const metadata = lines.metadata(index);
  const traceId = Object.hasOwn(metadata, 'trace_id') ? '' : traceIdIn(text);
  return {
    us: lines.us[index] ?? 0,
    ns: lines.ns[index] ?? 0,
    line: text,
    metadata: traceId === '' ? metadata : { ...metadata, trace_id: traceId },
    stream,
    level: lines.shapes[lines.shape[index] ?? 0]?.level ?? 'unknown',
    parsed: line?.parsed ?? {},
  };
};

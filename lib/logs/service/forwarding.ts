import type { ForwardFormat } from '#lib/ingest/network/forwarder.ts';

import { lokiJson } from '../formats/loki.ts';
import type { LabelledLine } from '../formats/loki.ts';
import type { LogStream } from '../log-stream.ts';
import { CLICKHOUSE_LINES } from './clickhouse.ts';
import { VICTORIALOGS_LINES } from './victorialogs.ts';

/** What a line takes besides its text. */
const LINE_BYTES = 200;

/** How lines are sent to each kind of server. */
export const FORWARDED_LINES: ForwardFormat<LabelledLine, 'loki' | 'victorialogs' | 'clickhouse'> = {
  kind: 'logs',
  bytesOf: ({ line }) => LINE_BYTES + line.length,
  encodings: {
    loki: { contentType: 'application/json', encode: lokiJson, rejectedIn: () => 0 },
    victorialogs: VICTORIALOGS_LINES,
    clickhouse: CLICKHOUSE_LINES,
  },
};

export function* labelledLines(streams: readonly LogStream[]): Iterable<LabelledLine> {
  for (const { labels, entries } of streams) for (const entry of entries) yield { ...entry, labels };
}

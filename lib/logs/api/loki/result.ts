import type { FoundLines, LogMatrix, LogStats } from '#lib/logs/service/logs.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { formatValue } from '#lib/model/series/format-value.ts';

const nanoseconds = ({ us, ns }: { readonly us: number; readonly ns: number }): string =>
  `${us}${String(ns).padStart(3, '0')}`;

/** The statistics that Grafana and `logcli` show. */
const statsOf = ({ chunks, readChunks, lines, bytes, elapsedMs }: LogStats) => {
  const seconds = elapsedMs / 1000;
  const none = { totalReached: 0, totalChunksMatched: 0, totalBatches: 0, totalLinesSent: 0 };
  return {
    summary: {
      bytesProcessedPerSecond: Math.round(bytes / seconds),
      linesProcessedPerSecond: Math.round(lines / seconds),
      totalBytesProcessed: bytes,
      totalLinesProcessed: lines,
      execTime: seconds,
      queueTime: 0,
      subqueries: 0,
      totalEntriesReturned: 0,
    },
    querier: {
      store: { totalChunksRef: chunks, totalChunksDownloaded: readChunks, chunksDownloadTime: 0 },
    },
    ingester: none,
  };
};

type Value = readonly [at: string, line: string, more?: object];

/**
 * Lines by their labels.
 * @param isCategorized whether metadata and extracted labels are kept apart from those of the stream, as Grafana asks
 */
export const streamsData = ({ streams, lines, stats }: FoundLines, isCategorized: boolean) => {
  const result = new Map<string, { readonly stream: Labels; readonly values: Value[] }>();
  for (const found of lines) {
    const { metadata, parsed, level, line } = found;
    const labels = streams[found.stream] ?? {};
    const structuredMetadata = { detected_level: level, ...metadata };
    const stream = isCategorized ? labels : { ...structuredMetadata, ...labels, ...parsed };
    const key = labelsKey(stream);
    const group = result.get(key) ?? { stream, values: [] };
    result.set(key, group);
    const more = { structuredMetadata, ...(Object.keys(parsed).length === 0 ? {} : { parsed }) };
    group.values.push(isCategorized ? [nanoseconds(found), line, more] : [nanoseconds(found), line]);
  }
  return {
    resultType: 'streams',
    ...(isCategorized ? { encodingFlags: ['categorize-labels'] } : {}),
    result: [...result.values()],
    stats: statsOf(stats),
  };
};

export const matrixData = ({ series, stats }: LogMatrix) => ({
  resultType: 'matrix',
  result: series.map(({ labels, points }) => ({
    metric: labels,
    values: points.map(([at, value]) => [at / 1000, formatValue(value)]),
  })),
  stats: statsOf(stats),
});

/** The last value of each series. */
export const vectorData = ({ series, stats }: LogMatrix) => ({
  resultType: 'vector',
  result: series.flatMap(({ labels, points }) => {
    const last = points.at(-1);
    return last === undefined ? [] : [{ metric: labels, value: [last[0] / 1000, formatValue(last[1])] }];
  }),
  stats: statsOf(stats),
});

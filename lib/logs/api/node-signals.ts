import 'server-only';

import { iso } from '#lib/http/dto.ts';
import { choice, count } from '#lib/http/query.ts';
import type { Parsed } from '#lib/http/query.ts';
import { RANGE, rangeOf } from '#lib/http/time-range.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { summaryDto } from '#lib/traces/api/traces.ts';
import { joined } from '#lib/traces/trace-search.ts';
import type { FoundTraces, TraceQuery, TraceSummary } from '#lib/traces/trace-search.ts';

import { linesDto } from './logs.ts';
import type { LogLineDto, NodeSignalsDto } from './schema.ts';
import { live } from './services.ts';

const MAX_TRACES = 500;
const MAX_FAILED = 100;
const LISTED_TRACES = 5;
const HOUR_MS = 3_600_000;
const SEVERE = '| detected_level=~"warn|error|critical"';

export const NODE_SIGNALS_QUERY = {
  ...RANGE,
  only: choice(['severe'], '`severe`: only warnings and errors of its log'),
  limit: count(10, 100, 'how many log lines at most'),
};

interface Requests {
  readonly traces: readonly TraceSummary[];
  /** Older ones weren't searched for. */
  readonly hasMore: boolean;
}

/** The newest requests with a span on the node, or with one that called its address: a dead node has no spans. */
const requestsOf = async (
  node: NodeId,
  range: Pick<TraceQuery, 'from' | 'to' | 'isFailed'>,
): Promise<Requests> => {
  if (live().isTelemetryUnused?.() === true) return { traces: [], hasMore: false };
  const { traces, senders } = live();
  const search = async (query: Pick<TraceQuery, 'node' | 'attributes'>): Promise<FoundTraces> =>
    traces.search({ ...range, ...query, limit: range.isFailed === true ? MAX_FAILED : MAX_TRACES });
  const [, host, port] = /^(.*):(\d+)$/.exec((await senders.address(node)) ?? '') ?? [];
  const searches = [search({ node })];
  if (host !== undefined && port !== undefined)
    searches.push(
      search({
        attributes: [
          ['server.address', host],
          ['server.port', port],
        ],
      }),
    );
  const found = joined(await Promise.all(searches));
  return { traces: found.traces, hasMore: found.searchedFrom > range.from };
};

/**
 * How many errors the service that began the request had: none if others recovered from theirs, and the most if the
 * request itself failed after all attempts.
 */
const errorsAtCaller = ({ root, services }: TraceSummary): number =>
  services.find(({ name }) => name === root.service)?.errors ?? 0;

const countsOf = ({ traces, hasMore }: Requests) => ({
  failed: traces.filter(({ errors }) => errors > 0).length,
  total: traces.length,
  hasMore,
});

/** What traces and logs say about a node in a range of time. */
export const readNodeSignals = async (
  node: NodeId,
  query: Parsed<typeof NODE_SIGNALS_QUERY>,
  signal: AbortSignal,
): Promise<NodeSignalsDto> => {
  const range = rangeOf(query);
  const linesOf = async (expression: string, limit: number): Promise<LogLineDto[]> => {
    if (live().isTelemetryUnused?.() === true) return [];
    const found = await live().logs.query(
      { ...range, expression, limit, newestFirst: true, stepMs: HOUR_MS },
      signal,
    );
    return found.type === 'lines' ? linesDto(found.lines, found.streams) : [];
  };
  const name = JSON.stringify(node);
  const word = JSON.stringify(
    `(^|[^\\w-])${node.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`)}($|[^\\w-])`,
  );
  const [requests, withErrors, before, lines, aboutIt] = await Promise.all([
    requestsOf(node, range),
    requestsOf(node, { ...range, isFailed: true }), // which may be older than the newest ones
    requestsOf(node, { from: range.from - Math.min(HOUR_MS, range.to - range.from), to: range.from }),
    linesOf(`{node=${name}} ${query.only === 'severe' ? SEVERE : ''}`, query.limit),
    linesOf(`{service_name=~".+", node!=${name}} |~ ${word} ${SEVERE}`, query.limit),
  ]);
  /** Others called the node as well, but failed elsewhere. */
  const failedThere = new Set(withErrors.traces.map(({ traceId }) => traceId));
  const failed = [
    ...new Map([...requests.traces, ...withErrors.traces].map((trace) => [trace.traceId, trace])).values(),
  ]
    .filter(({ errors }) => errors > 0)
    .toSorted(
      (a, b) =>
        Number(failedThere.has(b.traceId)) - Number(failedThere.has(a.traceId)) ||
        errorsAtCaller(b) - errorsAtCaller(a),
    );
  return {
    from: iso(range.from),
    to: iso(range.to),
    requests: { ...countsOf(requests), before: countsOf(before) },
    failed: failed.slice(0, LISTED_TRACES).map(summaryDto),
    lines,
    aboutIt,
  };
};

import 'server-only';

import { text } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';

import {
  DifferencesSchema,
  FoundSpansSchema,
  LatencySchema,
  SpanSchema,
  SpanStorageSchema,
  TraceComparisonSchema,
  TraceNamesSchema,
  TraceRowsSchema,
  TraceSchema,
  TracesSchema,
} from './schema.ts';
import { live } from './services.ts';
import {
  DIFFERENCES_QUERY,
  findSpans,
  LATENCY_QUERY,
  readDifferences,
  readLatency,
  readSpan,
  readTrace,
  readTraceComparison,
  readTraceNames,
  readTraceRows,
  readTraces,
  ROWS_QUERY,
  SPAN_QUERY,
  TRACES_QUERY,
} from './traces.ts';

const MAX_COLUMNS = 25;

export const traceRoutes = [
  route('get /api/traces', {
    summary: 'Traces with a span that meets all conditions',
    query: TRACES_QUERY,
    answer: TracesSchema,
    handle: ({ query }) => readTraces(query),
  }),
  route('get /api/traces/names', {
    summary: 'Services, operations and attributes that spans have',
    query: { service: text('the operations of this service') },
    answer: TraceNamesSchema,
    handle: ({ query }) => readTraceNames(query.service),
  }),
  route('get /api/traces/storage', {
    summary: 'How much disk space the stored spans take, and their largest columns',
    answer: SpanStorageSchema,
    handle: async () => {
      const { spans, bytes, columns } = await live().traces.storage();
      const largest = columns.slice(0, MAX_COLUMNS).map(([name, size]) => ({ name, bytes: size }));
      return { spans, bytes, columns: largest };
    },
  }),
  route('get /api/traces/latency/{service}', {
    summary: 'How many spans of a service took how long, over time',
    query: LATENCY_QUERY,
    answer: LatencySchema,
    handle: ({ params, query }) => readLatency(params.service, query),
  }),
  route('get /api/traces/latency/{service}/differences', {
    summary: 'What some spans of a service have in common, unlike its others',
    query: DIFFERENCES_QUERY,
    answer: DifferencesSchema,
    handle: ({ params, query }) => readDifferences(params.service, query),
  }),
  route('get /api/traces/{trace}', {
    summary: 'One trace: which hop failed, and what took the time',
    answer: TraceSchema,
    handle: ({ params, request }) => readTrace(params.trace, request.signal),
  }),
  route('get /api/traces/{trace}/rows', {
    summary: 'Spans of a trace in the order of a waterfall, in blocks of 100',
    query: ROWS_QUERY,
    answer: TraceRowsSchema,
    handle: ({ params, query, request }) => readTraceRows(params.trace, query, request.signal),
  }),
  route('get /api/traces/{trace}/spans/{span}', {
    summary: 'One span, whole',
    query: SPAN_QUERY,
    answer: SpanSchema,
    handle: ({ params, query, request }) => readSpan(params.trace, params.span, query, request.signal),
  }),
  route('get /api/traces/{trace}/found', {
    summary: 'The rows of a trace that contain a text',
    query: { q: text('part of a service, name, node or attribute') },
    answer: FoundSpansSchema,
    handle: ({ params, query, request }) => findSpans(params.trace, query.q, request.signal),
  }),
  route('get /api/traces/{trace}/comparison', {
    summary: 'A trace step by step, beside another one, or the median of similar ones',
    query: { other: text('the other trace; absent: the median of up to 20 that began in the same way') },
    answer: TraceComparisonSchema,
    handle: ({ params, query, request }) => readTraceComparison(params.trace, query.other, request.signal),
  }),
];

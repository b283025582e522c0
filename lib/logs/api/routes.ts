import 'server-only';

import { route } from '#lib/http/route.ts';

import {
  LINES_QUERY,
  LOGS_QUERY,
  readLogFacets,
  readLogLines,
  readLogPatterns,
  readLogTail,
  readLogVolume,
  TAIL_QUERY,
} from './logs.ts';
import { NODE_SIGNALS_QUERY, readNodeSignals } from './node-signals.ts';
import {
  AliasRequestSchema,
  LogFacetsSchema,
  LogLinesSchema,
  LogPatternsSchema,
  LogTailSchema,
  LogVolumeSchema,
  NodeSignalsSchema,
  SendersSchema,
} from './schema.ts';
import { live } from './services.ts';

export const logRoutes = [
  route('get /api/logs', {
    summary: 'Log lines that match a search, newest first',
    query: LINES_QUERY,
    answer: LogLinesSchema,
    handle: ({ query, request }) => readLogLines(query, request.signal),
  }),
  route('get /api/logs/volume', {
    summary: 'How many log lines match, by time and level',
    query: LOGS_QUERY,
    answer: LogVolumeSchema,
    handle: ({ query, request }) => readLogVolume(query, request.signal),
  }),
  route('get /api/logs/patterns', {
    summary: 'What log lines say, without what differs from line to line; what is new comes first',
    query: LOGS_QUERY,
    answer: LogPatternsSchema,
    handle: ({ query, request }) => readLogPatterns(query, request.signal),
  }),
  route('get /api/logs/facets', {
    summary: 'How many log lines have which labels',
    query: LOGS_QUERY,
    answer: LogFacetsSchema,
    handle: ({ query, request }) => readLogFacets(query, request.signal),
  }),
  route('get /api/logs/tail', {
    summary: 'Waits some seconds for new log lines',
    query: TAIL_QUERY,
    answer: LogTailSchema,
    handle: ({ query, request }) => readLogTail(query, request.signal),
  }),
  route('get /api/nodes/{node}/signals', {
    summary: 'Failed requests and log lines of one node',
    query: NODE_SIGNALS_QUERY,
    answer: NodeSignalsSchema,
    handle: ({ params, query, request }) => readNodeSignals(params.node, query, request.signal),
  }),
  route('get /api/senders', {
    summary: 'What sends spans and log lines, and the node that each belongs to',
    answer: SendersSchema,
    handle: async () => {
      const { senders, aliases, ...sums } = await live().senders.status();
      return { senders: [...senders], aliases: [...aliases], ...sums };
    },
  }),
  route('post /api/senders', {
    summary: 'Assigns a sender to a node',
    body: AliasRequestSchema,
    answer: null,
    handle: async ({ body }) => live().senders.assign(body.name, body.node),
  }),
];

import 'server-only';

import { openEventStream } from '#lib/http/event-stream.ts';
import { problemOf } from '#lib/http/problem.ts';
import { text } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';

import { live } from '../services.ts';
import { streamsData } from './result.ts';

const encoder = new TextEncoder();
const NO_STATS = { chunks: 0, readChunks: 0, lines: 0, bytes: 0, elapsedMs: 0 };

/** Sends new lines as server-sent events, each as a message of Loki’s `tail`, which needs WebSockets. */
export const tailRoute = route('get /api/logs/stream', {
  summary: 'New log lines as they arrive, as server-sent events',
  query: { query: text('a LogQL expression for lines') },
  answer: 'text/event-stream',
  handle: async ({ query, request }) => {
    const engine = live();
    const left = AbortSignal.any([request.signal, engine.stopping]);
    const expression = query.query ?? '{service_name=~".+"}';
    let { cursor } = await engine.logs.tail(expression, null, left); // fails now if the expression is invalid
    const stopping = new AbortController();
    const stream = openEventStream(left, () => stopping.abort());
    stream.send(encoder.encode('retry: 1000\n\n'));
    const follow = async (): Promise<void> => {
      while (!stopping.signal.aborted) {
        const {
          cursor: next,
          dropped,
          ...found
        } = await engine.logs.tail(expression, cursor, stopping.signal);
        cursor = next;
        const lines = { type: 'lines', hasMore: dropped > 0, stats: NO_STATS, ...found } as const;
        const message = JSON.stringify({ streams: streamsData(lines, false).result, dropped });
        stream.send(encoder.encode(found.lines.length === 0 ? ':\n\n' : `data: ${message}\n\n`));
      }
    };
    follow().catch((cause: unknown) => {
      stream.send(encoder.encode(`event: error\ndata: ${JSON.stringify(problemOf(cause).body)}\n\n`));
      stream.end();
    });
    return stream.response;
  },
});

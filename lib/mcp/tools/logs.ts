import type { LogLinesDto } from '#lib/logs/api/schema.ts';
import { codeOf } from '#lib/model/code-of.ts';
import { messageOf } from '#lib/model/message-of.ts';

import { EXPRESSION, limit, time } from './arguments.ts';
import { tool } from './tool.ts';

const explained = (cause: unknown): never => {
  if (codeOf(cause) !== 'forbidden') throw cause;
  throw new Error(`${messageOf(cause)}. Log lines belong to no cluster, so they need a token for all`);
};

export const logsTool = tool({
  name: 'search_logs',
  title: 'Log lines',
  description: 'Log lines that were sent to Quorate, newest first. A token for one cluster can’t use it.',
  input: {
    query: EXPRESSION.default('').describe(
      'Words, "phrases" and conditions such as level:error node:db-1 -heartbeat, or a LogQL query for lines. Absent: all lines.',
    ),
    from: time('The earliest time. Absent: an hour before the end.'),
    to: time('The end. Absent: now.'),
    limit: limit(20),
  },
  run: async ({ query: q, ...range }, { read, link }) => {
    const found = await read<LogLinesDto>('/api/logs', { q, ...range }).catch(explained);
    const { from, to, lines, unread } = found;
    return {
      data: {
        from,
        to,
        url: link('/logs', { q, window: `${Date.parse(from)}~${Date.parse(to)}` }),
        unreadStores: unread.length > 0 ? unread : null,
        lines: lines.map(({ at, level, service, node, line }) => ({ at, level, service, node, line })),
      },
      hasMore: { lines: found.hasMore },
      notes: [found.isEmpty && 'Quorate has no log lines at all.'],
    };
  },
});

import type { FoundLine, LogsService } from '#lib/logs/service/logs.ts';
import type { LogLine } from '#lib/model/evidence/evidence.ts';
import type { Ms } from '#lib/model/time.ts';

import { NEW_MS } from '../logged.ts';
import type { MemberLog } from '../logged.ts';
import { wordingsIn } from '../wordings.ts';
import type { LogRequest } from '../wordings.ts';

const MAX_LINES = 1500;
/** The clock of a member may be ahead. */
const AHEAD_MS: Ms = 60_000;
const SEVERE = '| detected_level=~"warn|error|critical"';

const lineOf = ({ us, line, level }: FoundLine): LogLine => ({
  at: us / 1000,
  line,
  level: level === 'critical' || level === 'error' || level === 'warn' ? level : undefined,
});

/** What the store of logs has of a member; null: no line at all. */
export const readStoredLog = async (
  logs: Pick<LogsService, 'query'>,
  request: LogRequest,
  signal: AbortSignal,
): Promise<MemberLog | null> => {
  const { node, from, to } = request;
  const read = async (filter: string, range: { from: Ms; to: Ms }, newestFirst: boolean) => {
    const expression = `{node=${JSON.stringify(node)}} ${filter}`;
    const found = await logs.query(
      { ...range, expression, limit: MAX_LINES, newestFirst, stepMs: NEW_MS },
      signal,
    );
    return found.type === 'lines' ? found : { lines: [], hasMore: false };
  };
  // A flood of lines must hide neither the first errors nor those from before. Many faults are logged without a level.
  const linesIn = async (range: { from: Ms; to: Ms }): Promise<readonly FoundLine[]> => {
    const { lines, hasMore } = await read('', range, true);
    const until = lines.reduce((oldest, { us }) => Math.min(oldest, us), Infinity) / 1000;
    return hasMore ? [...(await read(SEVERE, { ...range, to: until }, false)).lines, ...lines] : lines;
  };
  const lines = [
    ...(await linesIn({ from, to: to - NEW_MS })),
    ...(await linesIn({ from: to - NEW_MS, to: to + AHEAD_MS })),
  ];
  return lines.length === 0
    ? null
    : { node, source: 'store', wordings: wordingsIn(lines.map(lineOf), request) };
};

import 'server-only';

import { iso } from '#lib/http/dto.ts';
import { count, text } from '#lib/http/query.ts';
import type { Parsed } from '#lib/http/query.ts';
import { RANGE, rangeOf } from '#lib/http/time-range.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { LEVELS } from '../level.ts';
import type { Level } from '../level.ts';
import { searchQuery } from '../search-text.ts';
import type { FoundLine, LogNovelty, LogPattern, LogRange } from '../service/logs.ts';
import type { LogFacetsDto, LogLineDto, LogLinesDto, LogPatternDto, LogVolumeDto } from './schema.ts';
import { live } from './services.ts';

const BUCKETS = 120;
const PATTERN_BUCKETS = 30;
const MAX_PATTERNS = 100;
const MAX_FACETS = 8;
const MAX_VALUES = 12;
/** Of the values of all labels: large clusters have thousands. */
const MAX_COMBINATIONS = 20_000;

const SEARCH = { q: text('words, "phrases" and conditions such as `level:error node:n1`, or LogQL') };
export const LINES_QUERY = { ...RANGE, ...SEARCH, limit: count(500, 5000, 'how many lines at most') };
export const LOGS_QUERY = { ...RANGE, ...SEARCH };
export const TAIL_QUERY = { ...SEARCH, cursor: text('of the last response; absent: lines from now on') };

const expressionOf = async (q: string | null, range: LogRange): Promise<string> =>
  searchQuery(q ?? '', await live().logs.labels(range, null));

/** The stream selector that an expression begins with. */
const selectorOf = (expression: string): string | null =>
  /^\s*(\{(?:[^"`}]|"(?:[^"\\]|\\.)*"|`[^`]*`)*\})/.exec(expression)?.[1] ?? null;

const fieldOf = (name: string, ...from: readonly Labels[]): string | null => {
  for (const labels of from) {
    const value = labelOf(labels, name);
    if (value !== '') return value;
  }
  return null;
};
const serviceOf = (labels: Labels): string => fieldOf('service_name', labels) ?? labelOf(labels, 'job');

const lineDto = (line: FoundLine, streams: readonly Labels[], place: number): LogLineDto => {
  const labels = streams[line.stream] ?? {};
  const { metadata, parsed } = line;
  return {
    id: `${line.us}.${line.ns}.${place}`,
    at: iso(line.us / 1000),
    level: line.level,
    line: line.line,
    service: serviceOf(labels),
    node: fieldOf('node', labels),
    traceId: fieldOf('trace_id', metadata, parsed, labels),
    spanId: fieldOf('span_id', metadata, parsed, labels),
    fields: [labels, metadata, parsed].flatMap((from) =>
      Object.entries(from).map(([name, value]) => ({ name, value })),
    ),
  };
};

/** The place of each line among those of the same instant, so that its id stays the same when more lines arrive. */
export const linesDto = (lines: readonly FoundLine[], streams: readonly Labels[]): LogLineDto[] => {
  let [before, place] = ['', 0];
  const oldestFirst = lines.toReversed().map((line) => {
    const at = `${line.us}.${line.ns}`;
    place = at === before ? place + 1 : 0;
    before = at;
    return lineDto(line, streams, place);
  });
  return oldestFirst.toReversed();
};

/** The newest lines that match. */
export const readLogLines = async (
  query: Parsed<typeof LINES_QUERY>,
  signal: AbortSignal,
): Promise<LogLinesDto> => {
  const { logs } = live();
  const range = rangeOf(query);
  const expression = await expressionOf(query.q, range);
  const result = await logs.query(
    { ...range, expression, limit: query.limit, newestFirst: true, stepMs: range.to - range.from },
    signal,
  );
  const found = result.type === 'lines' ? result : { lines: [], streams: [], hasMore: false };
  return {
    from: iso(range.from),
    to: iso(range.to),
    expression,
    lines: linesDto(found.lines, found.streams),
    hasMore: found.hasMore,
    isEmpty:
      found.lines.length === 0 &&
      (await logs.storage()).lines === 0 &&
      (await logs.labels(range, null)).length === 0,
    elapsedMs: result.stats.elapsedMs,
    unread: [...(await logs.unread())],
  };
};

/** How many lines match, over time. */
export const readLogVolume = async (
  query: Parsed<typeof LOGS_QUERY>,
  signal: AbortSignal,
): Promise<LogVolumeDto> => {
  const range = rangeOf(query);
  const { from, stepMs, levels } = await live().logs.volume(
    await expressionOf(query.q, range),
    range,
    BUCKETS,
    signal,
  );
  const order = (level: Level): number => LEVELS.indexOf(level);
  return {
    from: iso(from),
    to: iso(range.to),
    stepMs,
    levels: levels
      .toSorted((a, b) => order(a.level) - order(b.level))
      .map(({ level, counts }) => ({ level, counts: [...counts] })),
  };
};

const distinct = (values: readonly string[]): string[] => [...new Set(values)].filter(Boolean).toSorted();

const patternDto = (found: LogPattern, reason: LogNovelty['reason'] | null): LogPatternDto => {
  const fixed = found.pattern.split('<_>').map((part) => part.trim());
  const longest = fixed.reduce((best, part) => (part.length > best.length ? part : best), '');
  return {
    pattern: found.pattern,
    level: found.level,
    lines: found.lines,
    counts: [...found.counts],
    example: found.example,
    nodes: distinct(found.streams.map(({ labels }) => labelOf(labels, 'node'))),
    services: distinct(found.streams.map(({ labels }) => serviceOf(labels))),
    firstSeen: iso(found.firstSeen),
    reason,
    search: longest === '' ? '' : JSON.stringify(longest),
  };
};

/** What the matching lines say, without what differs from line to line. */
export const readLogPatterns = async (
  query: Parsed<typeof LOGS_QUERY>,
  signal: AbortSignal,
): Promise<{ patterns: LogPatternDto[] }> => {
  const { logs } = live();
  const range = rangeOf(query);
  const expression = await expressionOf(query.q, range);
  const [remarkable, all] = await Promise.all([
    logs.novelties(expression, range, signal),
    logs.patterns(expression, range, PATTERN_BUCKETS, signal),
  ]);
  const keyOf = ({ pattern, level }: LogPattern): string => `${level} ${pattern}`;
  const known = new Set(remarkable.map(keyOf));
  return {
    patterns: [
      ...remarkable.map((found) => patternDto(found, found.reason)),
      ...all.filter((found) => !known.has(keyOf(found))).map((found) => patternDto(found, null)),
    ].slice(0, MAX_PATTERNS),
  };
};

/** How many of the lines have which labels. */
export const readLogFacets = async (
  query: Parsed<typeof LOGS_QUERY>,
  signal: AbortSignal,
): Promise<LogFacetsDto> => {
  const { logs } = live();
  const range = rangeOf(query);
  const expression = await expressionOf(query.q, range);
  const labels = (await logs.labels(range, selectorOf(expression)))
    .filter((label) => !label.startsWith('__'))
    .toSorted((a, b) => Number(b === 'node') - Number(a === 'node') || a.localeCompare(b))
    .slice(0, MAX_FACETS);
  if (labels.length === 0) return { facets: [] };
  const spanMs = Math.max(1, Math.round(range.to - range.from));
  const counted = await logs.query(
    {
      from: range.to,
      to: range.to,
      stepMs: spanMs,
      expression: `sum by (${labels.join(', ')}) (count_over_time(${expression} [${spanMs}ms]))`,
      limit: MAX_COMBINATIONS,
      newestFirst: true,
    },
    signal,
  );
  const series = counted.type === 'matrix' ? counted.series : [];
  /** Several labels may say the same, such as `node` and `service_instance_id`. */
  const listed = new Set<string>();
  return {
    facets: labels.flatMap((label) => {
      const lines = new Map<string, number>();
      for (const { labels: own, points } of series) {
        const value = labelOf(own, label);
        if (value !== '') lines.set(value, (lines.get(value) ?? 0) + (points[0]?.[1] ?? 0));
      }
      const values = [...lines]
        .map(([value, found]) => ({ value, lines: found }))
        .toSorted((a, b) => b.lines - a.lines || a.value.localeCompare(b.value))
        .slice(0, MAX_VALUES);
      const content = JSON.stringify(values.map(({ value }) => value).toSorted());
      if (values.length === 0 || listed.has(content)) return [];
      listed.add(content);
      return [{ label, values }];
    }),
  };
};

/** Waits some seconds for new lines. */
export const readLogTail = async ({ q, cursor }: Parsed<typeof TAIL_QUERY>, signal: AbortSignal) => {
  const now = Date.now();
  const expression = await expressionOf(q, { from: now - 3_600_000, to: now });
  const { lines, streams, ...rest } = await live().logs.tail(expression, cursor, signal);
  return { lines: linesDto(lines, streams).toSorted((a, b) => (a.at < b.at ? 1 : -1)), ...rest };
};

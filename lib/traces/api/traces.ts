import 'server-only';

import { nodeSnapshot } from '#lib/detection/api/snapshot.ts';
import { iso } from '#lib/http/dto.ts';
import { Problem } from '#lib/http/problem.ts';
import { promptOr } from '#lib/http/prompt.ts';
import { choice, count, instant, parameter, text } from '#lib/http/query.ts';
import type { Parsed } from '#lib/http/query.ts';
import { milliseconds, RANGE, rangeOf } from '#lib/http/time-range.ts';
import { attributeText } from '#lib/model/attributes.ts';
import type { Attributes } from '#lib/model/attributes.ts';
import type { Ms } from '#lib/model/time.ts';

import { nsBetween } from '../span.ts';
import type { TraceSummary } from '../trace-search.ts';
import type { TraceRow } from '../trace-view.ts';
import type {
  DifferencesDto,
  LatencyDto,
  SpanDto,
  TraceComparisonDto,
  TraceDto,
  TraceRowDto,
  TracesDto,
  TraceSummaryDto,
} from './schema.ts';
import { live } from './services.ts';

/** Failed traces that are analysed for the sentence above a list. */
const ANALYSED_TRACES = 20;
const MAX_ANALYSED_SPANS = 5000;
const NS = 1e6;

/** `key=value` or `key`, joined by `and` as in Zipkin. */
const attributesIn = (conditions: string): (readonly [string, string | null])[] =>
  conditions.split(/\s+and\s+/).flatMap((condition) => {
    const [key = '', ...value] = condition.trim().split('=');
    return key === '' ? [] : [[key.trim(), value.length === 0 ? null : value.join('=').trim()] as const];
  });

export const TRACES_QUERY = {
  ...RANGE,
  service: text('with a span of this service'),
  operation: text('with a span of this name'),
  attributes: text('attributes of that span, as `key=value` or `key`, joined by `and`'),
  minMs: milliseconds('that span took at least this long'),
  maxMs: milliseconds('that span took at most this long'),
  only: choice(['failed'], '`failed`: that span failed'),
  node: text('that span ran on this node'),
  sort: choice(['newest', 'slowest'], 'absent: newest. `slowest`: of the newest 1,000'),
  limit: count(50, 1000, 'how many at most'),
};

/** Absent conditions mustn't be in a query. */
const conditions = <Values extends object>(values: Values) =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== null)) as {
    [Name in keyof Values]?: NonNullable<Values[Name]>;
  }; // `fromEntries` loses the names

export const summaryDto = ({
  traceId,
  root,
  startUs,
  durationNs,
  spans,
  errors,
  ...rest
}: TraceSummary): TraceSummaryDto => ({
  id: traceId,
  startedAt: iso(startUs / 1000),
  durationMs: durationNs / NS,
  root: { ...root },
  spans,
  errors,
  services: rest.services.map(({ name, errors: failed }) => ({ name, errors: failed })),
  nodes: [...rest.nodes],
});

/** Traces that match, with the place that most of their errors point to. */
export const readTraces = async (query: Parsed<typeof TRACES_QUERY>): Promise<TracesDto> => {
  const engine = live();
  const range = rangeOf(query);
  const isSlowest = query.sort === 'slowest';
  const { traces, searchedFrom } = await engine.traces.search({
    ...range,
    ...conditions({
      service: query.service,
      name: query.operation,
      attributes: query.attributes === null ? null : attributesIn(query.attributes),
      minDurationNs: query.minMs === null ? null : query.minMs * NS,
      maxDurationNs: query.maxMs === null ? null : query.maxMs * NS,
      isFailed: query.only === 'failed' ? true : null,
      node: query.node,
    }),
    limit: isSlowest ? 1000 : query.limit,
  });
  const shown = isSlowest
    ? traces.toSorted((a, b) => b.durationNs - a.durationNs).slice(0, query.limit)
    : traces;
  const failed = shown
    .filter(({ errors, spans }) => errors > 0 && spans <= MAX_ANALYSED_SPANS)
    .slice(0, ANALYSED_TRACES);
  const worst =
    failed.length === 0
      ? null
      : await promptOr(engine.traceViews.worstHop(failed.map(({ traceId }) => traceId)), null);
  return {
    from: iso(range.from),
    to: iso(range.to),
    searchedFrom: iso(searchedFrom),
    traces: shown.map(summaryDto),
    worst: worst === null ? null : { ...worst, of: failed.length },
    isEmpty: traces.length === 0 && (await engine.traces.services()).length === 0,
    unread: [...(await engine.traces.unread())],
  };
};

/** What the filters of the search offer. */
export const readTraceNames = async (service: string | null) => {
  const { traces } = live();
  const [services, operations, attributes] = await Promise.all([
    traces.services(),
    service === null ? [] : traces.operations(service),
    traces.attributeKeys(),
  ]);
  return {
    services: [...services],
    operations: [...new Set(operations.map(({ name }) => name))],
    attributes: [...attributes],
  };
};

export const LATENCY_QUERY = {
  ...RANGE,
  operation: text('only spans of this name'),
  columns: count(60, 240, 'how many steps at most'),
};

const heatMapQuery = (
  service: string,
  query: Omit<Parsed<typeof LATENCY_QUERY>, 'columns'>,
  columns: number,
) => ({
  ...rangeOf(query),
  ...conditions({ name: query.operation }),
  service,
  columns,
});

/** How long the spans of a service took over time. */
export const readLatency = async (
  service: string,
  query: Parsed<typeof LATENCY_QUERY>,
): Promise<LatencyDto> => {
  const wanted = heatMapQuery(service, query, query.columns);
  const { stepMs, cells } = await live().traces.heatMap(wanted);
  return {
    from: iso(wanted.from),
    to: iso(wanted.to),
    stepMs,
    cells: cells.map(({ minNs, maxNs, ...cell }) => ({ ...cell, minMs: minNs / NS, maxMs: maxNs / NS })),
  };
};

export const DIFFERENCES_QUERY = {
  ...RANGE,
  operation: text('only spans of this name'),
  selectedFrom: instant('the selected spans began from this instant; absent: `from`'),
  selectedTo: instant('the selected spans began before this instant; absent: `to`'),
  minMs: milliseconds('the selected spans took at least this long'),
  maxMs: milliseconds('the selected spans took less than this'),
};

/** What some spans of a service have in common, unlike its others. */
export const readDifferences = async (
  service: string,
  query: Parsed<typeof DIFFERENCES_QUERY>,
): Promise<DifferencesDto> => {
  const wanted = heatMapQuery(service, query, 1);
  const { inside, outside, differences } = await live().traces.differences(wanted, {
    from: query.selectedFrom ?? wanted.from,
    to: query.selectedTo ?? wanted.to,
    minNs: (query.minMs ?? 0) * NS,
    maxNs: query.maxMs === null ? Number.MAX_SAFE_INTEGER : query.maxMs * NS,
  });
  return { inside, outside, differences: differences.map((each) => ({ ...each })) };
};

const found = <T>(traceId: string, value: T | null): T => {
  if (value === null) throw new Problem('not-found', `no trace or span is called "${traceId}"`);
  return value;
};

const msOf = (ns: number | null): number | null => (ns === null ? null : ns / NS);

/** A node that fails is recognized a few seconds later. */
const DETECTED_AFTER_MS = 10_000;

/** The nodes of a trace that were recognized as down or suspect by its end or soon after. */
const awayAt = async (nodes: readonly string[], at: Ms): Promise<string[]> => {
  const by = at + DETECTED_AFTER_MS;
  const state = await promptOr(nodeSnapshot(live(), by < Date.now() ? by : null).state(), null);
  return nodes.filter((node) => {
    const known = state?.nodes.get(node)?.status.state;
    return known === 'down' || known === 'suspect';
  });
};

/** One trace without its spans. */
export const readTrace = async (traceId: string, signal: AbortSignal): Promise<TraceDto> => {
  const { traces, traceViews } = live();
  const known = await traceViews.overview(traceId, null, signal);
  const unread = [...(await traces.unread())];
  const [missing] = unread;
  if (known === null && missing !== undefined)
    throw new Problem(
      'unavailable',
      `${missing.name} may have this trace, but can’t be read: ${missing.error}`,
    );
  const first = found(traceId, known);
  const nodes = new Set(
    [...first.nodes.map(({ node }) => node), ...first.hops.map(({ callee }) => callee.node)].filter(
      (node) => node !== null,
    ),
  );
  const away = await awayAt([...nodes], first.startUs / 1000 + first.durationNs / NS);
  const trace = away.length === 0 ? first : found(traceId, await traceViews.overview(traceId, away, signal));
  return {
    id: trace.traceId,
    version: trace.version,
    root: trace.root,
    startedAt: iso(trace.startUs / 1000),
    durationMs: trace.durationNs / NS,
    request: { fromMs: trace.request.fromNs / NS, toMs: trace.request.toNs / NS },
    rows: trace.rows,
    spans: trace.spans,
    errors: trace.errors,
    outcome: trace.outcome,
    hops: trace.hops.map(({ problem, caller, callee, span, name, ns, confidence, evidence }) => ({
      problem,
      caller,
      callee,
      span,
      name,
      ms: msOf(ns),
      confidence,
      evidence: evidence.map((each) => ({
        service: each.service,
        node: each.node,
        span: each.span,
        name: each.name,
        shows: each.shows,
        ms: msOf(each.ns),
      })),
    })),
    unread,
    waits: trace.waits.map(({ service, node, ns, share }) => ({ service, node, ms: ns / NS, share })),
    services: [...trace.services],
    nodes: trace.nodes.map(({ node, spans, clock }) => ({
      node,
      spans,
      clock: clock === null ? null : { shiftMs: clock.shiftNs / NS, errorMs: clock.errorNs / NS },
    })),
    activity: [...trace.activity],
  };
};

const rowDto = ({ fromNs, toNs, waits, ...row }: TraceRow): TraceRowDto => ({
  ...row,
  fromMs: msOf(fromNs),
  toMs: msOf(toNs),
  waits: waits.map(([from, to]) => [from / NS, to / NS]),
});

const BLOCK_ROWS = 100;
const MAX_BLOCKS = 20;

const CLOCK = {
  clock: choice(['corrected', 'received'], 'absent: corrected. `received`: as the senders measured them'),
};

const blocksIn = (written: string, reject: (message: string) => never): number[] => {
  const blocks = written
    .split(',')
    .map((block) =>
      /^\d{1,7}$/.test(block) ? Number(block) : reject(`"${block}" is not the number of a block`),
    );
  return blocks.length > MAX_BLOCKS ? reject(`more than ${MAX_BLOCKS} blocks`) : blocks;
};

export const ROWS_QUERY = {
  blocks: parameter(
    `blocks of ${BLOCK_ROWS} rows, joined by commas, at most ${MAX_BLOCKS}; absent: 0`,
    blocksIn,
  ),
  ...CLOCK,
};

/** Some rows of the waterfall. */
export const readTraceRows = async (
  traceId: string,
  { blocks, clock }: Parsed<typeof ROWS_QUERY>,
  signal: AbortSignal,
) => {
  const ranges = (blocks ?? [0]).map((block) => [block * BLOCK_ROWS, (block + 1) * BLOCK_ROWS - 1] as const);
  const read = await live().traceViews.rows(traceId, ranges, clock ?? 'corrected', signal);
  const { version, rows } = found(traceId, read);
  return { version, rows: rows.map(rowDto) };
};

const attributesDto = (attributes: Attributes) =>
  attributes.map(([key, value]) => ({ key, value: attributeText(value) }));

export const SPAN_QUERY = CLOCK;

/** Everything about one span. */
export const readSpan = async (
  traceId: string,
  span: string,
  { clock }: Parsed<typeof SPAN_QUERY>,
  signal: AbortSignal,
): Promise<SpanDto> => {
  const detail = found(span, await live().traceViews.span(traceId, span, clock ?? 'corrected', signal));
  const { row, received, exclusiveNs } = detail;
  const { scope } = received.source;
  const { start } = received;
  return {
    row: rowDto(row),
    startedAt: iso((start?.us ?? 0) / 1000),
    exclusiveMs: msOf(exclusiveNs),
    status: received.statusMessage,
    attributes: attributesDto(received.attributes),
    resource: attributesDto(received.source.resource),
    scope: [scope.name, scope.version].filter(Boolean).join(' '),
    events: received.events.map(({ at, name, attributes }) => ({
      ms: start === null ? null : nsBetween(start, at) / NS,
      name,
      attributes: attributesDto(attributes),
    })),
    links: received.links.map((link) => ({
      traceId: link.traceId,
      spanId: link.spanId,
      attributes: attributesDto(link.attributes),
    })),
    dropped: { ...received.dropped },
  };
};

/** The rows that contain a text. */
export const findSpans = async (traceId: string, q: string | null, signal: AbortSignal) => {
  const { rows, count: all } = found(traceId, await live().traceViews.find(traceId, q ?? '', signal));
  return { rows: [...rows], count: all };
};

/** A trace step by step, beside another one, or the median of similar ones. */
export const readTraceComparison = async (
  traceId: string,
  other: string | null,
  signal: AbortSignal,
): Promise<TraceComparisonDto> => {
  const { others, steps } = found(
    other ?? traceId,
    await live().traceViews.comparison(traceId, other, signal),
  );
  return {
    others,
    steps: steps.map(({ durationNs, usualNs, ...step }) => ({
      ...step,
      ms: msOf(durationNs),
      usualMs: msOf(usualNs),
    })),
  };
};

import assert from 'node:assert/strict';

import type { ZipkinSpan } from '#lib/traces/zipkin/encode.ts';

import { APP, assertSpans, CALL, idOf, START_MS, START_US, WEB } from './server.ts';
import type { Check, Query } from './server.ts';

type Trace = readonly ZipkinSpan[];
type Search = readonly [query: Query, ...found: Trace[]];

/** Sends each span in a request of its own. Each search must return exactly its traces. */
const searches = (spans: Trace, ...all: readonly Search[]): Check => async (server) => {
  for (const span of spans) await server.send(span);
  for (const [query, ...expected] of all) {
    const found = await server.find(query);
    assert.equal(found.length, expected.length, JSON.stringify(query));
    for (const trace of expected)
      assertSpans(found.find((one) => one[0]?.traceId === trace[0]?.traceId) ?? [], trace);
  }
};

const DB = { serviceName: 'db' };
const LOW = CALL.traceId.slice(16);
const { timestamp: _start, duration: _duration, ...UNTIMED } = CALL;
const callAt = (trace: number, afterMs: number): ZipkinSpan => ({ ...CALL, traceId: idOf(trace), timestamp: START_US + 1000 * afterMs });

const NOTHING = [{}, { remoteServiceName: 'db' }, { spanName: 'get' }, { annotationQuery: 'retry' }, { annotationQuery: 'zone=a' }].map(
  (query): Search => [{ serviceName: 'web', ...query }],
);
const BY_SERVICE: readonly Search[] = [
  [{ serviceName: 'web2' }],
  [{ serviceName: 'web' }, [CALL]],
  [{ serviceName: 'web', remoteServiceName: 'app2' }],
  [{ serviceName: 'web', remoteServiceName: 'app' }, [CALL]],
];
const BY_NAME: readonly Search[] = [
  [{ spanName: 'get2' }],
  [{ serviceName: 'web', spanName: 'get2' }],
  [{ spanName: 'get' }, [CALL]],
  [{ serviceName: 'web', spanName: 'get' }, [CALL]],
];

const [FIRST, SECOND] = [callAt(1, 1), callAt(2, 2)];
const twoSpans = (span: ZipkinSpan): Trace => [span, { ...span, id: idOf(2) }];
const SAME_END = [LOW, CALL.traceId, `${idOf(1)}${LOW}`].map((traceId, i) => ({ ...CALL, traceId, tags: { copy: String(i) } }));
const tenTraces = (first: number, afterMs: number): Trace[] =>
  Array.from({ length: 10 }, (_, i) => [{ ...callAt(first + i, afterMs - i - 1), localEndpoint: { serviceName: `shard-${i}` } }]);
const [EARLY, LATE] = [tenTraces(1, 0), tenTraces(11, 100)];
const IN_PARTS = [
  { ...UNTIMED, timestamp: START_US },
  { traceId: CALL.traceId, id: CALL.id, timestamp: START_US, duration: 900, localEndpoint: WEB },
];
const FAILED = { traceId: idOf(1), id: idOf(1), kind: 'CLIENT', timestamp: START_US, localEndpoint: WEB, tags: { error: '' } };
const LARGE = { ...CALL, tags: { query: 'x'.repeat(1024) } };
const AWKWARD = [CALL, { ...CALL, name: '{"op":"get"}', tags: { 'http.path.rest': '/1' } }];
const FLAGGED: Trace = [{ ...CALL, debug: true }, { ...CALL, kind: 'SERVER', shared: true }];

const step = (trace: number, id: number, from: typeof DB, to: typeof DB, name: string, duration: number): ZipkinSpan => ({
  traceId: idOf(trace),
  ...(id === 1 ? {} : { parentId: idOf(1) }),
  id: idOf(id),
  name,
  timestamp: START_US + id,
  duration,
  localEndpoint: from,
  remoteEndpoint: to,
});
const ORDER = [step(1, 1, WEB, DB, 'order', 200), step(1, 2, APP, APP, 'price', 150), step(1, 3, DB, WEB, 'save', 50)];
const REFUND = [step(2, 1, DB, WEB, 'refund', 200), step(2, 2, APP, APP, 'price', 150), step(2, 3, WEB, APP, 'save', 50)];
const PING = [step(3, 1, APP, APP, 'ping', 50)];

const marked = (trace: number, values: readonly string[], tags: ZipkinSpan['tags'] = CALL.tags): Trace => [
  { ...callAt(trace, trace), annotations: values.map((value) => ({ timestamp: START_US, value })), tags: { ...tags } },
];
const [RETRIED, SLOW] = [marked(1, ['retry']), marked(2, ['retry', 'slow'])];
const [ZONED, ALL] = [marked(3, ['retry'], { zone: 'a' }), marked(4, ['retry', 'slow'], { zone: 'a' })];

/** A call in which only the client has marks, which name it. */
const markedBy = (trace: number, client: typeof DB, server: typeof DB): Trace => [
  {
    ...callAt(trace, trace),
    localEndpoint: client,
    annotations: [{ timestamp: START_US, value: `note-${client.serviceName}` }],
    tags: { by: client.serviceName, [`tag-${client.serviceName}`]: 'x' },
  },
  { traceId: idOf(trace), id: CALL.id, kind: 'SERVER', timestamp: START_US, localEndpoint: server, shared: true },
];
const CROSSED = { web: markedBy(1, WEB, APP), app: markedBy(2, APP, WEB) };
const OWN_MARKS = Object.entries(CROSSED).flatMap(([owner, trace]) =>
  [`note-${owner}`, `tag-${owner}`, `by=${owner}`].flatMap((annotationQuery) =>
    ['web', 'app'].map((serviceName): Search => [{ serviceName, annotationQuery }, ...(serviceName === owner ? [trace] : [])]),
  ),
);
const OUTLASTING = [CALL, { ...CALL, parentId: CALL.id, id: idOf(2), timestamp: START_US + 150_000 }];

/** Which traces a search returns, and with which spans. */
export const STORE_CASES: Readonly<Record<string, Check>> = {
  'an empty store': searches([], ...NOTHING),
  'a span with nothing but ids': searches([{ traceId: idOf(1), id: idOf(1) }], ...NOTHING),
  'a span can be read once it is accepted': async (server) => {
    assert.equal((await server.get(`/api/v2/trace/${CALL.traceId}`)).status, 404);
    await server.send(CALL);
    assertSpans(await server.read(`/api/v2/trace/${CALL.traceId}`), [CALL]);
  },
  'spans are grouped by their trace': searches([...twoSpans(FIRST), ...twoSpans(SECOND)].toSorted((a, b) => a.id.localeCompare(b.id)), [{}, twoSpans(FIRST), twoSpans(SECOND)]),
  'ids that differ only in their first 64 bits are different traces': searches(SAME_END, ...SAME_END.map((span, i): Search => [{ annotationQuery: `copy=${i}` }, [span]])),
  'the newest traces in the range are returned': searches(
    [...EARLY, ...LATE].flat(),
    [{}, ...EARLY, ...LATE],
    [{ limit: 10 }, ...LATE],
    [{ endTs: START_MS + 100, lookback: 100 }, ...LATE],
    [{ endTs: START_MS }, ...EARLY],
  ),
  'by service': searches([CALL], ...BY_SERVICE),
  'by service, beside a trace whose id is the last 64 bits': searches([{ ...CALL, traceId: LOW, localEndpoint: DB, remoteEndpoint: DB }, CALL], ...BY_SERVICE),
  'by span name': searches([CALL], ...BY_NAME),
  'by span name, beside a trace whose id is the last 64 bits': searches([{ ...CALL, traceId: LOW, name: 'put' }, CALL], ...BY_NAME),
  'by tags': searches([CALL], [{ annotationQuery: 'zone=a' }], [{ annotationQuery: 'http.path=/cart and http.method=GET' }, [CALL]]),
  'by the shortest duration': searches([CALL], [{ minDuration: CALL.duration + 1 }], [{ minDuration: CALL.duration }, [CALL]]),
  'by a duration that arrives later': searches(IN_PARTS, [{ minDuration: 901 }], [{ minDuration: 900 }, IN_PARTS]),
  'by the longest duration': searches(
    [CALL],
    [{ minDuration: CALL.duration - 2, maxDuration: CALL.duration - 1 }],
    [{ minDuration: CALL.duration, maxDuration: CALL.duration }, [CALL]],
  ),
  'an error without a message': searches([FAILED], [{ serviceName: 'web' }, [FAILED]], [{ annotationQuery: 'error' }, [FAILED]], [{ annotationQuery: 'error=1' }]),
  'a long value is kept whole': searches([LARGE], [{}, [LARGE]]),
  'JSON as a name, and a tag whose name continues another': searches(AWKWARD, [{ serviceName: 'web', spanName: '{"op":"get"}' }, AWKWARD]),
  'durations concern all spans of the service': searches(
    [...ORDER, ...REFUND, ...PING],
    [{ serviceName: 'web', minDuration: 200 }, ORDER],
    [{ serviceName: 'db', minDuration: 200 }, REFUND],
    [{ serviceName: 'app', minDuration: 50, maxDuration: 150 }, ORDER, REFUND, PING],
    [{ serviceName: 'web', remoteServiceName: 'app', minDuration: 50, maxDuration: 50 }, REFUND],
    [{ serviceName: 'app', spanName: 'ping', minDuration: 50, maxDuration: 50 }, PING],
    [{ serviceName: 'app', minDuration: 50, maxDuration: 50 }, PING],
  ),
  'a trace is found only once a span has a time': async (server) => {
    const queries = [{}, { remoteServiceName: 'app' }, { spanName: 'get' }].map((query) => ({ serviceName: 'web', ...query }));
    await searches([UNTIMED], ...queries.map((query): Search => [query]))(server);
    await searches([CALL], ...queries.map((query): Search => [query, [UNTIMED, CALL]]))(server);
  },
  'debug and shared aren’t confused': searches(FLAGGED, [{}, FLAGGED]),
  'by an annotation or a tag of a service': searches(
    [CALL],
    [{ serviceName: 'web', annotationQuery: 'connected' }, [CALL]],
    [{ serviceName: 'web', annotationQuery: 'http.path=/cart' }, [CALL]],
  ),
  'all annotations must occur': searches(
    [RETRIED, SLOW, ZONED, ALL].flat(),
    [{ serviceName: 'web', annotationQuery: 'retry' }, RETRIED, SLOW, ZONED, ALL],
    [{ serviceName: 'web', annotationQuery: 'retry and slow' }, SLOW, ALL],
    [{ serviceName: 'web', annotationQuery: 'retry and slow and zone=a' }, ALL],
    [{ serviceName: 'web', annotationQuery: 'zone' }, ZONED, ALL],
  ),
  'annotations and tags count only for the service that made them': searches(Object.values(CROSSED).flat(), ...OWN_MARKS),
  'the limit keeps the traces nearest to the end': searches([FIRST, SECOND], [{ serviceName: 'web', limit: 1 }, [SECOND]]),
  'both ends of the range are included': searches(
    [FIRST, SECOND],
    [{ endTs: START_MS }],
    [{ endTs: START_MS + 1 }, [FIRST]],
    [{ endTs: START_MS + 2 }, [FIRST], [SECOND]],
    [{ endTs: START_MS + 1, lookback: 1 }, [FIRST]],
    [{ endTs: START_MS + 2, lookback: 1 }, [FIRST], [SECOND]],
    [{ endTs: START_MS + 3, lookback: 1 }, [SECOND]],
  ),
  'names may be asked for in upper case': searches([CALL], [{ serviceName: 'WEB', remoteServiceName: 'APP' }, [CALL]], [{ serviceName: 'web', spanName: 'GET' }, [CALL]]),
  'a trace is whole even if the range ends within it': searches(OUTLASTING, [{ endTs: START_MS + 100, lookback: 200 }, OUTLASTING]),
};

import assert from 'node:assert/strict';

import { idOf, START_MS, START_US, WEB } from './server.ts';
import type { Check, Query } from './server.ts';

const DAY_US = 86_400e6;
const SPAN = { traceId: idOf(1), id: idOf(1), kind: 'CONSUMER', name: 'poll', timestamp: START_US, localEndpoint: WEB };

/**
 * Each of these changes of the span is a trace of its own.
 * @param found the places of those that the query finds
 */
const selects = (query: Query, changes: readonly object[], found: readonly number[]): Check => async (server) => {
  await server.send(...changes.map((change, i) => ({ ...SPAN, ...change, traceId: idOf(i + 1) })));
  assert.deepEqual(await server.findIds(query), found.map((i) => idOf(i + 1)));
};
const ignores = (query: Query): Check => selects(query, [{}], [0]);

/** Whether a query finds the one trace that has these spans. */
const finds = (query: Query, spans: readonly object[], isFound: boolean): Check => async (server) => {
  await server.send(...spans.map((change) => ({ ...SPAN, ...change })));
  assert.deepEqual(await server.findIds(query), isFound ? [SPAN.traceId] : []);
};

const rejects = (query: string): Check => async (server) =>
  assert.equal((await server.get(`/api/v2/traces?${query}`)).status, 400);

const noted = (...values: string[]) => ({ annotations: values.map((value) => ({ timestamp: START_US, value })) });
const tagged = (tags: Readonly<Record<string, string>>) => ({ tags });
const lasting = (...durations: number[]) => durations.map((duration) => ({ duration }));
const MARKED = [
  noted('retry'),
  noted('retry', 'slow'),
  { ...noted('retry'), ...tagged({ zone: 'a' }) },
  { ...noted('retry', 'slow'), ...tagged({ zone: 'a' }) },
];
const ZONES = [tagged({ zone: 'a' }), tagged({ zone: 'b' }), noted('zone')];
const MINUTE = { endTs: START_MS, lookback: 60_000 };

/** What the parameters of a search mean. */
export const QUERY_CASES: Readonly<Record<string, Check>> = {
  'all conditions are optional': ignores({}),
  'an empty service means any': ignores({ serviceName: '' }),
  'an empty remote service means any': ignores({ remoteServiceName: '' }),
  'an empty span name means any': ignores({ spanName: '' }),
  'the span name all means any': ignores({ spanName: 'all' }),
  'an empty list of annotations means any': ignores({ annotationQuery: '' }),
  'a tag without a name is ignored': ignores({ annotationQuery: '=a' }),
  'spaces around names and values are ignored': selects({ annotationQuery: ' zone = a   and slow ' }, MARKED, [3]),
  'spaces within an annotation count': selects({ annotationQuery: 'gave up and zone =a' }, [{ ...noted('gave up'), ...ZONES[0] }, { ...noted('gave', 'up'), ...ZONES[0] }], [0]),
  'a tag with a value outweighs its bare name after it': selects({ annotationQuery: 'zone=a and zone' }, ZONES, [0]),
  'a tag with a value outweighs its bare name before it': selects({ annotationQuery: 'zone and zone=a' }, ZONES, [0]),
  'the last value of a tag counts': selects({ annotationQuery: 'zone=a and zone=b' }, ZONES, [1]),
  'a tag with an empty value means any': selects({ annotationQuery: 'zone=' }, [...ZONES, {}], [0, 1, 2]),
  'a tag and an error': selects({ annotationQuery: 'zone=a and error' }, [tagged({ zone: 'a', error: '500' }), ...ZONES], [0]),
  'the end must be positive': rejects('endTs=0'),
  'the lookback must be positive': rejects('lookback=0'),
  'the limit must be positive': rejects('limit=0'),
  'the shortest duration must be positive': rejects('minDuration=0'),
  'a longest duration needs a shortest one': rejects('maxDuration=5'),
  'the longest duration can’t be below the shortest': rejects('minDuration=6&maxDuration=5'),
  'a trace at the end of the range': finds(MINUTE, [{}], true),
  'a root that arrives after its child, which has no time': finds(MINUTE, [{ id: '2', parentId: '1', timestamp: null }, {}], true),
  'without a root, the earliest span gives the time': finds({ ...MINUTE, endTs: START_MS - DAY_US / 1000 }, [{ id: '2', parentId: '1' }, { id: '3', parentId: '1', timestamp: START_US - DAY_US }], true),
  'a trace without a time isn’t found': finds({}, [{ timestamp: null }], false),
  'a trace before the range isn’t found': finds({ endTs: START_MS + 70, lookback: 60 }, [{}], false),
  'another service': finds({ serviceName: 'mail' }, [{}], false),
  'the name of a span': selects({ spanName: 'commit' }, [{}, { name: 'commit' }], [1]),
  'a remote service': selects({ remoteServiceName: 'db' }, [{}, { remoteEndpoint: { serviceName: 'db' } }], [1]),
  'the shortest duration is included': selects({ minDuration: 40 }, lasting(39, 40), [1]),
  'a range of durations': selects({ minDuration: 40, maxDuration: 50 }, lasting(39, 40, 50, 51), [1, 2]),
  'the name of a tag': selects({ annotationQuery: 'zone' }, MARKED, [2, 3]),
  'an annotation': selects({ annotationQuery: 'retry' }, [...MARKED, {}], [0, 1, 2, 3]),
  'two annotations': selects({ annotationQuery: 'retry and slow' }, MARKED, [1, 3]),
  'two annotations and a tag': selects({ annotationQuery: 'retry and slow and zone=a' }, MARKED, [3]),
};

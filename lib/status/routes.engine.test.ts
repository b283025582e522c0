import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { z } from 'zod';

import { answer, assertRejected, eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { startRaft } from '#lib/engine/testdata/servers.ts';
import { HeartbeatBatchAnswerSchema } from '#lib/detection/api/schema.ts';

import {
  ClusterSchema,
  ClustersSchema,
  HeartbeatTargetsSchema,
  NodeSchema,
  NodesSchema,
  StatusSchema,
  TimelineSchema,
} from './schema.ts';
import type { ClusterDto, NodesDto } from './schema.ts';
import { SavedViewSchema, SavedViewsSchema, SearchSchema } from './search-schema.ts';

/** Above 2^53, which JavaScript can't represent. */
const COMMIT_INDEX = '9007199254740993';
const kv = await startRaft('kv', ['kv-1', 'kv-2', 'kv-3'], COMMIT_INDEX);
const quorate = await startQuorate({
  config: `clusters: [${kv.config}]\nheartbeats: [{ name: edge, push: { interval: 5m } }]\n`,
});
after(async () => {
  await quorate.stop();
  await kv.stop();
});

const readKv = (): Promise<ClusterDto> => read(ClusterSchema, 'GET /api/clusters/kv');
const levelIs = (level: string): Promise<ClusterDto> =>
  eventually(`kv is ${level}`, async () => {
    const now = await readKv();
    return now.verdict.level === level && now;
  });
const at = (line: string, instant: string): string => `${line}${line.includes('?') ? '&' : '?'}at=${instant}`;

const EDGE = Array.from({ length: 12 }, (_, i) => ({
  node: `edge-${i + 1}`,
  labels: { zone: i < 4 ? 'a' : 'b' },
}));
/** Pushed once: their heartbeats are due every five minutes, so all of them stay up during the tests. */
const pushed = (async () => {
  const answer = await read(HeartbeatBatchAnswerSchema, 'POST /api/heartbeats', { body: EDGE });
  assert.deepEqual(answer, { accepted: EDGE.length, rejected: [] });
  await eventually('every node is up', async () => {
    const { counts } = await read(NodesSchema, 'GET /api/nodes');
    return counts.up === EDGE.length + 3;
  });
})();
const namesOf = ({ nodes }: NodesDto): string[] => nodes.map(({ name }) => name);

test('a cluster shows its leader, its quorum and the exact log position of every member', async () => {
  const cluster = await levelIs('healthy');
  assert.deepEqual(
    [cluster.leader?.state, cluster.leader?.node, cluster.leader?.term?.text],
    ['one', 'kv-1', '1'],
  );
  assert.partialDeepStrictEqual(cluster.quorum, {
    voters: 3,
    quorumSize: 2,
    margin: { optimistic: 1, pessimistic: 1 },
  });
  assert.equal(cluster.verdict.sentence.text, 'kv is healthy and can tolerate 1 more failure.');
  assert.deepEqual(
    cluster.members.map(({ node, role, commitIndex, lastIndex }) => [node, role, commitIndex, lastIndex]),
    [
      ['kv-1', 'leader', COMMIT_INDEX, COMMIT_INDEX],
      ['kv-2', 'follower', COMMIT_INDEX, COMMIT_INDEX],
      ['kv-3', 'follower', COMMIT_INDEX, COMMIT_INDEX],
    ],
  );
  const { verdict } = await read(ClusterSchema, 'GET /api/clusters/kv?lang=zh');
  assert.match(verdict.sentence.text, /^kv 运行正常/);
});

test('nodes are filtered by cluster, zone, state and part of their name, and counted as filtered', async () => {
  await pushed;
  for (const [query, names] of [
    ['cluster=kv', ['kv-1', 'kv-2', 'kv-3']],
    ['cluster=edge&zone=a', ['edge-1', 'edge-2', 'edge-3', 'edge-4']],
    ['q=EDGE-1', ['edge-1', 'edge-10', 'edge-11', 'edge-12']],
    ['zone=c', ['kv-3']],
    ['state=down', []],
    ['cluster=nobody', []],
  ] as const) {
    const found = await read(NodesSchema, `GET /api/nodes?sort=name&${query}`);
    assert.deepEqual(namesOf(found), names, query);
    assert.equal(found.counts.up, names.length, query);
  }
});

test('pages of nodes have every node once, in each order', async () => {
  await pushed;
  for (const sort of ['worst', 'name', 'zone']) {
    const names: string[] = [];
    let next: string | null = '0';
    while (next !== null) {
      const page: NodesDto = await read(NodesSchema, `GET /api/nodes?sort=${sort}&limit=4&cursor=${next}`);
      assert.ok(page.nodes.length <= 4);
      names.push(...namesOf(page));
      ({ next } = page);
    }
    assert.equal(names.length, EDGE.length + 3, sort);
    assert.equal(new Set(names).size, names.length, `${sort}: ${names.join()}`);
  }
});

test('a node shows its suspicion, its last probe and which members hear it', async () => {
  await levelIs('healthy');
  const node = await eventually('its peers report it', async () => {
    const now = await read(NodeSchema, 'GET /api/nodes/kv-2');
    return now.heardBy.length === 2 && now;
  });
  assert.deepEqual([node.state, node.labels.zone, node.lastProbe?.outcome], ['up', 'b', 'ok']);
  assert.deepEqual(node.heardBy.map(({ node: peer, cluster, up }) => `${peer} ${cluster} ${up}`).toSorted(), [
    'kv-1 kv true',
    'kv-3 kv true',
  ]);
  const { targets } = await read(HeartbeatTargetsSchema, 'GET /api/heartbeat-targets');
  const some = await read(HeartbeatTargetsSchema, 'GET /api/heartbeat-targets?q=KV-2&limit=1');
  assert.deepEqual(
    [some.total, some.found, some.targets.map(({ node }) => node)],
    [targets.length, targets.filter(({ node }) => node === 'kv-2').length, ['kv-2']],
  );
  assert.partialDeepStrictEqual(
    targets.find((target) => target.node === 'kv-2'),
    { job: 'kv', kind: 'http', state: 'up', lastOutcome: 'ok', lastError: null },
  );
  assert.partialDeepStrictEqual(
    targets.find((target) => target.node === 'edge-1'),
    { job: 'edge', kind: 'push', state: 'up' },
  );
});

/** What a past answer takes from series, or not at all. Everything else comes from the event log. */
const MEASURED = new Set([
  ...['phi', 'downLimit', 'silentSince', 'mostSuspect', 'suspicion', 'phiHistory', 'observers', 'lastProbe'],
  ...[
    'silenceLimits',
    'recent',
    'detector',
    'heardBy',
    'readingAgeMs',
    'basis',
    'observedAt',
    'peers',
    'commit',
    'strip',
    'performance',
    'isLagging',
  ],
  ...['commitIndex', 'appliedIndex', 'lastIndex', 'lastKnownIndex', 'truncation', 'lag', 'aliases'],
]);
/** A live answer counts alerts in another thread, a moment after its time, so they may have changed in between. */
const ALERT_COUNTS = 'firing';
/** An answer without measurements and alert counts, and its sentences without numbers. */
const lasting = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(lasting);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).filter(
    ([key]) => !MEASURED.has(key) && key !== ALERT_COUNTS && (key !== 'text' || !('params' in value)),
  );
  return Object.fromEntries(
    entries.map(([key, each]) => [
      key,
      key === 'params'
        ? Object.entries(each).filter(([, param]) => typeof param !== 'number')
        : lasting(each),
    ]),
  );
};

const SHOWN = [
  ['GET /api/clusters', ClustersSchema],
  ['GET /api/clusters/kv', ClusterSchema],
  ['GET /api/nodes?sort=name', NodesSchema],
  ['GET /api/nodes/kv-1', NodeSchema],
] as const;

interface Recorded {
  readonly line: string;
  readonly schema: z.ZodType<{ at: string }>;
  readonly live: { readonly at: string };
  /** Without its time. */
  readonly text: string;
}

test('every answer during an outage reads the same when it is requested later for its time', async () => {
  await pushed;
  await levelIs('healthy');
  const answers: Recorded[] = [];
  const levels = new Set<string>();
  const record = async (): Promise<void> => {
    for (const [line, schema] of SHOWN) {
      const live = await read<{ at: string }>(schema, line);
      const text = JSON.stringify(lasting(live)).replaceAll(live.at, '');
      const [before, last] = answers.filter((one) => one.line === line).slice(-2);
      const isRepeated = last?.text === text && before?.text === text;
      if (isRepeated) answers.splice(answers.indexOf(last), 1); // the first and the last of equal answers are enough
      answers.push({ line, schema, live, text });
    }
  };
  const recordUntil = (what: string, isReached: (cluster: ClusterDto) => boolean): Promise<true> =>
    eventually(what, async () => {
      await record();
      const now = await readKv();
      levels.add(now.verdict.level);
      return isReached(now);
    });

  kv.cut({ from: 'kv-3', to: 'kv-2' });
  await recordUntil('a link is broken', ({ brokenLinks }) => brokenLinks.length === 1);
  kv.cut(null);
  await kv.kill('kv-1');
  await recordUntil(
    'another member leads',
    ({ leader }) => leader?.state === 'one' && leader.node === 'kv-2',
  );
  await recordUntil('kv is at risk', ({ verdict }) => verdict.level === 'at-risk');
  await kv.kill('kv-2');
  await recordUntil('kv lost its quorum', ({ verdict }) => verdict.level === 'lost');
  await eventually('the alerts of the outage are counted alike for its time', async () => {
    const live = await readKv();
    const past = await read(ClusterSchema, at('GET /api/clusters/kv', live.at));
    assert.deepEqual(past.summary.firing, live.summary.firing);
    return live.summary.firing.critical > 0;
  });
  await kv.revive('kv-1');
  await kv.revive('kv-2');
  await recordUntil('kv is healthy again', ({ verdict }) => verdict.level === 'healthy');

  assert.ok(levels.isSupersetOf(new Set(['healthy', 'degraded', 'at-risk', 'lost'])), [...levels].join());
  for (const { line, schema, live } of answers)
    await eventually(`${line} at ${live.at}`, async () => {
      assert.deepEqual(lasting(await read(schema, at(line, live.at))), lasting(live));
      return true;
    });
});

test('a past answer has the measurements of its time', async () => {
  const { at: instant } = await levelIs('healthy');
  const past = await eventually('the series of every member', async () => {
    const found = await read(ClusterSchema, at('GET /api/clusters/kv', instant));
    return found.members.every(({ appliedIndex, phi }) => appliedIndex !== null && phi !== null) && found;
  });
  for (const { commitIndex } of past.members)
    assert.ok(BigInt(COMMIT_INDEX) - BigInt(commitIndex ?? 0) <= 1n, 'series have 53 bits of an index');
  assert.notEqual(past.summary.mostSuspect, null);
  const node = await read(NodeSchema, at('GET /api/nodes/kv-1', instant));
  assert.notEqual(node.suspicion.silentMs, null);
  assert.ok(Number(node.suspicion.timeToDownMs) > 0);
});

test('the timeline and the strip of a cluster show the outage', async () => {
  await levelIs('healthy');
  const { lanes } = await read(TimelineSchema, 'GET /api/timeline?cluster=kv&kinds=level,state');
  const valuesOf = (subject: string): string[] =>
    lanes.find((lane) => lane.subject === subject)?.segments.map(({ value }) => value) ?? [];
  assert.deepEqual(
    lanes.map(({ kind, subject }) => [kind, subject]),
    [
      ['level', 'kv'],
      ['state', 'kv-1'],
      ['state', 'kv-2'],
      ['state', 'kv-3'],
    ],
  );
  assert.ok(valuesOf('kv').includes('lost'), valuesOf('kv').join());
  assert.ok(valuesOf('kv-2').includes('down'), valuesOf('kv-2').join());
  assert.ok(!valuesOf('kv-3').includes('down'), valuesOf('kv-3').join());
  const named = await read(TimelineSchema, 'GET /api/timeline?clusters=nobody,kv');
  assert.deepEqual(
    named.lanes.map(({ subject, segments }) => [subject, segments.map(({ value }) => value)]),
    [['kv', valuesOf('kv')]],
  );
  assert.deepEqual((await read(TimelineSchema, 'GET /api/timeline?clusters=nobody')).lanes, []);
  const merged = await read(TimelineSchema, 'GET /api/timeline?kinds=state&merge=worst');
  assert.equal(merged.lanes.length, 1);
  assert.ok(merged.lanes[0]?.segments.some(({ value }) => value === 'down'));
});

test('a timeline that ends in the past begins six hours earlier', async () => {
  const end = new Date(Date.now() - 7 * 3_600_000).toISOString();
  const { lanes } = await read(TimelineSchema, `GET /api/timeline?to=${end}`);
  assert.deepEqual(lanes, []);
});

test('the status of the monitor names its threads and its configuration', async () => {
  const status = await read(StatusSchema, 'GET /api/status');
  assert.deepEqual(
    status.threads
      .filter(({ name }) => name !== 'telemetry') // starts last, and nothing waits for it
      .map(({ name, alive, restarts }) => [name, alive, restarts]),
    ['main', 'watch', 'data', 'store', 'history'].map((name) => [name, true, 0]),
  );
  assert.deepEqual([status.ready, status.configured, status.demo], [true, true, false]);
  assert.equal(status.config.file, `${quorate.folder}/quorate.yml`);
});

test('a search finds what contains all of its words, of every kind', async () => {
  await Promise.all([pushed, levelIs('healthy')]);
  const namesFor = async (words: string): Promise<string[]> => {
    const { help: _help, ...hits } = await read(
      SearchSchema,
      `GET /api/search?q=${encodeURIComponent(words)}`,
    );
    return Object.entries(hits).flatMap(([kind, found]) =>
      found.map((each) => `${kind} ${'name' in each ? each.name : each.id}`),
    );
  };
  assert.deepEqual((await namesFor('KV')).slice(0, 4), [
    'clusters kv',
    'nodes kv-1',
    'nodes kv-2',
    'nodes kv-3',
  ]);
  assert.deepEqual(await namesFor('12 edge'), ['nodes edge-12']);
  assert.ok((await namesFor('node down')).includes('rules NodeDown'));
  assert.deepEqual(await namesFor('kv nobody'), []);
  const { help } = await read(SearchSchema, 'GET /api/search?q=resolve+condition');
  assert.deepEqual(help[0], {
    file: 'docs/rules.md',
    title: 'Rules and objectives',
    heading: 'Resolve condition',
  });
});

test('views are saved under their names, and only paths of our own pages', async () => {
  const names = async () => (await read(SavedViewsSchema, 'GET /api/views')).views.map(({ name }) => name);
  const save = (name: string, href: string) =>
    read(SavedViewSchema, 'POST /api/views', { body: { name, href } });
  await save('Traces of shop', '/traces?service=shop');
  const { id } = await save('Errors', '/logs');
  const replaced = await save('Errors', '/logs?q=level%3Aerror');
  assert.deepEqual(await names(), ['Errors', 'Traces of shop']);
  await answer(`DELETE /api/views/${replaced.id}`);
  assert.deepEqual(await names(), ['Traces of shop']);
  await assertRejected([
    [`DELETE /api/views/${id}`, 404, 'not-found', id],
    ['POST /api/views', 400, 'bad-request', 'href', { body: { name: 'x', href: 'javascript:alert(1)' } }],
    ['POST /api/views', 400, 'bad-request', 'href', { body: { name: 'x', href: '//elsewhere.example/' } }],
    ['POST /api/views', 400, 'bad-request', 'href', { body: { name: 'x', href: '/\t/elsewhere.example/' } }],
  ]);
});

test('a wrong parameter is named with what it may be, and nothing is found under an unknown ID', () =>
  assertRejected([
    ['GET /api/clusters/nobody', 404, 'not-found', 'no cluster is called "nobody"'],
    ['GET /api/clusters/constructor', 404, 'not-found', 'constructor'],
    ['GET /api/nodes/__proto__', 404, 'not-found', '__proto__'],
    ['GET /api/nodes/kv-1?at=2020-01-01T00:00:00Z', 404, 'not-found', 'kv-1'],
    ['GET /api/nothing', 404, 'not-found', '/api/openapi.json'],
    ['GET /api/nodes?state=asleep', 400, 'bad-request', 'state: "asleep" is not one of unknown, up, suspect'],
    ['GET /api/nodes?sort=constructor', 400, 'bad-request', 'worst, name, zone, suspicion'],
    ['GET /api/nodes?limit=0', 400, 'bad-request', 'limit: "0" is not a whole number from 1 to 20000'],
    ['GET /api/nodes?cursor=-5', 400, 'bad-request', 'cursor: '],
    ['GET /api/clusters?at=1', 400, 'bad-request', 'at: "1" isn’t a valid time. Example: 2026-'],
    ['GET /api/clusters?at=2026-02-30T00:00:00Z', 400, 'bad-request', 'isn’t a valid time'],
    ['GET /api/clusters?at=9999-12-31T23:59:59Z', 400, 'bad-request', 'is in the future'],
    ['GET /api/timeline?clusters=kv&kinds=state', 400, 'bad-request', 'clusters: '],
    ['GET /api/timeline?merge=worst', 400, 'bad-request', 'merge: '],
    [
      'GET /api/timeline?from=2026-01-02T00:00:00Z&to=2026-01-01T00:00:00Z',
      400,
      'bad-request',
      'to must be later',
    ],
    ['GET /api/timeline?kinds=level,mood', 400, 'bad-request', 'kinds: "mood" is not one of'],
  ]));

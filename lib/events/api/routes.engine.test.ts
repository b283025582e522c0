import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { ClusterSchema, NodeSchema, NodesSchema } from '#lib/status/schema.ts';
import { instantOf, minute, outage } from '#lib/engine/testdata/outage.ts';
import { assertRejected, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { message } from '#lib/messages/message.ts';

import { EventDensitySchema, EventsSchema } from './schema.ts';
import type { EventDto, EventsDto } from './schema.ts';

const DEPLOYS = 25;
/** Many events at the same time, as a deployment of a large fleet makes them. */
const deploys = Array.from({ length: DEPLOYS }, (_, i) => ({
  at: minute(30),
  kind: 'deploy' as const,
  severity: 'info' as const,
  cluster: null,
  node: null,
  title: message('incident.note', { note: `release ${i + 1}` }),
  detail: {},
}));
const quorate = await startQuorate({ history: { ...outage, events: [...outage.events, ...deploys] } });
after(quorate.stop);

const readEvents = (query: string): Promise<EventsDto> => read(EventsSchema, `GET /api/events?${query}`);
const kindsOf = ({ events }: EventsDto): string[] => events.map(({ kind }) => kind);

test('pages have every event once, newest or oldest first, also those of the same time', async () => {
  for (const order of ['newest', 'oldest']) {
    const found: EventDto[] = [];
    let cursor = '';
    for (;;) {
      const page = await readEvents(`kind=deploy&order=${order}&limit=7${cursor}`);
      found.push(...page.events);
      if (page.next === null) break;
      assert.equal(page.events.length, 7);
      cursor = `&cursor=${page.next}`;
    }
    const notes = found.map(({ title }) => title.text);
    const all = deploys.map(({ title }) => String(title.params.note));
    assert.deepEqual(notes, order === 'oldest' ? all : all.toReversed());
  }
});

test('events are filtered by time, kind and node; those of a cluster include those of its members', async () => {
  const during = `from=${instantOf(9)}&to=${instantOf(19)}&order=oldest`;
  assert.deepEqual(kindsOf(await readEvents(`${during}&cluster=orders`)), [
    'node.down',
    'leader.lost',
    'leader.elected',
    'incident.opened',
    'alert.firing',
    'incident.owned',
  ]);
  assert.deepEqual(kindsOf(await readEvents(`${during}&node=o-1&kind=node.down,alert.firing`)), [
    'node.down',
    'alert.firing',
  ]);
  assert.deepEqual(kindsOf(await readEvents('cluster=nobody')), []);
  const { events } = await readEvents(`at=${instantOf(12)}&limit=1`);
  assert.deepEqual([events[0]?.kind, events[0]?.actor], ['incident.owned', 'Ann'], 'the newest at that time');
});

test('the density counts every event once, in steps before the end of the range', async () => {
  const density = (from: number, to: number, buckets: number) =>
    read(
      EventDensitySchema,
      `GET /api/events/density?from=${instantOf(from)}&to=${instantOf(to)}&buckets=${buckets}`,
    );
  const whole = await density(0, 31, 31);
  const { events } = await readEvents(`from=${instantOf(0)}&to=${instantOf(30)}&limit=1000`);
  for (const severity of ['info', 'warning', 'critical'] as const)
    assert.equal(
      whole.buckets.reduce((sum, bucket) => sum + bucket[severity], 0),
      events.filter((event) => event.severity === severity).length,
      severity,
    );
  assert.deepEqual(whole.buckets[30], { info: DEPLOYS, warning: 0, critical: 0 });
  assert.deepEqual(await density(29, 30, 1).then(({ buckets }) => buckets), [
    { info: 0, warning: 0, critical: 0 },
  ]);
  const old = await read(EventDensitySchema, `GET /api/events/density?to=${instantOf(31)}&buckets=1`);
  assert.equal(
    Date.parse(old.to) - Date.parse(old.from),
    6 * 3_600_000,
    'the range begins six hours earlier',
  );
});

test('a cluster that is no longer monitored can still be seen at the time of its outage', async () => {
  await assertRejected([
    ['GET /api/clusters/orders', 404, 'not-found', 'no cluster is called "orders"'],
    ['GET /api/nodes/o-1', 404, 'not-found', 'no node is called "o-1"'],
  ]);
  const cluster = await read(ClusterSchema, `GET /api/clusters/orders?at=${instantOf(15)}`);
  assert.deepEqual(
    [cluster.at, cluster.verdict.level, cluster.leader?.node, cluster.summary.firing.critical],
    [instantOf(15), 'at-risk', 'o-2', 1],
  );
  assert.match(cluster.verdict.sentence.text, /^orders can’t tolerate another failure: 2 of 3/);
  assert.partialDeepStrictEqual(cluster.summary.mostSuspect, { node: 'o-1', phi: 9.5, downLimit: 8 });
  assert.deepEqual(
    cluster.summary.strip.map(({ from, to, level }) => [from, to, level]),
    [
      [instantOf(0), instantOf(10.1), 'healthy'],
      [instantOf(10.1), instantOf(15), 'at-risk'],
    ],
  );
  const node = await read(NodeSchema, `GET /api/nodes/o-1?at=${instantOf(15)}`);
  assert.deepEqual([node.state, node.since, node.phi], ['down', instantOf(10), 9.5]);
  const { counts } = await read(NodesSchema, `GET /api/nodes?at=${instantOf(25)}`);
  assert.deepEqual([counts.up, counts.down], [3, 0]);
});

test('a time with an offset and microseconds is read exactly', async () => {
  const local = new Date(minute(10) + 2 * 3_600_000).toISOString().replace('.000Z', '.000999%2B02:00');
  const { events } = await readEvents(`from=${local}&to=${local}&kind=node.down`);
  assert.equal(events.length, 1);
});

test('every event has a title in the language of the reader', async () => {
  const titles = async (lang: string): Promise<string[]> =>
    (await readEvents(`at=${instantOf(29)}&lang=${lang}&limit=1000`)).events.map(({ title }) => title.text);
  const [english, chinese] = [await titles('en'), await titles('zh')];
  assert.equal(english.length, outage.events.length);
  for (const [i, title] of english.entries()) {
    assert.doesNotMatch(title, /\p{Script=Han}|\?|undefined|[{}]/u);
    assert.match(chinese[i] ?? '', /\p{Script=Han}/u, title);
  }
});

test('a wrong filter is named with what it may be', () =>
  assertRejected([
    ['GET /api/events?kind=toString', 400, 'bad-request', 'kind: "toString" is not one of cluster.level'],
    [
      'GET /api/events?limit=99999',
      400,
      'bad-request',
      'limit: "99999" is not a whole number from 1 to 10000',
    ],
    ['GET /api/events?cursor=x', 400, 'bad-request', 'cursor: "x" is not the `next` of a page'],
    ['GET /api/events?order=random', 400, 'bad-request', 'order: "random" is not one of newest, oldest'],
    ['GET /api/events?from=now', 400, 'bad-request', 'from: "now" isn’t a valid time'],
    [
      'GET /api/events/density?from=2026-01-02T00:00:00Z&to=2026-01-01T00:00:00Z',
      400,
      'bad-request',
      'to must be later than from',
    ],
    [
      'GET /api/events/density?buckets=0',
      400,
      'bad-request',
      'buckets: "0" is not a whole number from 1 to 1000',
    ],
  ]));

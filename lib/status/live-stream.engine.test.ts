import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { z } from 'zod';

import { answer, eventually, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { EventSchema } from '#lib/events/api/schema.ts';
import type { EventDto } from '#lib/events/api/schema.ts';

import { StreamDeltaSchema, StreamSnapshotSchema } from './schema.ts';
import type { StreamDelta, StreamSnapshot } from './schema.ts';

const quorate = await startQuorate({ config: 'heartbeats: [{ name: edge, push: {} }]\n' });
after(quorate.stop);

interface Frame {
  readonly id: string;
  readonly event: string;
  readonly data: string;
}

const frameOf = (text: string): Frame => {
  const field = (name: string): string => new RegExp(`^${name}: (.*)$`, 'm').exec(text)?.[1] ?? '';
  return { id: field('id'), event: field('event'), data: field('data') };
};

/** A client that reads server-sent events (WHATWG HTML, §9.2) until it leaves. */
const openStream = async (query = 'scope=overview', headers: Readonly<Record<string, string>> = {}) => {
  const leaving = new AbortController();
  const response = await send(`GET /api/stream?${query}`, { headers, signal: leaving.signal });
  assert.equal(response.status, 200);
  assert.equal(response.headers.get('content-type'), 'text/event-stream; charset=utf-8');
  let text = '';
  const reading = (async () => {
    for await (const chunk of response.body ?? []) text += Buffer.from(chunk).toString();
  })();
  const frames = (): Frame[] => text.split('\n\n').slice(0, -1).map(frameOf);
  const dataOf = <T>(event: string, schema: z.ZodType<T>): T[] =>
    frames().flatMap((frame) => (frame.event === event ? [schema.parse(JSON.parse(frame.data))] : []));
  return {
    frames,
    deltas: (): StreamDelta[] => dataOf('delta', StreamDeltaSchema),
    events: (): EventDto[] => dataOf('events', z.array(EventSchema)).flat(),
    snapshot: (): Promise<StreamSnapshot> =>
      eventually('the snapshot', async () => dataOf('snapshot', StreamSnapshotSchema)[0]),
    leave: async (): Promise<void> => {
      leaving.abort();
      await reading;
    },
  };
};
const push = async (node: string, body: object = {}): Promise<void> => {
  assert.equal((await answer(`POST /api/heartbeats/${node}`, { body })).status, 204);
};
const isUp =
  (name: string) =>
  (event: EventDto): boolean =>
    event.kind === 'node.up' && event.node === name;

test('a stream begins with a snapshot, then has new nodes as rows, their changes in short, and their events', async () => {
  const stream = await openStream();
  const snapshot = await stream.snapshot();
  assert.deepEqual(
    [snapshot.status.ready, snapshot.nodes, snapshot.cluster, snapshot.node],
    [true, [], null, null],
  );
  await push('a-1', { seq: 1, incarnation: 'one', labels: { zone: 'a' } });
  await eventually('the node is up', async () =>
    stream
      .deltas()
      .some(
        ({ nodes = [], n = [] }) =>
          nodes.some(({ state }) => state === 'up') || n.some(([id, state]) => id === 'a-1' && state === 1),
      ),
  );
  assert.partialDeepStrictEqual(stream.deltas().find(({ nodes }) => nodes !== undefined)?.nodes, [
    { id: 'a-1', labels: { zone: 'a' }, clusters: [{ id: 'edge' }] },
  ]);
  await eventually('its events', async () => stream.events().some(isUp('a-1')));
  await push('a-1', { seq: 1, incarnation: 'two' });
  await eventually('its restart, as a flag', async () =>
    stream.deltas().some(({ n = [] }) => n.some(([id, , , flags]) => id === 'a-1' && flags === 1)),
  );
  await stream.leave();
});

test('the scope of a stream limits its nodes', async () => {
  await push('b-1');
  await push('b-2');
  await eventually('both are there', async () => {
    const stream = await openStream('scope=node:b-1,cluster:edge');
    const { node, cluster } = await stream.snapshot();
    await stream.leave();
    return node?.id === 'b-1' && cluster?.members.some((member) => member.node === 'b-2');
  });
  const stream = await openStream('scope=nodes:b-1%2Bb-2');
  const { nodes, clusters } = await stream.snapshot();
  assert.deepEqual([nodes.map(({ id }) => id).toSorted(), clusters], [['b-1', 'b-2'], []]);
  await stream.leave();
});

test('a client that reconnects gets every event it missed, once and in order', async () => {
  const first = await openStream();
  await first.snapshot();
  const lastId = await eventually(
    'an ID to resume after',
    async () => first.frames().findLast(({ id }) => id !== '')?.id,
  );
  await first.leave();
  const names = ['c-1', 'c-2', 'c-3'];
  for (const name of names) await push(name);
  for (const [query, headers] of [
    ['scope=overview', { 'last-event-id': lastId }],
    [`scope=overview&lastEventId=${lastId}`, {}],
  ] as const) {
    const stream = await openStream(query, headers);
    await eventually('all nodes are up', async () => names.every((name) => stream.events().some(isUp(name))));
    await stream.leave();
    const ids = [lastId, ...stream.events().map(({ id }) => id)].map(BigInt);
    assert.deepEqual(
      ids,
      [...new Set(ids)].toSorted((a, b) => (a < b ? -1 : 1)),
    );
  }
});

test('all clients of a scope get the same frames', async () => {
  const streams = [await openStream(), await openStream(), await openStream()];
  for (const stream of streams) await stream.snapshot();
  await push('d-1');
  const about = ({ frames }: (typeof streams)[number]): Frame[] =>
    frames().filter(({ event, data }) => event !== 'snapshot' && data.includes('d-1'));
  await eventually('each has the node and its event', async () =>
    streams.every(
      (stream) => about(stream).some(({ event }) => event === 'delta') && stream.events().some(isUp('d-1')),
    ),
  );
  for (const stream of streams) {
    await stream.leave();
    assert.deepEqual(about(stream)[0], about(streams[0] ?? stream)[0]);
  }
});

test('the 201st stream gets the time to come back, and there is room as soon as others leave', async () => {
  for (let i = 0; i < 20; i += 1)
    assert.equal(
      (await send('HEAD /api/stream?scope=overview')).status,
      200,
      'it has no body, so it is no stream',
    );
  const streams = await Promise.all(Array.from({ length: 200 }, () => openStream()));
  const refused = await send('GET /api/stream?scope=overview');
  assert.deepEqual([refused.status, refused.headers.get('retry-after')], [503, '10']);
  assert.partialDeepStrictEqual(await refused.json(), { code: 'too-many-streams' });
  await Promise.all(streams.map(({ leave }) => leave()));
  const next = await openStream();
  await next.snapshot();
  await next.leave();
});

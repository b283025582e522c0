import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { MessageChannel } from 'node:worker_threads';

import type { NodeNamesPeer } from '#lib/detection/service/node-names.ts';
import type { Symptom } from '#lib/model/clusters/symptom.ts';
import type { Clock } from '#lib/model/time.ts';
import { link } from '#lib/runtime/rpc.ts';
import { openObjects } from '#lib/storage/objects.ts';

import type { Span } from '../span.ts';
import { openAliases } from './aliases.ts';
import { createSenders } from './senders.ts';

const spanOf = (instance: string): Span => ({
  traceId: '80f198ee56343ba864fe8b2a57d3eff7',
  id: 'e457b5a2e4d86bd1',
  parentId: null,
  name: 'get',
  kind: 'server',
  start: { us: 1, ns: 0 },
  durationNs: 1000,
  status: 'unset',
  statusMessage: '',
  attributes: [],
  events: [],
  links: [],
  traceState: '',
  flags: 0,
  dropped: { attributes: 0, events: 0, links: 0 },
  source: {
    service: 'shop',
    resource: [['service.instance.id', instance]],
    scope: { name: '', version: '', attributes: [] },
  },
  zipkin: null,
});

test('spans and lines belong to the nodes that thread watch knows, and users can assign the rest', async (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'senders-'));
  t.after(() => rmSync(folder, { recursive: true }));
  let now = 0;
  const clock: Clock = { mono: () => now, wall: () => now };
  const open = async () => {
    const { port1, port2 } = new MessageChannel();
    t.after(() => port1.close());
    const answered = new Promise<void>((resolve) => {
      link(port1, {
        nodeNames: () => {
          setImmediate(resolve);
          return [{ id: 'web-1', name: 'web-1', address: '10.0.0.1:80', labels: { host: 'h1' } }];
        },
        awayNodes: () => [],
        symptoms: () => undefined,
      } satisfies NodeNamesPeer);
    });
    const senders = createSenders(openAliases(await openObjects(folder)), clock);
    senders.attach(port2);
    await answered;
    while (senders.nodeAt('10.0.0.1', 80) === null) await new Promise(setImmediate);
    return senders;
  };

  const senders = await open();
  const [known, foreign] = [spanOf('web-1'), spanOf('9d1c')];
  senders.sentSpans([known, known, known, foreign]);
  assert.equal(senders.sentLines({ hostname: 'h1' }, 5), 'web-1');
  assert.equal(senders.sentLines({ job: 'cron' }, 1), null);
  assert.deepEqual([senders.nodeOf(known), senders.nodeOf(foreign)], ['web-1', null]);
  const before = senders.service.status();
  assert.deepEqual(
    [before.spans, before.lines],
    [
      { total: 4, ofNodes: 3 },
      { total: 6, ofNodes: 5 },
    ],
  );
  assert.equal(before.senders[0]?.node, null, 'what is missing comes first');

  await assert.rejects(() => senders.service.assign('9d1c', 'web-9'), { code: 'not-found' });
  await senders.service.assign('9d1c', 'web-1');
  assert.equal(senders.nodeOf(foreign), 'web-1', 'also for spans that were received before');
  assert.deepEqual(senders.service.status().spans, { total: 4, ofNodes: 4 });

  now += 1000;
  const restarted = await open();
  assert.equal(restarted.nodeOf(foreign), 'web-1');
  await restarted.service.assign('9d1c', null);
  assert.equal(restarted.nodeOf(foreign), null);
});

test('new senders are listed however many there were before, and all spans count', async (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'senders-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const { sentSpans, service } = createSenders(openAliases(await openObjects(folder)), {
    mono: () => 0,
    wall: () => 0,
  });
  for (let i = 0; i < 5100; i += 1) sentSpans([spanOf(`old-${i}`)]);
  sentSpans([spanOf('new'), spanOf('new')]);
  sentSpans([spanOf('new')]);
  const { senders, spans } = service.status();
  assert.equal(senders[0]?.name, 'new');
  assert.equal(spans.total, 5103);
});

test('thread `watch` gets what is new about its nodes, the last of each kind', async (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'senders-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const { port1, port2 } = new MessageChannel();
  t.after(() => port1.close());
  const arrived = Promise.withResolvers<readonly Symptom[]>();
  link(port1, {
    nodeNames: () => [],
    awayNodes: () => [],
    symptoms: arrived.resolve,
  } satisfies NodeNamesPeer);
  const senders = createSenders(openAliases(await openObjects(folder)), { mono: () => 0, wall: () => 0 });
  senders.attach(port2);
  const line = { kind: 'log', value: 'crash', node: 'n1', observer: 'n1', at: 0 } as const;
  senders.report([{ ...line, quote: 'panic: first' }]);
  senders.report([{ ...line, quote: 'panic: last' }]);
  assert.deepEqual(await arrived.promise, [{ ...line, quote: 'panic: last' }]);
});

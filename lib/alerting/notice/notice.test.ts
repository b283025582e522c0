import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadLanguage } from '#lib/messages/for-notifications.ts';

import { createFleet } from './testdata/fleet.ts';

await loadLanguage('zh');

const APART = { shop: { address: 'a.example:80' }, api: { address: 'b.example:80' } };
const titles = (topics: readonly { title: string }[]): string[] => topics.map(({ title }) => title);
const many = (
  count: number,
  of: (i: number) => { address: string; labels?: Record<string, string> },
  name = 'c',
) => Object.fromEntries(Array.from({ length: count }, (_, i) => [`${name}${i}`, of(i)]));

test('a dead check says why, since when in which zone, and what to do, and its end how long it took', () => {
  const fleet = createFleet(APART);
  fleet.fail('shop');
  const [topic] = fleet.send();
  assert.partialDeepStrictEqual(topic, {
    title: 'shop is down (connection refused)',
    severity: 'critical',
    cause: 'The host responds, but the process refuses connections.',
    url: 'http://q.example/incidents/1',
  });
  assert.match(topic?.details[0] ?? '', /since \d\d:\d\d:00 [A-Z]{2,}/);
  assert.match(topic?.next ?? '', /^Restart shop/);
  assert.deepEqual(titles(fleet.send('zh')), ['shop 不可用（连接被拒绝）']);
  fleet.pass(45);
  fleet.recover('shop');
  assert.deepEqual(titles(fleet.send()), ['shop is up again after 45 s']);
});

test('the title has a few words of an error, and the cause the rest', () => {
  const fleet = createFleet(APART);
  fleet.fail('shop', { failure: { kind: 'answer', error: 'answered 503 (text, 2 bytes), expected 2xx' } });
  fleet.fail('api', { failure: { kind: 'answer', error: 'x'.repeat(80) } });
  assert.partialDeepStrictEqual(fleet.send(), [
    { title: 'shop is down (HTTP 503)', cause: 'It answers with the status 503, and 2xx is expected.' },
    { title: 'api is down', cause: `${'x'.repeat(80)}.` },
  ]);
});

test('an outage that no message had is told in the past tense', () => {
  const fleet = createFleet(APART);
  fleet.fail('shop');
  fleet.pass(30);
  fleet.recover('shop');
  assert.deepEqual(titles(fleet.send()), ['shop was down for 30 s, and is up again']);
});

test('an alert that ends while its check is down claims no recovery', () => {
  const fleet = createFleet(APART);
  fleet.fail('shop');
  fleet.send();
  fleet.pass(5);
  fleet.resolve('shop', 'Its rule was removed or turned off.');
  assert.partialDeepStrictEqual(fleet.send(), [
    { title: 'Resolved after 5 s: NodeDown of shop', details: ['Its rule was removed or turned off.'] },
  ]);
});

test('an end leads a message only if nothing worse, and no news, is in it', () => {
  const fleet = createFleet(APART);
  const leadAfter = (change: () => void) => {
    fleet.pass(100);
    change();
    return fleet.send()[0]?.title.replace(/ after.*| \(.*/, '');
  };
  fleet.fail('shop');
  fleet.fire('w', 'Slow', { severity: 'warning' });
  assert.equal(
    leadAfter(() => fleet.fail('api')),
    'shop is down',
  );
  assert.equal(
    leadAfter(() => fleet.resolve('w')),
    'shop is down',
  );
  assert.equal(
    leadAfter(() => fleet.recover('shop')),
    'shop is up again',
  );
  const swap = (): void => {
    fleet.recover('api');
    fleet.fail('shop');
  };
  assert.equal(leadAfter(swap), 'shop is down');
});

test('checks at one address are one incident and one topic, in which a route that selects one of them sees only that', () => {
  const fleet = createFleet({
    ...many(3, () => ({ address: 'web.example:443' })),
    other: { address: 'web.example:22' },
  });
  for (const id of ['c0', 'c1', 'c2']) {
    fleet.fail(id);
    fleet.pass(100);
  }
  assert.partialDeepStrictEqual(fleet.send(), [
    { title: '3 checks at web.example:443 are down', details: ['Affected: c0, c1, c2.'] },
  ]);
  assert.equal(fleet.projection.incidents.size, 1);
  assert.deepEqual(titles(fleet.send('en', ['c1'])), ['c1 is down (connection refused)']);
  for (const id of ['c0', 'c1', 'c2']) fleet.recover(id);
  assert.deepEqual(titles(fleet.send()), ['3 checks have recovered after up to 5 min']);
});

test('paths of one address that answer with errors at different times are apart', () => {
  const fleet = createFleet(many(3, () => ({ address: 'web.example:443' })));
  for (const id of ['c0', 'c1']) {
    fleet.fail(id, { failure: { kind: 'answer', error: 'HTTP 500' } });
    fleet.pass(100);
  }
  assert.equal(fleet.projection.incidents.size, 2);
});

test('a storm says how many failed together, and what sets them apart from those that work', () => {
  const fleet = createFleet({
    ...many(40, (i) => ({ address: `10.0.3.${i}:80`, labels: { team: 'a', switch: 's3' } })),
    ...many(5, (i) => ({ address: `10.0.4.${i}:80`, labels: { team: 'a' } }), 'ok'),
  });
  for (let i = 0; i < 40; i += 1) {
    fleet.fail(`c${i}`);
    fleet.pass(0.25);
  }
  const [topic, other] = fleet.send();
  assert.deepEqual(
    [topic?.title, other, fleet.projection.incidents.size],
    ['40 checks failed together', undefined, 1],
  );
  assert.match(topic?.cause ?? '', /within 9\.8 s.* They share switch=s3, 10\.0\.3\.0\/24\.$/);
  assert.match(topic?.next ?? '', /^Before you restart any of them/);
});

test('checks that fail minutes apart, or have never passed, are no storm', () => {
  for (const [gap, more] of [
    [120, {}],
    [0, { lastHeardAt: null }],
  ] as const) {
    const fleet = createFleet(many(6, (i) => ({ address: `h${i}.example:80` })));
    for (let i = 0; i < 6; i += 1) {
      fleet.fail(`c${i}`, more);
      fleet.pass(gap);
    }
    assert.equal(fleet.send().length, 6);
  }
});

test('an alert without an incident links to its subject, and never to its rule', () => {
  const fleet = createFleet(APART);
  fleet.fire('a', 'Slow', { node: 'shop' });
  fleet.fire('b', 'Slow', { cluster: 'api' });
  fleet.fire('c', 'WatchdogMissed', { watchdog: 'backup' });
  fleet.fire('d', 'Slow', {});
  assert.deepEqual(
    fleet.send().map(({ url }) => url.replace('http://q.example', '')),
    ['/nodes/shop', '/clusters/api', '/settings/watchdogs', '/alerts'],
  );
});

test('in Chinese, a built-in alert has no English sentence, and a user’s own text stays', () => {
  const fleet = createFleet({});
  fleet.fire('a', 'WatchdogMissed', { watchdog: 'backup' });
  fleet.fire('b', 'Slow', {});
  const [builtin, own] = fleet.send('zh');
  assert.match(builtin?.title ?? '', /^\p{Script=Han}+.*：backup$/u);
  assert.match(builtin?.next ?? '', /^\p{Script=Han}/u);
  assert.deepEqual([builtin?.details, own?.title], [[], 'Slow of b']);
});

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { bodyOf } from './body.ts';
import type { Endpoint } from './adapter.ts';

const read = (parse: Endpoint['parse'], text: string | Uint8Array): unknown => {
  const body = bodyOf(parse, typeof text === 'string' ? Buffer.from(text) : text, {
    quorate_up: { metric: 'up' },
  });
  if (body === null) return null;
  return body.kind === 'json' ? body.value : body.kind === 'text' ? body.text : body.samples;
};

test('reads the settings of a ZooKeeper server, with its members as one list', () => {
  const conf = [
    'clientPort=2181',
    'dataDir=/var/lib/zookeeper/a=b/version-2',
    'serverId=2',
    'server.1=zoo1:2888:3888:participant;0.0.0.0:2181',
    'server.2=[fd00::2]:2888:3888:observer;[fd00::2]:2181',
    'weight.1=1',
    'not a setting',
    'empty=',
    '',
  ];
  for (const lineEnd of ['\n', '\r\n'])
    assert.deepEqual(read('properties', conf.join(lineEnd)), {
      clientPort: '2181',
      dataDir: '/var/lib/zookeeper/a=b/version-2',
      serverId: '2',
      empty: '',
      server: {
        '1': 'zoo1:2888:3888:participant;0.0.0.0:2181',
        '2': '[fd00::2]:2888:3888:observer;[fd00::2]:2181',
      },
      weight: { '1': '1' },
    });
});

test('a response in the wrong format is unreadable, and harms nobody', () => {
  const page = '<html><body>502 Bad Gateway</body></html>';
  assert.equal(read('json', page), null);
  assert.equal(read('json', ''), null);
  assert.equal(read('resp', page), null);
  assert.equal(read('metrics', 'up 1\nup{job="a} 2\n'), null);
  assert.deepEqual(read('properties', page), {});
  assert.equal(read('text', Buffer.from([0x61, 0xff, 0x62])), 'a\ufffdb');
  const polluted = read('properties', '__proto__=1\n__proto__.polluted=yes\n');
  assert.ok(typeof polluted === 'object' && !('polluted' in {}));
});

test('keeps only the metrics that are needed, with their labels', () => {
  const text = '# TYPE up gauge\nup{job="a"} 1\nup_time 5\nup{job="b"} NaN\n';
  assert.deepEqual(read('metrics', text), [
    { labels: { __name__: 'up', job: 'a' }, value: 1 },
    { labels: { __name__: 'up', job: 'b' }, value: Number.NaN },
  ]);
});

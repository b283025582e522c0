import assert from 'node:assert/strict';
import { test } from 'node:test';

import { exporterFinder } from './node-hosts.ts';

test('a node whose host isn’t scraped gets no other host that is reached through loopback, too', () => {
  const node = { id: 'db', name: 'db', address: '127.0.0.1:5432', labels: { host: 'db-3' } };
  const [first, second] = [
    { instance: '127.0.0.1:9101', name: 'db-1' },
    { instance: '127.0.0.1:9102', name: 'mail' },
  ];
  assert.equal(exporterFinder([first, second])(node), undefined);
  assert.equal(exporterFinder([first])(node), first.instance);
});

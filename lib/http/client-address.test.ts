import assert from 'node:assert/strict';
import { test } from 'node:test';

import { clientAddress } from './client-address.ts';

test('a client is known through trusted proxies, and can’t choose its address', () => {
  const proxies = ['10.0.0.0/24', 'fd00::1'];
  for (const [peer, forwardedFor, client] of [
    ['192.0.2.1', null, '192.0.2.1'],
    ['192.0.2.1', '198.51.100.7', '192.0.2.1'],
    ['127.0.0.1', null, '127.0.0.1'],
    ['127.0.0.1', '198.51.100.7, 192.0.2.1', '192.0.2.1'],
    ['::ffff:10.0.0.5', '10.0.0.9, 192.0.2.1, 10.0.0.6', '192.0.2.1'],
    ['fd00::1', '[2001:db8::7]:4711', '2001:db8::7'],
    ['10.0.0.5', '192.0.2.1:4711', '192.0.2.1'],
    ['10.0.1.5', '192.0.2.1', '10.0.1.5'],
    ['10.0.0.5', '10.0.0.8', '10.0.0.8'],
  ] as const)
    assert.equal(clientAddress(peer, forwardedFor, proxies), client, `${peer} ${forwardedFor}`);
});

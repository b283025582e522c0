import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ownReplicaUrl } from './replica-url.ts';

test('the variable may have the address of a pod, of either family', (t) => {
  t.after(() => delete process.env.QUORATE_REPLICA_URL);
  for (const [given, origin = given] of [
    ['http://10.0.0.2:9320'],
    ['https://cafe:9320'],
    ['http://[fd00::2]:9320'],
    ['http://fd00::2:9320', 'http://[fd00::2]:9320'],
    ['https://fd00:1:2:3:4:5:6:7:9320', 'https://[fd00:1:2:3:4:5:6:7]:9320'],
  ]) {
    process.env.QUORATE_REPLICA_URL = given;
    assert.equal(ownReplicaUrl(undefined, '[::]:9320'), origin);
  }
});

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { playRequests } from './run.ts';

/** `npm run prove -- gate --seed N` shows what happens in each. */
const SEEDS = {
  'connections to Redis Cluster are forgotten': 38,
  'connections to etcd are forgotten': 53,
  'connections are forgotten while the password is refused': 7719,
  'one request is swallowed': 31,
  'writes hang in the other cluster behind a load balancer': 14,
  'a proxy refuses requests for a while': 136,
  'a rate limit refuses the write check': 156,
  'a service never ends the requests of its outage': 109,
  'a password is changed and restored': 74,
  'the monitor restarts while Redis Cluster refuses its password': 1,
  'a reload comes while the leader is unknown': 197,
  'a service hangs for over a minute': 456,
  'a member stays frozen for minutes': 79,
  'an endpoint hangs for minutes': 18,
  'a member freezes while the password is refused': 7720,
  'the password is changed during an outage': 2890,
  'one write is swallowed, long after writes hung and were then refused': 3643,
};

for (const [fault, seed] of Object.entries(SEEDS))
  test(`the four properties hold when ${fault}`, async () => assert.equal(await playRequests(seed), null));

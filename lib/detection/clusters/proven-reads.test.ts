import assert from 'node:assert/strict';
import { test } from 'node:test';

import { answered, checked, HANGS, playCluster } from '../testdata/cluster.ts';

const SILENT = { client: HANGS };
const OUTAGE = /^lost, requests-fail n1 n2 n3/;
const as = (username: string, password = 'secret') => ({ basic_auth: { username, password } });

const proven = () => {
  const cluster = playCluster(as('a'));
  cluster.run(10);
  return cluster;
};

test('a read that has never got an answer is a warning about the check, also after a restart', () => {
  const { run, past } = playCluster();
  run(10, { client: checked({ outcome: 'ok', did: 'connect', error: 'denied' }) });
  assert.equal(run(60, SILENT), 'healthy, partly-unread n1 n2 n3');
  assert.match(playCluster({}, past()).run(20, SILENT), /^healthy/);
});

test('the system’s own error, or trouble that its leader reports, counts from the first read', () => {
  const client = checked({ outcome: 'failed', did: 'read', error: 'etcdserver: request timed out' });
  assert.match(playCluster().run(20, { client }), OUTAGE);
  assert.match(playCluster().run(20, { ...SILENT, 'n1/health': answered({ health: 'false' }) }), OUTAGE);
});

test('that a read has worked outlasts a restart and a new password, but not a new user', () => {
  const past = proven().past();
  assert.doesNotMatch(JSON.stringify(past.pools), /secret/);
  assert.match(playCluster(as('a', 'new'), past).run(20, SILENT), OUTAGE);
  assert.equal(playCluster(as('b'), past).run(20, SILENT), 'healthy');
  const late = playCluster(as('a'));
  late.step({ kind: 'recalled', past });
  assert.match(late.run(20, SILENT), OUTAGE);
});

test('neither a new user nor an upgrade ends an outage', () => {
  const { run, configure, past } = proven();
  assert.equal(playCluster({}, { ...past(), pools: {} }).run(20, SILENT), 'healthy');
  run(20, SILENT);
  assert.match(playCluster({}, { ...past(), pools: {} }).run(30, SILENT), OUTAGE);
  configure(as('b'));
  assert.match(run(30, SILENT), OUTAGE);
});

test('each member proves its own read, and a replaced one is forgotten', () => {
  const { run, configure, past } = proven();
  configure(as('a'), [1, 2, 3, 4]);
  assert.equal(run(60, { 'n4/client': HANGS }), 'healthy, partly-unread n4');
  assert.match(run(20, SILENT), /^lost, requests-fail n1 n2 n3,/);
  configure(as('a'), [1, 2, 4]);
  run(10);
  assert.doesNotMatch(past().pools['proven reads'] ?? assert.fail(), /n3/);
});

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { clientAddress, isLocal } from './addresses.ts';

const member = (urls: readonly string[], peerUrls: readonly string[] = []) => ({
  id: '1',
  otherId: null,
  name: 'n1',
  isLearner: false,
  urls,
  peerUrls,
});

test('uses the client URL that a member advertises, preferably with our scheme', () => {
  assert.equal(clientAddress(member(['http://10.0.0.1:2379']), 'http', false), '10.0.0.1:2379');
  assert.equal(clientAddress(member(['http://a:1', 'https://b:2']), 'https', false), 'b:2');
  assert.equal(clientAddress(member(['https://etcd.example']), 'https', false), 'etcd.example:443');
  assert.equal(clientAddress(member(['http://[fd00::1]:2379']), 'http', false), '[fd00::1]:2379');
  assert.equal(clientAddress(member([]), 'http', false), null);
  assert.equal(clientAddress(member(['http://10.0.0.1:0']), 'http', false), null);
  assert.equal(clientAddress(member(['nonsense']), 'http', false), null);
  assert.equal(clientAddress(member(['unix:///run/etcd.sock']), 'http', false), null);
  assert.equal(
    clientAddress(member(['unix://localhost:2379', 'http://10.0.0.1:1']), 'http', false),
    '10.0.0.1:1',
  );
});

test('prefers a specific address to a loopback address', () => {
  const both = member(['http://localhost:2379', 'http://10.0.0.7:2379'], ['http://10.1.0.7:2380']);
  assert.equal(clientAddress(both, 'http', false), '10.0.0.7:2379');
});

test('replaces loopback and wildcard addresses by the peer host, unless the member is local', () => {
  const vague = member(['http://0.0.0.0:2379'], ['http://10.0.0.7:2380']);
  assert.equal(clientAddress(vague, 'http', false), '10.0.0.7:2379');
  const here = member(['http://127.0.0.1:2379'], ['http://10.0.0.7:2380']);
  assert.equal(clientAddress(here, 'http', true), '127.0.0.1:2379');
  const anywhere = member(['http://0.0.0.0:2379'], ['http://10.0.0.7:2380']);
  assert.equal(clientAddress(anywhere, 'http', true), '127.0.0.1:2379');
  assert.ok(isLocal('127.0.0.1:1') && isLocal('localhost:1') && isLocal('[::1]:1') && !isLocal('10.0.0.1:1'));
});

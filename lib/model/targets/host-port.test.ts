import assert from 'node:assert/strict';
import { test } from 'node:test';

import { hostPort } from './host-port-schema.ts';
import { hostOf, parseHostPort, portOf, toHostPort } from './host-port.ts';

const partsOf = (text: string): unknown => {
  const parsed = parseHostPort(text);
  return parsed.ok ? [hostOf(parsed.address), portOf(parsed.address, 80)] : parsed.error;
};

test('parses names, IPv4 and bracketed IPv6 addresses, with or without a port', () => {
  assert.deepEqual(partsOf('db-1.example:9100'), ['db-1.example', 9100]);
  assert.deepEqual(partsOf('node_exporter'), ['node_exporter', 80]);
  assert.deepEqual(partsOf('10.0.0.1:80'), ['10.0.0.1', 80]);
  assert.deepEqual(partsOf('10.1:65535'), ['10.0.0.1', 65_535]);
  assert.deepEqual(partsOf('[::1]:1'), ['::1', 1]);
  assert.deepEqual(partsOf('[2001:db8::1]'), ['2001:db8::1', 80]);
});

test('rejects a port outside 1–65535, and quotes the address', () => {
  for (const port of ['0', '65536', '99999', '123456789012'])
    assert.match(String(partsOf(`127.0.0.1:${port}`)), new RegExp(`^127.0.0.1:${port}: port ${port} is not`));
  assert.match(String(partsOf('[::1]:0')), /port 0 is not between 1 and 65535/);
});

test('rejects an address with credentials or a token without repeating them', () => {
  assert.match(String(partsOf('user:hunter2@host:80')), /^an address contains credentials; write host:port$/);
  assert.doesNotMatch(String(partsOf('http://host/metrics?token=hunter2')), /hunter2/);
});

test('explains how to write an address if the text is not one', () => {
  for (const text of [
    '',
    ' ',
    'two words',
    'host:',
    ':80',
    'host:http',
    'host:-1',
    'host:1:2',
    '::1',
    '[fe80::1%eth0]:80',
    'host:80/metrics',
    'https://host',
    'host\\x:80',
    'ho\tst:80',
    '%31%30.0.0.1:80',
    '256.0.0.1:80',
  ])
    assert.match(String(partsOf(text)), /is not an address; write host:port/, text);
});

test('an address in a request or in our own code is checked in the same way', () => {
  assert.equal(hostPort.parse('a:80'), 'a:80');
  assert.match(
    hostPort.safeParse('a:0').error?.issues[0]?.message ?? '',
    /port 0 is not between 1 and 65535/,
  );
  assert.equal(toHostPort('[::1]:80'), '[::1]:80');
  assert.throws(() => toHostPort('::1'), /write host:port, for example 10.0.0.1:9100 or \[::1\]:9100/);
});

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { summaryOf } from './probe-summary.ts';
import type { ProbeSeen } from './snapshot.ts';

const PROBES: Readonly<Record<string, Omit<ProbeSeen, 'rttMs'>>> = {
  o: { outcome: 'ok', error: null },
  s: { outcome: 'slow', error: null },
  t: { outcome: 'timeout', error: 'no answer from http://a/ after 1.0 s' },
  r: { outcome: 'refused', error: 'connect ECONNREFUSED' },
  '5': { outcome: 'http-status', error: 'http://a/ answered 503 (5 bytes), expected 200' },
  '4': { outcome: 'http-status', error: 'http://a/ answered 404 (5 bytes), expected 200' },
  n: { outcome: 'unreachable', error: 'getaddrinfo ENOTFOUND a' },
  u: { outcome: 'unreachable', error: 'connect EHOSTUNREACH' },
  e: { outcome: 'tls', error: 'certificate has expired' },
  c: { outcome: 'tls', error: 'self-signed certificate' },
};

/** One letter for each probe, oldest first. */
const summary = (letters: string): string => {
  const probes = [...letters].map((letter) => ({ ...(PROBES[letter] ?? assert.fail()), rttMs: 1 }));
  const found = summaryOf(probes);
  return found === null ? 'nothing' : `${found.result}${found.reliability < 1 ? ' once' : ''}`;
};

test('a failed connection counts while it lasts, and a single one is uncertain', () => {
  for (const [probes, expected] of [
    ['', 'nothing'],
    ['oooo', 'ok'],
    ['ooos', 'ok'],
    ['ooot', 'timeout once'],
    ['oott', 'timeout'],
    ['rrrr', 'refused'],
    ['rrro', 'ok once'],
    ['rroo', 'ok'],
    ['oonn', 'dns'],
    ['oouu', 'unreachable'],
    ['ooee', 'expired'],
    ['oocc', 'tls'],
    ['ttrr', 'refused'],
  ] as const)
    assert.equal(summary(probes), expected, probes);
});

test('error responses come and go: five of the last thirty are no coincidence', () => {
  for (const [probes, expected] of [
    ['oooo5', '5xx once'],
    ['5555', '5xx once'],
    ['55555', '5xx'],
    ['5o5o5o5o5o', '5xx'],
    [`55555${'o'.repeat(25)}`, '5xx'],
    [`55555${'o'.repeat(26)}`, 'ok'],
    ['44444', '4xx'],
    ['55555tt', 'timeout'],
  ] as const)
    assert.equal(summary(probes), expected, probes);
});

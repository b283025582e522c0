import assert from 'node:assert/strict';
import { test } from 'node:test';

import { withLimit } from './limit-outcome.ts';

const COURSE = {
  system: 'zookeeper',
  limit: { resource: 'disk', holders: ['snapshots'] },
  failedAt: 100_000,
  explanations: new Set(['holder.snapshots']),
} as const;

const shown = (at: number, cause: string, next: string) => ({
  at,
  level: 'lost',
  sentence: '',
  why: '',
  findings: [],
  margin: null,
  summary: { cause: [{ code: cause, params: {} }], next: { code: next, params: {} } },
});
const page = { id: 'a', name: 'LimitImminent', severity: 'critical', isFiring: true, summary: '' };
const NOTHING = { alert: null, mistakes: [] };
const right = shown(120_000, 'why.limit-reached', 'next.holder.snapshots');

test('a page before the failure and the limit as its cause are right', () => {
  assert.deepEqual(
    withLimit(NOTHING, COURSE, { verdicts: [right], notices: () => [{ ...page, at: 40_000 }] }),
    {
      ...NOTHING,
      warning: { name: 'LimitImminent', seconds: 60 },
    },
  );
});

test('a late page, another cause, a restart and an unknown holder are mistakes', () => {
  const restart = (at: number) => shown(at, 'why.down', 'next.restart');
  const mistakesOf = (verdicts: ReturnType<typeof shown>[], explanations: ReadonlySet<string>, at: number) =>
    withLimit(NOTHING, { ...COURSE, explanations }, { verdicts, notices: () => [{ ...page, at }] }).mistakes;
  assert.deepEqual(mistakesOf([restart(120_000)], new Set(), 101_000), [
    'no warning before the limit',
    'didn’t say what holds the limit',
    'didn’t name the limit',
    'advised a restart',
  ]);
  assert.deepEqual(mistakesOf([restart(101_000), restart(107_000), right], COURSE.explanations, 0), [
    'advised a restart',
  ]);
});

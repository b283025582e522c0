import assert from 'node:assert/strict';
import { test } from 'node:test';

import messages from '#lib/messages/en.json' with { type: 'json' };

import { CAUSE_KINDS } from './cause.ts';
import { VALUES } from './evidence.ts';
import { infer } from './infer.ts';
import { rank } from './ranking.ts';
import { crashed, Evidence, ONE } from '../testdata/evidence.ts';

test('has a message for every cause and every piece of evidence', () => {
  const codes = [
    ...CAUSE_KINDS.map((kind) => `hypothesis.${kind}`),
    ...Object.entries(VALUES).flatMap(([kind, values]) => values.map((value) => `evidence.${kind}.${value}`)),
  ];
  assert.deepEqual(
    codes.filter((code) => !Object.hasOwn(messages, code)),
    [],
  );
});

test('ranks one of two crashed nodes against alternatives, lists the other, and adds up the scores', () => {
  const { atoms } = crashed(crashed(new Evidence(), 'n2'), 'n4');
  const ranking = rank(ONE, atoms, infer(ONE, atoms));
  const [first, ...rivals] = ranking?.hypotheses ?? [];
  assert.deepEqual(
    [first?.cause.kind, [...(first?.cause.subjects ?? []), ...(ranking?.alike ?? [])].sort()],
    ['process-gone', ['n2', 'n4']],
  );
  assert.ok(rivals.length > 0);
  for (const { priorDb, for: speaking, against, scoreDb } of [first, ...rivals].flatMap(
    (each) => each ?? [],
  )) {
    const total = [priorDb, ...speaking, ...against].reduce((sum, db) => sum + db, 0);
    assert.ok(Math.abs(total - scoreDb) < 1e-6, `${total} ${scoreDb}`);
    assert.ok(scoreDb > 0, 'what explains worse than nothing is no explanation');
  }
});

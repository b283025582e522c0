import assert from 'node:assert/strict';
import { test } from 'node:test';

import { statusOf } from '#lib/consensus/testdata/judged.ts';
import { emptyProjection } from '#lib/events/projection.ts';
import { LEVEL_OF_EFFECT } from '#lib/model/clusters/finding.ts';

import { incidentChanges } from '../incidents/changes.ts';

test('a cluster without a quorum gets an incident for its findings, although all its nodes are up', () => {
  const cases = [
    ['write-fails', 'stops-writes', 'critical'],
    ['refuses-some-writes', 'stops-some-writes', 'critical'],
    ['stuck', 'weakens', 'warning'],
    ['unreadable', 'hides', undefined],
  ] as const;
  for (const [kind, effect, severity] of cases) {
    const findings = [{ kind, effect, subjects: [], since: 0 }];
    const status = { ...statusOf({ states: 'uuu' }), quorum: null, level: LEVEL_OF_EFFECT[effect], findings };
    const [opened] = incidentChanges({ ...emptyProjection, clusters: new Map([['kv', status]]) }, 10_000);
    assert.equal(opened?.severity, severity, kind);
  }
});

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { causeOf, keyOf } from './cause.ts';
import type { CauseKind } from './cause.ts';
import { correctedBy } from './recovery.ts';
import { Evidence } from '../testdata/evidence.ts';

/** What nodes report after their silence: whether they are the same process on the same boot, and worked meanwhile. */
interface Report {
  readonly start: 'same' | 'once' | 'many';
  readonly boot?: 'same' | 'changed';
  readonly work?: 'advanced' | 'frozen';
}
const corrected = (kind: CauseKind, reports: Readonly<Record<string, Report>>): string | null => {
  const evidence = new Evidence();
  for (const [node, { start, boot, work }] of Object.entries(reports)) {
    evidence.say('start', start, [node]);
    if (boot !== undefined) evidence.say('boot', boot, [node]);
    if (work !== undefined) evidence.say('work', work, [node]);
  }
  const cause = correctedBy(causeOf(kind, Object.keys(reports)), evidence.atoms);
  return cause === null ? null : keyOf(cause);
};

test('what a node reports after its silence reveals the cause, or confirms it', () => {
  const worked = { start: 'same', boot: 'same', work: 'advanced' } as const;
  const paused = { start: 'same', boot: 'same', work: 'frozen' } as const;
  const crashed = { start: 'once', boot: 'same' } as const;
  const rebooted = { start: 'once', boot: 'changed', work: 'frozen' } as const;
  for (const [said, reports, actual] of [
    ['host-gone', { n1: worked }, 'cut-off n1'],
    ['host-gone', { n1: paused }, 'frozen n1'],
    ['host-gone', { n1: crashed }, 'process-gone n1'],
    ['host-gone', { n1: rebooted }, null], // as it was said
    ['process-gone', { n1: rebooted }, 'host-gone n1'],
    ['frozen', { n1: { start: 'many', boot: 'same' } }, 'crash-loop n1'],
    ['host-gone', { n1: { start: 'once' } }, null], // either may have restarted
    ['host-gone', { n1: { start: 'same' } }, null],
    ['zone-outage', { n1: worked, n2: worked }, 'cut-off n1,n2'],
    ['zone-outage', { n1: worked, n2: paused }, null], // they had different causes
    ['zone-outage', { n1: rebooted, n2: rebooted }, null], // the zone was down
    ['slow', { n1: worked }, null], // it was never silent
  ] as const)
    assert.equal(corrected(said, reports), actual, `${said} ${JSON.stringify(reports)}`);
});

import type { Member } from '#bench/harness/cluster/system.ts';
import type { Verdict, Write } from '#bench/harness/cluster/write-judge.ts';

import type { Notice } from '../../conformance/outcome.ts';
import type { Expected, Role } from './case.ts';

/** Whether a text contains a member's name or address. */
export const names = (text: string, { name, address }: Member): boolean =>
  text.includes(name) || text.includes(address);

/** Whether the client saw what the case expects. Otherwise the run says nothing about Quorate. */
export const isStaged = ({ writes }: Expected, seen: readonly Write[]): boolean =>
  writes === 'vary' ||
  (seen.length > 0 && seen.every(({ isAccepted }) => isAccepted === (writes === 'succeed')));

/** What is wrong with a verdict and the alerts so far; empty: nothing. */
export const mistakesIn = (
  { level, findings, margin }: Verdict,
  notices: readonly Notice[],
  expected: Expected,
  members: Readonly<Record<Role, Member>>,
): string[] => {
  const { writes, suspect } = expected;
  const firing = [...new Map(notices.map((each) => [each.id, each])).values()].filter(
    ({ isFiring }) => isFiring,
  );
  const saysFailing = findings.some(({ effect }) => effect.startsWith('stops-'));
  const named = [...findings.flatMap(({ subjects }) => subjects), ...firing.map(({ summary }) => summary)];
  return [
    level === 'healthy' && expected.isRoutine !== true && 'called healthy',
    writes === 'fail' && !saysFailing && 'failing writes not shown',
    writes === 'fail' && !firing.some(({ severity }) => severity === 'critical') && 'no critical alert',
    writes === 'succeed' && saysFailing && 'false outage',
    suspect !== undefined && !names(named.join(' '), members[suspect]) && 'member not named',
    expected.margin !== undefined && margin !== expected.margin && `margin ${margin}`,
  ].filter((mistake) => mistake !== false);
};

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { responding } from '../testdata/responses.ts';
import { simulate } from '../testdata/simulate.ts';

import { mongodb } from './mongodb.ts';

const NOW = 1_800_000_000_000;

/** The margin and the findings, if the primary has always just applied a write. @param durableAt that of its journal */
const verdictWith = (durableAt: (tMs: number) => number): string => {
  const moments = simulate(mongodb, {
    port: 27_017,
    endMs: 12_000,
    settings: { basic_auth: { username: 'quorate', password: 'secret' } },
    respond: responding((i, request, tMs) => {
      const lastDurableWallTime = Math.round(i === 1 ? durableAt(tMs) : NOW + tMs);
      if (request === 'replSetGetStatus')
        return { optimes: { lastAppliedWallTime: Math.round(NOW + tMs), lastDurableWallTime } };
      const roles = { isWritablePrimary: i === 1, secondary: i > 1 };
      return { setName: 'rs', me: `n${i}`, primary: 'n1', hosts: ['n1', 'n2', 'n3'], ...roles };
    }),
  });
  const { quorum, findings = [] } = moments.at(-1)?.cluster.status ?? assert.fail();
  const stuck = findings.find(({ kind }) => kind === 'stuck')?.subjects ?? [];
  return [quorum?.margin.optimistic, ...stuck].join(' ');
};

void test('a member whose journal has stalled doesn’t count, unlike one whose journal trails, or that has none', () => {
  assert.deepEqual(
    [(tMs: number) => NOW + Math.min(0, tMs), (tMs: number) => NOW + tMs - 10_000, () => 0].map(verdictWith),
    ['0 n1', '1', '1'],
  );
});

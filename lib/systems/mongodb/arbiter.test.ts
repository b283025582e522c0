import assert from 'node:assert/strict';
import { test } from 'node:test';

import { checkOnce, WRITE } from '../testdata/client-check.ts';
import { responding } from '../testdata/responses.ts';
import { simulate } from '../testdata/simulate.ts';

import { mongodb } from './mongodb.ts';
import { serveMongodb } from './testdata/server.ts';

/** Before and after a member is killed. The last one is an arbiter. */
const verdicts = (members: number, killed: string): string[] => {
  const hosts = Array.from({ length: members - 1 }, (_, i) => `n${i + 1}`);
  const moments = simulate(mongodb, {
    port: 27_017,
    members,
    endMs: 7000,
    killed: { [killed]: 0 },
    respond: responding((i) => ({
      setName: 'rs',
      me: `n${i}`,
      primary: 'n1',
      hosts,
      arbiters: [`n${members}`],
      isWritablePrimary: i === 1,
      secondary: i > 1 && i < members,
      arbiterOnly: i === members,
    })),
  });
  return [moments[0], moments.at(-1)].map((moment) => {
    const { quorum, sentence } = moment?.cluster.status ?? assert.fail();
    const { writes, reason, limit } = sentence.params;
    return [quorum?.margin.pessimistic, sentence.code, writes, reason, limit]
      .filter((part) => part !== undefined)
      .join(' ');
  });
};

void test('an arbiter confirms no write that asks for a majority', () => {
  assert.deepEqual(verdicts(3, 'n2'), ['0 verdict.no-spare majority', '0 verdict.refuses some majority']);
  assert.equal(verdicts(3, 'n3')[1], '0 verdict.at-risk');
  assert.deepEqual(verdicts(5, 'n2'), ['1 verdict.healthy', '0 verdict.no-spare majority']);
});

void test('the write check waits for a majority, which only some clients do if there is an arbiter', async () => {
  for (const arbiters of [[], ['n3']]) {
    const { port } = await serveMongodb(({ hello, writeConcern }) => {
      if (hello !== undefined) return { ok: 1, arbiters };
      const waits = JSON.stringify(writeConcern ?? null).includes('"w":"majority"');
      return waits ? { ok: 1, writeConcernError: { code: 64, errmsg: 'timed out' } } : { ok: 1 };
    });
    const { outcome, isPartial = false } = await checkOnce({ system: 'mongodb', port, write: WRITE });
    assert.deepEqual([outcome, isPartial], ['failed', arbiters.length > 0]);
  }
});

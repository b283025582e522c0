import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { ERROR, FROZEN, jobWith, LOST, OK, playJob, REFUSED } from '../testdata/job.ts';
import type { Result } from '../testdata/job.ts';

const answered = (status: number): Result => ({ ...ERROR, status });
const FAILURES: Record<string, readonly [Result, downAfterSeconds: number]> = {
  refused: [REFUSED, 1],
  502: [answered(502), 2.5],
  503: [answered(503), 2.5],
  404: [answered(404), 2.5],
  reset: [{ outcome: 'reset', error: 'other side closed' }, 3],
  frozen: [FROZEN, 11],
  lost: [LOST, 4],
};

/** A job whose next check is due now. */
const running = (seconds: number, keys = '') => {
  const job = playJob(jobWith(`interval: ${seconds}s, ${keys} pull: { path: / }`));
  job.run(Math.max(60, 2 * seconds));
  return job;
};

for (const interval of [1, 2, 10, 60, 300])
  void describe(`a check every ${interval} s`, () => {
    for (const [name, [result, downAfter]] of Object.entries(FAILURES))
      void test(`${name}: it is down within seconds, back within a second, and the outage has its true start`, () => {
        const job = running(interval);
        const failedAt = job.past().lastAliveAt ?? 0;
        const { state, lastHeardAt } = job.run(downAfter, result);
        assert.equal(state, 'down');
        assert.ok(Math.abs((lastHeardAt ?? 0) - failedAt) <= 1000, `it began at ${lastHeardAt}`);
        job.run(15.2 - downAfter, result);
        assert.equal(job.run(1.1).state, 'recovering');
        assert.equal(job.run(6).state, 'up');
      });

    void test('`tolerate` counts from the first failure', () => {
      for (const [result] of Object.values(FAILURES)) {
        const job = running(interval, 'detection: { tolerate: 30s },');
        job.run(28, result);
        assert.equal(job.count('node.down'), 0);
        assert.equal(job.run(4, result).state, 'down');
      }
    });

    void test('four deploys in a row leave nothing behind, and a fifth makes it unstable', () => {
      for (const keys of ['', 'detection: { tolerate: 30s },'])
        for (const result of [REFUSED, answered(502)]) {
          const job = running(interval, keys);
          for (const seconds of [15, 15, 15, 4]) {
            job.run(seconds, result);
            const { state, flags } = job.run(60 - seconds);
            assert.deepEqual([state, flags], ['up', []]);
          }
        }
      const job = running(interval);
      for (let deploys = 1; deploys <= 5; deploys += 1) {
        job.run(10, REFUSED);
        job.run(20);
      }
      assert.ok(job.node().flags.includes('unstable'));
    });
  });

const counted = (job: ReturnType<typeof playJob>, seconds: number, result: Result): number => {
  let count = 0;
  job.run(seconds, () => {
    count += 1;
    return result;
  });
  return count;
};

test('the repeats of a lasting outage back off to 10 s, and end after it', () => {
  const job = running(300);
  job.run(300, REFUSED);
  assert.equal(counted(job, 100, REFUSED), 10);
  assert.equal(job.run(10).state === 'down', false);
  job.run(190);
  assert.equal(counted(job, 300, OK), 1);
});

test('a server that turns a check away is soon left alone, and one wrong answer is no outage', () => {
  const job = running(60);
  assert.equal(counted(job, 120, answered(429)), 10);
  const other = running(60);
  other.run(0.5, ERROR);
  assert.equal(counted(other, 59, OK), 1);
  assert.equal(other.count('node.down'), 0);
});

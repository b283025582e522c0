import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { claimOf } from '#bench/harness/cluster/write-judge.ts';
import { stopsWrites } from '#lib/model/clusters/finding.ts';

import { gradeOf } from './explanation.ts';
import { FAULTS } from './faults.ts';
import { ALERT_MS, falseOutages, outageIn } from './outcome.ts';
import type { Mistake, Period, Watched } from './outcome.ts';
import { readRecordings } from './recording.ts';
import type { Recording } from './recording.ts';
import { replay, withoutWriteCheck } from './replay.ts';
import type { Replayed } from './replay.ts';
import { readResults } from './results.ts';

/** A replay may use a response somewhat before it was recorded. */
const BEFORE_MS = 2000;

const isBadNews = ({ effect }: { readonly effect: string }): boolean =>
  stopsWrites(effect) || effect === 'hides';

const isCalledWorking = (verdict: Replayed): boolean =>
  claimOf(verdict) === true && !verdict.findings.some(isBadNews);

const outageOf = ({ endMs, writes }: Recording): Period | undefined =>
  outageIn({ period: { from: 0, to: endMs }, writes });

/** Replays a recording, and checks its verdicts, apart from what the real suite has found to be wrong. */
const check = (
  fault: string,
  recording: Recording,
  name: Watched['name'],
  mistakes: readonly Mistake[],
): Replayed[] => {
  const verdicts = replay(name === 'with' ? recording : withoutWriteCheck(recording));
  const { writes, endMs } = recording;
  assert.deepEqual(
    verdicts.findLast(({ at }) => at < -BEFORE_MS)?.findings.filter(isBadNews),
    [],
    'it works at first',
  );
  if (!mistakes.includes('reported an outage while writes succeeded'))
    assert.deepEqual(falseOutages(verdicts, writes), []);

  const outage = outageOf(recording);
  if (outage === undefined || mistakes.length > 0) return verdicts;
  const isLate = FAULTS.some(({ name, fillsDisk }) => name === fault && fillsDisk === true);
  const dueAt = isLate ? endMs : outage.from + ALERT_MS;
  const shown = verdicts.findLast(({ at }) => at <= dueAt) ?? assert.fail();
  const lastFailedAt = writes.find(({ to }) => to === outage.to)?.from ?? 0;
  if (name === 'with')
    assert.ok(shown.findings.some(isBadNews), `the outage is shown as ${JSON.stringify(shown)}`);
  assert.deepEqual(
    verdicts.filter((each) => each.at > dueAt && each.at < lastFailedAt && isCalledWorking(each)),
    [],
    'it isn’t called working',
  );
  // Redis reports lost data with a rule of its own, which a replay lacks.
  const pages = ({ critical, findings }: Replayed): boolean =>
    critical.length > 0 || (name === 'without' && findings.some(({ kind }) => kind === 'data-lost'));
  assert.ok(
    verdicts.some((each) => each.at >= outage.from && each.at <= dueAt && pages(each)),
    'a critical alert fires in time',
  );
  return verdicts;
};

for (const [file, { tried, outcomes, explanations }] of readResults())
  void describe(`what ${tried} responded`, () => {
    for (const [fault, recording] of Object.entries(readRecordings(file))) {
      const mistakesOf = (name: Watched['name']): readonly Mistake[] =>
        (outcomes[fault] ?? assert.fail('it has no result'))[name].mistakes;
      void test(fault, () => {
        const verdicts = check(fault, recording, 'with', mistakesOf('with'));
        assert.deepEqual(gradeOf(fault, verdicts), { grade: explanations?.[fault], mistakes: [] });
      });
      if (outageOf(recording) !== undefined)
        void test(`${fault}, without the write check`, () =>
          void check(fault, recording, 'without', mistakesOf('without')));
    }
  });

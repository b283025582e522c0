import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { stopsWrites } from '#lib/model/clusters/finding.ts';

import { gradeOf } from './explanation.ts';
import { FAULTS } from './faults.ts';
import { ALERT_MS, falseOutages, outageIn } from './outcome.ts';
import { readRecordings } from './recording.ts';
import { replay } from './replay.ts';
import { readResults } from './results.ts';

/** A replay may use a response somewhat before it was recorded. */
const BEFORE_MS = 2000;

for (const [file, { tried, outcomes, explanations }] of readResults())
  void describe(`what ${tried} responded`, () => {
    for (const [fault, recording] of Object.entries(readRecordings(file)))
      void test(fault, () => {
        const { writes, endMs } = recording;
        const verdicts = replay(recording);
        const { mistakes } = outcomes[fault]?.with ?? assert.fail('it has no result');
        assert.deepEqual(
          verdicts
            .findLast(({ at }) => at < -BEFORE_MS)
            ?.findings.filter(({ effect }) => stopsWrites(effect) || effect === 'hides'),
          [],
          'it works at first',
        );
        if (!mistakes.includes('reported an outage while writes succeeded'))
          assert.deepEqual(falseOutages(verdicts, writes), []);

        assert.deepEqual(gradeOf(fault, verdicts), { grade: explanations?.[fault], mistakes: [] });

        const outage = outageIn({ period: { from: 0, to: endMs }, writes });
        const isLate = FAULTS.some(({ name, fillsDisk }) => name === fault && fillsDisk === true);
        if (outage === undefined || mistakes.length > 0) return;
        const dueAt = isLate ? endMs : outage.from + ALERT_MS;
        const shown = verdicts.findLast(({ at }) => at <= dueAt) ?? assert.fail();
        assert.ok(
          shown.findings.some(({ effect }) => stopsWrites(effect) || effect === 'hides'),
          `the outage is shown as ${JSON.stringify(shown)}`,
        );
        assert.ok(
          verdicts.some(({ at, critical }) => at >= outage.from && at <= dueAt && critical.length > 0),
          'a critical alert fires in time',
        );
      });
  });

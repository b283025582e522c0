import assert from 'node:assert/strict';
import { test } from 'node:test';

import { playJob, REFUSED } from '#lib/detection/testdata/job.ts';
import { NO_NAMING } from '#lib/model/titles.ts';

import { builtinRules } from './builtin-rules.ts';
import type { Alert } from './rule.ts';
import { enrichInEnglish } from './service/rule-enrichment.ts';

test('a node that is down isn’t announced with the verdict from before its crash', () => {
  const job = playJob();
  job.run(5);
  const before = job.state.projection().clusters.get('web') ?? assert.fail();
  job.run(5, REFUSED);
  const { nodes, clusters } = job.state.projection();
  const alert = {
    ruleId: builtinRules.rules.find(({ name }) => name === 'NodeDown')?.id,
    state: 'firing',
    labels: { alertname: 'NodeDown', node: 'h:1' },
    annotations: { summary: 'h:1 is down.' },
  } as unknown as Alert;
  const summaryWith = (verdicts: typeof clusters) =>
    enrichInEnglish({
      projection: () => ({ nodes, clusters: verdicts }),
      externalUrl: () => '',
      naming: () => NO_NAMING,
    })(alert, null).annotations.summary;

  assert.equal(summaryWith(new Map([['web', before]])), 'h:1 is down.');
  assert.equal(summaryWith(clusters), 'h:1 is down. 1 of 3 nodes in web is down.');
});

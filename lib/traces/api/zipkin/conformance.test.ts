import assert from 'node:assert/strict';
import { test } from 'node:test';

import { DEVIATIONS, ZIPKIN_SUITES } from './testdata/cases.ts';
import { runCheck } from './testdata/server.ts';

for (const { name: suite, cases } of ZIPKIN_SUITES)
  for (const [name, check] of Object.entries(cases))
    if (name in DEVIATIONS)
      test(`${suite}, unlike Zipkin: ${name}`, () => assert.rejects(runCheck(check), assert.AssertionError));
    else test(`${suite}: ${name}`, () => runCheck(check));

import type { Reporter, TestCase, TestResult } from '@playwright/test/reporter';

import { record, recordFailure } from './results.ts';

export default class implements Reporter {
  onTestEnd(test: TestCase, { error }: TestResult): void {
    const name = test.titlePath().slice(2).join(': ');
    if (test.outcome() === 'skipped')
      record('skipped', `${name} (${test.annotations[0]?.description ?? 'not run'})`);
    else if (test.ok()) record('passed', name);
    else recordFailure(name, `line ${error?.location?.line ?? '?'}: ${error?.message ?? ''}`);
  }
}

import type { Reporter, TestCase } from '@playwright/test/reporter';

import { record } from './results.ts';

export default class implements Reporter {
  onTestEnd(test: TestCase): void {
    const name = test.titlePath().slice(2).join(': ');
    if (test.outcome() === 'skipped')
      record('skipped', `${name} (${test.annotations[0]?.description ?? 'not run'})`);
    else record(test.ok() ? 'passed' : 'failed', name);
  }
}

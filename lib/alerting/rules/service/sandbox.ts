import { Worker } from 'node:worker_threads';

import type { Ms } from '#lib/model/time.ts';
import { entryFile } from '#lib/runtime/installation.ts';
import { createSandbox } from '#lib/runtime/sandbox.ts';
import type { Sandbox } from '#lib/runtime/sandbox.ts';
import { MEMORY } from '#lib/runtime/shared-usage.ts';

import type { RuleSandbox } from './rule-sandbox.ts';

const start = (): Worker =>
  new Worker(entryFile('lib/alerting/rules/service/sandbox-thread.ts'), {
    name: 'sandbox',
    resourceLimits: { maxOldGenerationSizeMb: MEMORY.sandboxMb },
  });

/** A sandbox for rules from users and files. */
export const createRuleSandbox = (deadlineMs?: Ms, maxWaitMs?: Ms): Sandbox<RuleSandbox> =>
  createSandbox(start, deadlineMs, maxWaitMs);

import { parentPort } from 'node:worker_threads';

import { applyFlags } from '#lib/runtime/flags.ts';
import { joinLog } from '#lib/runtime/log/console.ts';
import { link } from '#lib/runtime/rpc.ts';
import { ruleSandbox } from './rule-sandbox.ts';

if (parentPort === null) throw new Error('this file is the entry of a worker thread');
joinLog();
applyFlags();
link(parentPort, ruleSandbox);

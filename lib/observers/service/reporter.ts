import { setTimeout as sleep } from 'node:timers/promises';

import { messageOf } from '#lib/model/message-of.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import { REPORT_MS } from '../report.ts';
import type { Receipt, Report } from '../report.ts';
import type { Reporting } from '../reporting.ts';

/**
 * Reports what a running `watch` sees until the signal aborts. Nothing is queued: each report is about the present.
 * @param post must end within a few seconds
 * @param onChange gets why reports fail, or null when they begin to arrive
 */
export const runReporter = async (
  watch: Reporting | Remote<Reporting>,
  post: (report: Report) => Promise<Receipt>,
  signal: AbortSignal,
  onChange: (error: string | null) => void,
): Promise<void> => {
  let before: string | null | undefined;
  const exchange = async (): Promise<void> => watch.follow(await post(await watch.report()));
  while (!signal.aborted) {
    const pause = sleep(REPORT_MS, undefined, { signal }).catch(() => undefined);
    const error = await exchange().then(() => null, messageOf);
    if (error !== before && !signal.aborted) onChange(error);
    before = error;
    await pause;
  }
};

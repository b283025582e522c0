import { z } from 'zod';

import { ReceiptSchema, REPORT_MS, ReportSchema } from '#lib/observers/report.ts';
import type { ObserversService } from '#lib/observers/service/observers.ts';
import { repeat } from '#lib/runtime/clock.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { Replica } from './replica.ts';

const namedReport = z.object({ name: z.string(), report: ReportSchema });

/** Makes standbys the observers of their leader, until the signal aborts. */
export const observeForLeader = (
  replica: Replica,
  name: string,
  observers: Remote<ObserversService>,
  signal: AbortSignal,
): void => {
  replica.calls.set('report', (body) => {
    const from = namedReport.parse(body);
    return observers.hear(from.name, from.report, true);
  });
  const exchange = async (): Promise<void> => {
    if (replica.isLeading()) return;
    const receipt = await replica.callLeader('report', { name, report: await observers.report() });
    await observers.follow(ReceiptSchema.parse(receipt));
  };
  void repeat(REPORT_MS, signal, () => exchange().catch(() => undefined)); // a silent observer says nothing
};

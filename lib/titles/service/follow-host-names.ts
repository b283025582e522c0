import { isDeepStrictEqual } from 'node:util';

import type { Samples } from '#lib/metrics/service/samples.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { instantQuery, parsePromql } from '#lib/query/promql/promql.ts';
import { pause } from '#lib/runtime/clock.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';
import { reportFailureOf } from '#lib/runtime/task-failures.ts';

import { hostNamesOf } from '../host-names.ts';
import type { HostNames } from '../host-names.ts';

const EVERY_MS: Ms = 5000;
const NAMES = parsePromql('node_uname_info');

/** Reports the names of hosts whenever they change, until it is aborted. */
export const followHostNames = async (
  samples: Pick<Samples, 'selection'>,
  scheduler: Scheduler,
  {
    clock,
    noteHostNames,
  }: { readonly clock: Clock; readonly noteHostNames: (names: HostNames) => Promise<void> },
  signal: AbortSignal,
): Promise<void> => {
  let known: HostNames = new Map();
  const read = async (): Promise<void> => {
    const { value } = await scheduler.run('query', instantQuery(NAMES, samples.selection, clock.wall(), {}));
    const names = hostNamesOf(
      value.type === 'vector' ? value.samples.map(({ labels }) => labels) : [],
      known,
    );
    if (!isDeepStrictEqual(names, known)) await noteHostNames(names);
    known = names;
  };
  while (!signal.aborted) {
    await read().catch(reportFailureOf('reading the names of hosts', { everyMs: EVERY_MS }, signal));
    await pause(EVERY_MS, signal);
  }
};

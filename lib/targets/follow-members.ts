import { setTimeout as sleep } from 'node:timers/promises';

import type { Ms } from '#lib/model/time.ts';
import { taskFailed } from '#lib/runtime/task-failures.ts';

import type { AddedTargets } from './added-targets.ts';

const EVERY_MS: Ms = 5000;

interface FollowOptions {
  readonly added: AddedTargets;
  /** What the monitor probes, with the cluster as `job`. */
  readonly probed: () => Promise<
    readonly { readonly job: string; readonly kind: string | null; readonly url: string | null }[]
  >;
  readonly onChange: () => void;
  readonly signal: AbortSignal;
}

/** Keeps the scrape targets of clusters with `keepMetrics` in step with their members. */
export const followMembers = async ({ added, probed, onChange, signal }: FollowOptions): Promise<void> => {
  const follow = async (): Promise<void> => {
    const kept = added.list().filter(({ keepMetrics }) => keepMetrics === true);
    if (kept.length === 0) return;
    const byCluster = Map.groupBy(
      (await probed()).filter(({ kind }) => kind !== 'status'),
      ({ job }) => job,
    );
    const changed = kept.filter(({ name }) => {
      const addresses = (byCluster.get(name) ?? []).flatMap(({ url }) => url?.split('/')[2] ?? []);
      return added.noteMembers(name, [...new Set(addresses)].toSorted());
    });
    if (changed.length > 0) onChange();
  };
  while (await sleep(EVERY_MS, true, { signal, ref: false }).catch(() => false))
    await follow().catch((cause: unknown) => taskFailed('following the members of clusters', cause));
};

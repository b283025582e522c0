import type { Group } from '#lib/consensus/group.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { EvaluatorOptions } from '../nodes/node-evaluator.ts';

/** Members aren't read more often. */
const ROUND_MS: Ms = 1000;
/** Open pages get the numbers of a hundred clusters a second, which leaves most of the thread to the probes. */
const EACH_MS: Ms = 10;

/**
 * Renews the numbers of clusters in turn, while somebody reads them.
 * @param measure brings those of one up to date, and says whether it rests
 */
export const createShownNumbers = (
  { registry, versions }: Pick<EvaluatorOptions, 'registry' | 'versions'>,
  measure: (group: Group, at: Instant) => boolean,
) => {
  let rest = registry.groups.values();
  let renewedAt: Ms = -Infinity;
  const lastAt = new WeakMap<Group, Ms>();
  const renew = (group: Group | undefined, at: Instant): void => {
    if (group === undefined || at.mono - (lastAt.get(group) ?? -Infinity) < ROUND_MS / 2) return;
    lastAt.set(group, at.mono);
    // For any other, a new version would count as an evaluation, and hide that this monitor is late.
    if (measure(group, at)) versions.touch(`c:${group.plan.id}`);
  };
  return {
    renew,
    renewSome: (at: Instant): void => {
      const eachMs = Math.max(EACH_MS, ROUND_MS / registry.groups.size);
      const owed = Math.round(Math.min(ROUND_MS, at.mono - renewedAt) / eachMs);
      if (owed > 0) renewedAt = at.mono;
      for (let count = 0; count < owed; count += 1)
        renew(rest.next().value ?? (rest = registry.groups.values()).next().value, at);
    },
  };
};

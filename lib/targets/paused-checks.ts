import { maskQuery } from '#lib/model/rights/secret.ts';
import { isCheck } from '#lib/model/targets/target-kinds.ts';
import { formatTargetUrl } from '#lib/model/targets/target-url.ts';
import type { Config } from '#lib/settings/config.ts';
import type { PausedCheck } from '#lib/titles/naming.ts';

import type { AddedTarget } from './added-target.ts';

/**
 * The checks of one address that are paused. They keep their page, from which they can be resumed.
 * @param given one whose name the file has taken since is left out, because that name is monitored
 */
export const pausedChecks = (targets: readonly AddedTarget[], given: Config): PausedCheck[] => {
  const taken = new Set([...given.clusters, ...given.heartbeats, ...given.scrapes].map(({ name }) => name));
  return [...Map.groupBy(targets, ({ name }) => name)].flatMap(([id, [only, other]]) =>
    only?.isPaused === true && other === undefined && isCheck(only.kind) && !taken.has(id)
      ? { id, address: only.address, url: maskQuery(formatTargetUrl(only)) }
      : [],
  );
};

import { maskQuery } from '#lib/model/rights/secret.ts';
import { isCheck } from '#lib/model/targets/target-kinds.ts';
import { formatTargetUrl } from '#lib/model/targets/target-url.ts';
import type { PausedCheck } from '#lib/titles/naming.ts';

import type { AddedTarget } from './added-target.ts';

/** The checks of one address that are paused. They keep their page, from which they can be resumed. */
export const pausedChecks = (targets: readonly AddedTarget[]): PausedCheck[] =>
  [...Map.groupBy(targets, ({ name }) => name)].flatMap(([id, [only, other]]) =>
    only?.isPaused === true && other === undefined && isCheck(only.kind)
      ? { id, address: only.address, url: maskQuery(formatTargetUrl(only)) }
      : [],
  );

import { isVariant } from '#lib/model/event-variant.ts';
import type { Event } from '#lib/model/event.ts';

import { addedTarget } from './added-target.ts';
import type { AddedTarget } from './added-target.ts';

/**
 * The targets added in the UI that existed at a given time: the current ones, with all later changes undone. The
 * scrape targets that a Prometheus server had at that time aren't stored.
 * @param since every `target.changed` event after that time, oldest first
 */
export const removedTargetAt = (
  now: readonly AddedTarget[],
  since: readonly Pick<Event, 'title' | 'detail'>[],
): AddedTarget[] => {
  const then = new Map<unknown, AddedTarget>(now.map((target) => [target.id, target]));
  for (const event of since.toReversed()) {
    if (isVariant(event, 'added')) then.delete(event.detail.id);
    // Events of earlier versions don't contain enough to restore a target, but enough to identify it.
    const removed = isVariant(event, 'removed') ? addedTarget.safeParse(event.detail).data : undefined;
    if (removed !== undefined) then.set(removed.id, removed);
  }
  return [...then.values()]
    .map(({ targets: _ofNow, leftOut: _now, credentials: _secret, ...target }) => target)
    .toSorted((a, b) => a.addedAt - b.addedAt);
};

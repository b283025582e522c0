import type { Ms } from '#lib/model/time.ts';
import { foldAlerting, foldChanges } from '#lib/storage/state/fold-changes.ts';
import type { StateChange } from '#lib/storage/state/state-store.ts';

import type { Leftovers } from './term.ts';

/** How far a standby of the database may have been behind. */
export const RECENT_MS: Ms = 300_000;
const MAX_CHANGES = 1000;

/** Remembers the changes of a term that the database may lack when it ends. */
export const createTermJournal = (now: () => Ms) => {
  const stored: { readonly at: Ms; readonly change: StateChange }[] = [];
  let skipped: StateChange[] = [];
  return {
    stored: (change: StateChange): void => {
      const at = now();
      stored.push({ at, change });
      while (stored.length > MAX_CHANGES || at - (stored[0]?.at ?? at) > RECENT_MS) stored.shift();
    },
    /** Notes a change that only takes effect in memory. */
    skipped: (change: StateChange): void => {
      skipped.push(change);
      if (skipped.length > MAX_CHANGES) skipped = [foldAlerting(skipped)];
    },
    inMemory: (): readonly StateChange[] => skipped,
    /** @param waiting the changes that still wait for the database */
    leftovers: (waiting: readonly StateChange[]): Leftovers => ({
      unstored: foldAlerting([...skipped, ...waiting]),
      recent: foldChanges([...stored.map(({ change }) => change), ...waiting]),
    }),
  };
};

import type { Duty } from '#lib/alerting/duty.ts';
import { codeOf } from '#lib/model/code-of.ts';
import type { NewEvent } from '#lib/model/event.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';
import { reportDamage } from '#lib/runtime/troubles.ts';
import type { StateLogOptions } from '#lib/storage/state-log.ts';
import { REFUSALS } from '#lib/storage/state/state-store.ts';
import type { StateChange } from '#lib/storage/state/state-store.ts';

import { processMs, standingBy } from './permit.ts';
import { createTermJournal } from './term-journal.ts';
import type { Term } from './term.ts';

export interface TermStoreOptions {
  readonly term: Term;
  readonly commit: StateLogOptions['commit'];
  /** Lets events take effect without being stored. */
  readonly project: (events: readonly NewEvent[]) => void;
  readonly isAhead: () => boolean;
}

/** What becomes of the changes of thread `data` in a term, and whether it may notify. */
export const createTermStore = ({ term, commit, project, isAhead }: TermStoreOptions) => {
  const journal = createTermJournal(processMs);
  let isFenced = false;
  const duty: Duty = {
    isStandby: term.role === 'standby',
    standing: () => {
      const standing = standingBy(term.permit);
      if (standing !== 'sole') return standing;
      if (isFenced) return 'quiet';
      return isAhead() ? 'unsure' : 'sole';
    },
  };
  const inMemory: StateLogOptions['commit'] = async (change, until) => {
    if (until !== null) throw refusal('unavailable', 'the database can’t be reached');
    project(change.events ?? []);
    if (term.role === 'interim') journal.skipped(change);
  };
  const fenced: StateLogOptions['commit'] = async (change, until) => {
    isFenced = await commit(change, until).then(
      () => false,
      (cause: unknown) => {
        isFenced = codeOf(cause) === 'fenced';
        throw cause;
      },
    );
    journal.stored(change);
  };
  return {
    duty,
    commit: term.role === 'leader' ? fenced : inMemory,
    /** The changes that only took effect in memory. */
    inMemory: journal.inMemory,
    leftovers: journal.leftovers,
    /** Stores what earlier terms have left. @throws if the database is away */
    replay: async (store: (change: StateChange) => Promise<unknown>): Promise<void> => {
      if (term.role !== 'leader' || term.replay.length === 0) return;
      const isStored = async (change: StateChange): Promise<boolean> => {
        try {
          await store(change);
          return true;
        } catch (cause) {
          if (!REFUSALS.has(codeOf(cause))) throw cause;
          console.error(`quorate: changes from before the takeover were refused: ${messageOf(cause)}`);
          return false;
        }
      };
      for (const change of term.replay) if (await isStored(change)) return;
      // A silence that another leader has edited must not cost the alerts, or the other silences.
      const { silences = [], ...rest } = term.replay.at(-1) ?? {};
      await isStored(rest);
      for (const [id, versions] of Map.groupBy(silences, (version) => version.id))
        if (!(await isStored({ silences: versions })) && versions.some(({ actor }) => actor !== null))
          reportDamage(
            `An edit of the silence ${id}`,
            'It waited for the database, which has another edit. Check the silence.',
          );
    },
  };
};

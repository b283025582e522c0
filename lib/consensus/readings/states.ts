import type { MessageCode } from '#lib/messages/message.ts';
import { asWords } from '#lib/model/clusters/member-state.ts';
import type { MemberState, StateSeen } from '#lib/model/clusters/member-state.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';

export type ListedState = MemberState<Extract<MessageCode, `state.${string}` | `next.${string}`>>;

/** All values that one item of a status can have. */
export type StateValues = Readonly<Record<string, ListedState>>;

/** A member that does all its work. */
export const WORKING: ListedState = { is: 'normal', votes: true, serves: true, advances: true };
/** For a state in which it does none. */
export const IDLE = { votes: false, serves: false, advances: false } as const;
/** For one in which it answers queries, but with old data. */
export const STALE = { votes: false, serves: true, advances: false } as const;

/** For one that only an alert of its system follows up. */
export const NOTED = { ...WORKING, is: 'passing', mayLast: true } as const;

const MAX_FLAGS = 10;

/**
 * Looks up what a member reports for one item, and leaves out what is normal.
 * @param found a value, or a list of flags; null: the member doesn't report the item
 */
export const statesOf = (name: string, found: FieldValue, values: StateValues): StateSeen[] =>
  [...new Set([found].flat())]
    .flatMap((value) => {
      if (typeof value === 'object') return [];
      const state = Object.hasOwn(values, String(value)) ? (values[String(value)] ?? null) : null;
      return state?.is === 'normal' ? [] : { words: asWords(`${name}: ${value}`), state };
    })
    .slice(0, MAX_FLAGS);

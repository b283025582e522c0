import type { Text } from './text.ts';

/** Tells apart events of one kind that mean different things. Writers put it in the detail, as `variant`. */
export type EventVariant = 'first-seen' | 'corrected' | 'given-up' | 'added' | 'removed';

/** Up to release 0.3.0, only the code of the title told. Keys are prefixes. */
const FORMER: readonly (readonly [string, EventVariant])[] = [
  ['leader.found', 'first-seen'],
  ['corrected.', 'corrected'],
  ['notification.given-up', 'given-up'],
  ['target.added', 'added'],
  ['target.removed', 'removed'],
];

/** Whether an event is of a variant, whichever release has stored it. */
export const isVariant = (
  {
    title,
    detail,
  }: { readonly title: Pick<Text, 'code'>; readonly detail: Readonly<Record<string, unknown>> },
  variant: EventVariant,
): boolean => (detail.variant ?? FORMER.find(([prefix]) => title.code.startsWith(prefix))?.[1]) === variant;

import type { Text } from '#lib/model/text.ts';

/** What a next step does to the members that it is about. To look, or to repair something beside them, can't harm their cluster. */
export type Step =
  | { readonly does: 'look' | 'start'; readonly text: Text }
  | {
      readonly does: 'restart' | 'stop' | 'erase' | 'promote';
      readonly text: Text;
      /** What to advise while it could harm the cluster. */
      readonly otherwise: Text;
    };

/** A step after which members that are away return, if only because their host is repaired. */
export const starting = (text: Text): Step => ({ does: 'start', text });

export const risky = (does: 'restart' | 'stop' | 'erase' | 'promote', text: Text, otherwise: Text): Step => ({
  does,
  text,
  otherwise,
});

export const asStep = (step: Step | Text): Step => ('does' in step ? step : { does: 'look', text: step });

import type { Ms } from '#lib/model/time.ts';

import type { Inheritance } from './missing-samples.ts';
import { sourcesIn } from './rule.ts';
import type { Alert, Rule } from './rule.ts';

/** Keeps track of the alerts that a replica has taken over. */
export const createInheritance = (since: Ms, rules: () => Iterable<Rule>) => {
  /** By id, with the start that tells them from a later alert with that id. */
  const inherited = new Map<string, { readonly activeAt: Ms; isConfirmed: boolean }>();
  const isInherited = ({ id, activeAt }: Alert): boolean => inherited.get(id)?.activeAt === activeAt;
  const known: Inheritance = {
    since,
    isInherited,
    isUnconfirmed: (alert) => isInherited(alert) && inherited.get(alert.id)?.isConfirmed === false,
    sourcesOf: (metric) => sourcesIn(rules(), metric),
  };
  return {
    ...known,
    add: (alerts: readonly Alert[]): void => {
      for (const { id, activeAt } of alerts) inherited.set(id, { activeAt, isConfirmed: false });
    },
    /** Notes the alerts of a rule after an evaluation that succeeded. */
    evaluated: (alerts: Iterable<Alert>): void => {
      for (const { id, held } of alerts) {
        const entry = inherited.get(id);
        if (entry !== undefined && held?.by !== 'no-data') entry.isConfirmed = true;
      }
    },
  };
};

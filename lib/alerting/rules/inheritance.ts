import type { Ms } from '#lib/model/time.ts';

import { BUILTIN_IDS } from './builtin-rules.ts';
import type { Inheritance } from './missing-samples.ts';
import { sourcesIn } from './rule.ts';
import type { Alert, Rule } from './rule.ts';

/** Keeps track of the alerts that a replica has taken over. */
export const createInheritance = (since: Ms, rules: () => Iterable<Rule>) => {
  /** By id, with the start that tells them from a later alert with that id. */
  const inherited = new Map<string, { readonly activeAt: Ms; isConfirmed: boolean }>();
  const isInherited = ({ id, activeAt }: Alert): boolean => inherited.get(id)?.activeAt === activeAt;
  /** Whether another replica has loaded other files; null: this one may not have read its own yet. */
  let doFilesDiffer: boolean | null = null;
  const known: Inheritance = {
    since,
    isInherited,
    isUnconfirmed: (alert) => isInherited(alert) && inherited.get(alert.id)?.isConfirmed === false,
    sourcesOf: (metric) => sourcesIn(rules(), metric),
  };
  return {
    ...known,
    isForeign: (alert: Alert): boolean =>
      // An alert about the former leader itself ends with its lead.
      doFilesDiffer !== false &&
      alert.state === 'firing' &&
      known.isUnconfirmed(alert) &&
      !(BUILTIN_IDS.has(alert.ruleId) && 'monitor' in alert.labels),
    compared: (doDiffer: boolean): void => void (doFilesDiffer = doDiffer),
    add: (alerts: readonly Alert[]): void => {
      for (const { id, activeAt } of alerts) inherited.set(id, { activeAt, isConfirmed: false });
    },
    /** Notes the alerts of a rule after an evaluation that succeeded. */
    evaluated: (alerts: Iterable<Alert>): void => {
      if (doFilesDiffer === null) return; // the rules may still be those that the former leader has stored
      for (const { id, held } of alerts) {
        const entry = inherited.get(id);
        if (entry !== undefined && held?.by !== 'no-data') entry.isConfirmed = true;
      }
    },
  };
};

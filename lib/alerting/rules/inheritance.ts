import type { Ms } from '#lib/model/time.ts';

import { BUILTIN_IDS } from './builtin-rules.ts';
import { sourcesIn } from './rule.ts';
import type { Alert, Rule } from './rule.ts';

/** Every target that is scraped often enough for queries has been scraped again after this time. */
export const WARM_UP_MS: Ms = 300_000;

/** Keeps track of the alerts that were active before a start or a pause, or that a replica has taken over. */
export const createInheritance = (startedAt: Ms, rules: () => Iterable<Rule>, isReplica = true) => {
  let since = startedAt;
  /** By id, with the start that tells them from a later alert with that id. */
  const inherited = new Map<string, { readonly activeAt: Ms; isConfirmed: boolean }>();
  const isInherited = ({ id, activeAt }: Alert): boolean => inherited.get(id)?.activeAt === activeAt;
  /** Whether another replica has loaded other files; null: this one may not have read its own yet. */
  let doFilesDiffer: boolean | null = isReplica ? null : false;
  const isUnconfirmed = (alert: Alert): boolean =>
    isInherited(alert) && inherited.get(alert.id)?.isConfirmed === false;
  const add = (alerts: readonly Alert[]): void => {
    for (const { id, activeAt } of alerts) inherited.set(id, { activeAt, isConfirmed: false });
  };
  return {
    get since(): Ms {
      return since;
    },
    isReplica,
    isInherited,
    isUnconfirmed,
    // After that time, a single instance behaves as Prometheus does. An alert that is only kept was seen to end.
    isInDoubt: (alert: Alert, at: Ms): boolean =>
      isReplica || (isInherited(alert) && alert.keptSince === null && at - since < WARM_UP_MS),
    sourcesOf: (metric: string): string[] => sourcesIn(rules(), metric),
    isForeign: (alert: Alert): boolean =>
      // An alert about the former leader itself ends with its lead.
      doFilesDiffer !== false &&
      alert.state === 'firing' &&
      isUnconfirmed(alert) &&
      !(BUILTIN_IDS.has(alert.ruleId) && 'monitor' in alert.labels),
    compared: (doDiffer: boolean): void => void (doFilesDiffer = doDiffer),
    add,
    /** Quorate goes on after a pause, in which it got no samples. */
    resume: (at: Ms, alerts: readonly Alert[]): void => {
      since = at;
      inherited.clear();
      add(alerts.filter(({ state }) => state !== 'resolved'));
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

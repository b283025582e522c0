import type { AlertContext } from '#lib/model/alerts/alert-matching.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { matchesAll } from './matcher.ts';
import type { LabelMatcher } from './matcher.ts';

/**
 * While an alert fires that the source matchers select, alerts that the target matchers select aren't sent, if both
 * have the same values of the `equal` labels (Alertmanager documentation, "Configuration", `<inhibit_rule>`).
 */
export interface InhibitRule {
  readonly sourceMatchers: readonly LabelMatcher[];
  readonly targetMatchers: readonly LabelMatcher[];
  readonly equal: readonly string[];
}

/** The sources of one rule, by the values of its `equal` labels: their ids, and whether they are targets, too. */
type Sources = Map<string, Map<string, boolean>>;

/** The values of an alert's `equal` labels, also with each cluster of its node. */
const keysOf = ({ equal }: InhibitRule, labels: Labels, { clusters = [] }: AlertContext): string[] =>
  [labelOf(labels, 'cluster'), ...(equal.includes('cluster') ? clusters : [])].map((cluster) =>
    JSON.stringify(equal.map((name) => (name === 'cluster' ? cluster : labelOf(labels, name)))),
  );

/** Finds the alerts that inhibit others. */
export const createInhibitor = (rules: readonly InhibitRule[]) => {
  const sources = new Map(rules.map((rule): [InhibitRule, Sources] => [rule, new Map()]));
  let version = 0;
  /** Where each source is filed. Its context may be another one when it resolves. */
  const filed = new Map<string, readonly (readonly [Sources, string])[]>();
  return {
    /** Changes whenever another alert may be inhibited. */
    get version(): number {
      return version;
    },
    /** Adds an alert that started to fire, or removes one that resolved. */
    update: (id: string, labels: Labels, isFiring: boolean, context: AlertContext = {}): void => {
      if (filed.has(id) === isFiring) return;
      for (const [found, key] of filed.get(id) ?? []) {
        const same = found.get(key);
        if (same?.delete(id) === true && same.size === 0) found.delete(key);
      }
      const places: (readonly [Sources, string])[] = [];
      for (const [rule, found] of isFiring ? sources : []) {
        if (!matchesAll(rule.sourceMatchers, labels, context)) continue;
        const isTarget = matchesAll(rule.targetMatchers, labels, context);
        for (const key of keysOf(rule, labels, context)) {
          found.set(key, (found.get(key) ?? new Map<string, boolean>()).set(id, isTarget));
          places.push([found, key]);
        }
      }
      if (filed.delete(id) || places.length > 0) version += 1;
      if (places.length > 0) filed.set(id, places);
    },
    /** The id of a firing alert that inhibits alerts with these labels; null: none. */
    inhibitedBy: (labels: Labels, context: AlertContext = {}): string | null => {
      for (const [rule, found] of sources) {
        if (found.size === 0) continue;
        const alike = keysOf(rule, labels, context).flatMap((key) => found.get(key) ?? []);
        if (alike.length === 0 || !matchesAll(rule.targetMatchers, labels, context)) continue;
        // An alert that is source and target can't be inhibited by another such alert, or by itself.
        const isSource = matchesAll(rule.sourceMatchers, labels, context);
        for (const same of alike) for (const [id, isTarget] of same) if (!isSource || !isTarget) return id;
      }
      return null;
    },
  };
};

import type { Matched } from '#lib/alerting/context.ts';
import type { Alert } from '#lib/alerting/rules/rule.ts';
import type { AlertContext } from '#lib/model/alerts/alert-matching.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { createInhibitor } from '../inhibit.ts';
import type { InhibitRule } from '../inhibit.ts';

/** `NodeDown` says that its node keeps going down, so `NodeUnstable` would only repeat that message. */
const CRASH_LOOP: InhibitRule = {
  sourceMatchers: [{ name: 'alertname', op: '=', value: 'NodeDown' }],
  targetMatchers: [
    { name: 'alertname', op: '=', value: 'NodeUnstable' },
    { name: 'node', op: '!=', value: '' },
  ],
  equal: ['node'],
};

/**
 * Follows which firing alerts inhibit others.
 * @param labelsOf the labels of an alert as receivers see them
 */
export const createInhibitions = (
  labelsOf: (alert: Alert) => Labels,
  contextOf: (alert: Matched) => AlertContext,
) => {
  let inhibitor = createInhibitor([]);
  let earlier = 0;
  const update = (alert: Alert): void =>
    inhibitor.update(alert.id, labelsOf(alert), alert.state === 'firing', contextOf(alert));
  return {
    /** An alert started to fire or resolved. */
    update,
    /** Begins again, with other rules or alerts. */
    restart: (rules: readonly InhibitRule[], alerts: Iterable<Alert>): void => {
      earlier += inhibitor.version + 1;
      inhibitor = createInhibitor([...rules, CRASH_LOOP]);
      for (const alert of alerts) update(alert);
    },
    /** The id of the firing alert that inhibits alerts with these labels; null: none. */
    inhibitedBy: (labels: Labels, alert: Matched): string | null =>
      inhibitor.version === 0 ? null : inhibitor.inhibitedBy(labels, contextOf(alert)),
    /** Changes whenever another alert may be inhibited. */
    version: (): number => earlier + inhibitor.version,
  };
};

import type { Labels } from '#lib/model/series/labels.ts';

import { namedSeverityOf } from '../rules/severity-label.ts';

/** From the lowest. `error` stands for a missing label or another word, such as `high`, which may well mean more than a warning. */
const ORDER = ['info', 'warning', 'error', 'critical'] as const;

export type MessageSeverity = (typeof ORDER)[number];

export const alertSeverity = ({ labels }: { readonly labels: Labels }): MessageSeverity =>
  namedSeverityOf(labels) ?? 'error';

export const severityRank = (alert: { readonly labels: Labels }): number =>
  ORDER.indexOf(alertSeverity(alert));

/** The severity of a message: the highest of its firing alerts, or of all if none fires. */
export const messageSeverity = ({
  status,
  alerts,
}: {
  readonly status: string;
  readonly alerts: readonly { readonly status: string; readonly labels: Labels }[];
}): MessageSeverity =>
  ORDER[alerts.reduce((max, alert) => Math.max(max, alert.status === status ? severityRank(alert) : 0), 0)] ??
  'error';

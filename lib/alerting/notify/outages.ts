import { OUTAGE_ALERTS } from '#lib/alerting/rules/finding-rules.ts';
import { GROUPS_WITHOUT_LEADER, NO_LEADER, WRITES_FAILING } from '#lib/consensus/findings/alerts.ts';
import { generalOf } from '#lib/model/alerts/general-alerts.ts';

import type { RoutedAlert } from './routed-alert.ts';

type Named = Pick<RoutedAlert, 'labels' | 'isBuiltin'>;

const isAmong =
  (names: ReadonlySet<string>) =>
  ({ labels, isBuiltin }: Named): boolean =>
    isBuiltin === true && names.has(generalOf(labels.alertname) ?? labels.alertname ?? '');

/** Whether an alert says that a cluster takes no writes. */
export const isOutage = isAmong(OUTAGE_ALERTS);

/** Whether that is all it says. Such alerts follow the one that says why, or each other, within seconds. */
export const isSignOfOutage = isAmong(
  new Set([WRITES_FAILING, NO_LEADER, GROUPS_WITHOUT_LEADER].map(({ name }) => name)),
);

/** Whether an alert says that data was lost or has diverged. */
export const isDataLoss = isAmong(new Set(['DataLost', 'ClusterSplit', 'MemberDiverged']));

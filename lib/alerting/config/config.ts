import type { z } from 'zod';

import type { Reading } from '#lib/config/reading.ts';
import type { MetricsConfig } from '#lib/metrics/config/config.ts';
import type { Ms } from '#lib/model/time.ts';
import type { KeyedWatchdog } from '#lib/model/alerts/watchdog.ts';

import type { Objective } from '../objectives/objective.ts';
import type { FileOverride } from '../rules/overrides/overrides.ts';
import { alertingConfig } from './alerting-keys.ts';
import type { AlertingConfig } from './alerting-keys.ts';
import type { alertKeys } from './keys.ts';
import { notifyOf } from './notify-source.ts';
import type { NotifyConfig } from './notify.ts';
import { checkedOverrides } from './override-keys.ts';
import { watchdogsOf } from './watchdogs.ts';

export interface AlertBlocks {
  /** Patterns of rule files, relative to the file's folder. */
  readonly ruleFiles: readonly string[];
  readonly ruleOverrides: readonly FileOverride[];
  readonly objectives: readonly Objective[];
  readonly alerting: AlertingConfig;
  /** Null if the file configures no notifications. */
  readonly notify: NotifyConfig | null;
  readonly watchdogs: readonly KeyedWatchdog[];
}

export const readAlertBlocks = (
  root: z.infer<typeof alertKeys>,
  alertmanagerFile: string | null,
  reading: Reading,
): AlertBlocks => ({
  ruleFiles: root.rule_files ?? [],
  ruleOverrides: checkedOverrides(root.rule_overrides ?? [], reading),
  objectives: root.objectives ?? [],
  alerting: alertingConfig(root.alerting, reading),
  notify: notifyOf(root, alertmanagerFile, reading),
  watchdogs: watchdogsOf(root.watchdogs ?? [], reading.access),
});

/** What alerting needs of the configuration. */
export interface AlertsConfig extends MetricsConfig, AlertBlocks {
  readonly self: MetricsConfig['self'] & {
    /** Where to report regularly that alerting works; null: nowhere. */
    readonly heartbeat: { readonly url: string; readonly intervalMs: Ms } | null;
  };
}

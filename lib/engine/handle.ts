import type { Labels } from '#lib/model/labels.ts';
import type { Accounts } from '#lib/accounts/accounts.ts';
import type { AuditLog } from '#lib/accounts/audit-log.ts';
import type { Oidc } from '#lib/accounts/oidc.ts';
import type { RuleSandbox } from '#lib/alerting/rules/service/rule-sandbox.ts';
import type { ConfigStatus } from '#lib/config/config-status.ts';
import type { Dashboards } from '#lib/dashboards/service/dashboards.ts';
import type { SavedViews } from '#lib/dashboards/service/saved-views.ts';
import type { DemoControl } from '#demo/host.ts';
import type { Embeds } from '#lib/embeds/embeds.ts';
import type { ThreadStatus } from '#lib/runtime/host.ts';
import type { Sandbox } from '#lib/runtime/sandbox.ts';
import type { DataFolder } from '#lib/data-folder/data-folder.ts';
import type { TargetCommands } from '#lib/targets/commands.ts';
import type { ConfigCheck } from '#lib/targets/config-check.ts';

import type { Backups } from './backups.ts';
import type { RemoteServices } from './services.ts';

/** Everything that the API layer can access of the running engine. */
export interface Engine extends RemoteServices {
  /** Reads, checks and tests submitted rules. */
  readonly ruleSandbox: Sandbox<RuleSandbox>;
  readonly threads: () => ThreadStatus[];
  /** What is wrong with Quorate itself. */
  readonly troubles: DataFolder['troubles'];
  readonly config: () => ConfigStatus;
  /** As in `config`, which is too much work for each request. */
  readonly externalUrl: () => string | null;
  readonly externalLabels: () => Labels;
  /** The settings of the configuration file as YAML, without secrets. */
  readonly configText: () => string;
  readonly reload: () => Promise<void>;
  /** What another configuration would change. */
  readonly checkConfig: (text: string) => Promise<ConfigCheck>;
  readonly demo: DemoControl;
  readonly targets: TargetCommands;
  readonly embeds: Embeds;
  readonly accounts: Accounts;
  readonly audit: AuditLog;
  readonly backups: Backups;
  readonly oidc: Oidc;
  readonly dashboards: Dashboards;
  readonly savedViews: SavedViews;
  readonly monitorName: string;
  readonly version: string;
  readonly metrics: () => Promise<string>;
  /** Aborted when shutdown starts, which ends all streams. */
  readonly stopping: AbortSignal;
  /** Blocks a thread's event loop. Only present if `QUORATE_TEST_COMMANDS=1`. */
  readonly stall?: (thread: string, ms: number) => Promise<void>;
}

const KEY = Symbol.for('quorate.engine');
type Slot = { [KEY]?: Engine };
const slot = globalThis as typeof globalThis & Slot;

/**
 * The running engine, or null before `boot` and during a build. Stored in `globalThis`, because the bundler may
 * instantiate this module more than once.
 */
export const engineOrNull = (): Engine | null => slot[KEY] ?? null;

export const setEngine = (engine: Engine): void => {
  slot[KEY] = engine;
};

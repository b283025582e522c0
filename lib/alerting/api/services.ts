import type { DetectionServices } from '#lib/detection/api/services.ts';
import { runningServices } from '#lib/http/services.ts';
import type { QueryServices } from '#lib/query/api/services.ts';
import type { Remote } from '#lib/runtime/rpc.ts';
import type { Sandbox } from '#lib/runtime/sandbox.ts';

import type { RuleSandbox } from '../rules/service/rule-sandbox.ts';
import type { Alerting } from '../service/alerting.ts';
import type { PingUrls } from '../watchdogs/service/ping-urls.ts';

/** What the routes of alerting need of the running engine. */
export interface AlertingServices extends DetectionServices, QueryServices {
  readonly rules: Remote<Alerting['rules']>;
  readonly alerts: Remote<Alerting['alerts']>;
  readonly receivers: Remote<Alerting['receivers']>;
  readonly watchdogs: Remote<Alerting['watchdogs']>;
  readonly pingUrls: PingUrls;
  /** Reads, checks and tests submitted rules. */
  readonly ruleSandbox: Sandbox<RuleSandbox>;
}

export const live = runningServices<AlertingServices>;

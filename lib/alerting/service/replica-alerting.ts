import type { StateLog } from '#lib/storage/state-log.ts';
import type { StateChange, StateReader } from '#lib/storage/state/state-store.ts';
import type { Projection } from '#lib/events/projection.ts';

import { incidentOfAlert } from '../incident-of-alert.ts';
import type { Notifications } from '../notify/service/notifications.ts';
import type { Alert, RuleGroup } from '../rules/rule.ts';
import type { RuleManager } from '../rules/service/rule-manager.ts';
import { createTransitionStore } from '../rules/service/transition-store.ts';
import type { TransitionStoreOptions } from '../rules/service/transition-store.ts';
import { adoptAcknowledgements } from '../silences/service/handover.ts';
import type { Silences } from '../silences/service/silences.ts';
import type { PingRecord } from '../watchdogs/pings.ts';
import { isExternal } from './external-alerts.ts';
import type { ExternalAlerts } from './external-alerts.ts';
import type { Repositories } from './repositories.ts';

/** What alerting does only as one of several replicas. */
export interface ReplicaAlerting {
  /** Takes over the rules that were edited on the leader. */
  followRules(reader: Pick<StateReader, 'latest'>): Promise<void>;
  /** Continues the alerts that only a former leader knew, so that their messages and their ends go out. Can be repeated. */
  adopt(left: StateChange): Promise<void>;
  /** @param differ gets the groups of this replica's rule files once they are read, and says whether another replica differs */
  compare(differ: (groups: readonly RuleGroup[]) => Promise<boolean>): Promise<void>;
  /** Resolves when no message is in flight. */
  idle(): Promise<void>;
}

interface Parts extends Pick<TransitionStoreOptions, 'suppressionOf' | 'termsOf'> {
  readonly log: StateLog;
  readonly projection: () => Projection;
  readonly alertOf: (id: string) => Alert | null;
  readonly repositories: Repositories;
  readonly manager: RuleManager;
  readonly fileGroups: () => Promise<readonly RuleGroup[]>;
  readonly external: ExternalAlerts;
  readonly notifications: Notifications;
  readonly silences: Pick<Silences, 'takeOver'>;
  readonly watchdogs: { adopt(records: readonly PingRecord[]): void };
}

export const createReplicaAlerting = (parts: Parts): ReplicaAlerting => {
  const { repositories, manager, external, notifications, alertOf } = parts;
  let followed = '';
  /** An alert that has ended here may have started again there. */
  const isNews = (alert: Alert): boolean => {
    if (alert.state === 'pending' || !(isExternal(alert) || manager.ruleOf(alert.ruleId) !== undefined))
      return false;
    const own = alertOf(alert.id);
    if (own === null) return true;
    return own.state === 'pending' ? alert.state === 'firing' : (own.resolvedAt ?? Infinity) < alert.activeAt;
  };
  return {
    followRules: async (reader) => {
      const edited = {
        rules: await reader.latest('rules'),
        ruleGroups: await reader.latest('ruleGroups'),
        objectives: await reader.latest('objectives'),
      };
      const versions = Object.values(edited)
        .flat()
        .map(({ id, version, at }) => `${id} ${version} ${at}`)
        .join();
      if (versions === followed) return;
      followed = versions;
      repositories.adopt(edited);
      await manager.regroup();
    },
    adopt: async (left) => {
      await parts.silences.takeOver(left);
      parts.watchdogs.adopt(left.pings?.put ?? []);
      const alerts = (left.alerts?.put ?? []).filter(isNews);
      external.restore(alerts.filter(isExternal));
      manager.adopt(alerts.filter((alert) => !isExternal(alert)));
      const store = createTransitionStore({
        ...parts,
        notifications: { changeFor: () => notifications.adopt(alerts, left) },
        incidentOf: (alert) => incidentOfAlert(parts.projection(), alert),
      });
      await store(
        alerts.map((alert) => ({ alert, from: 'inactive', to: alert.state })),
        (id, labels) => manager.variantOf(id, labels),
      );
      await adoptAcknowledgements(parts.log, parts.projection, left.events ?? []);
    },
    compare: async (differ) => manager.compared(await differ(await parts.fileGroups())),
    idle: () => notifications.idle(),
  };
};

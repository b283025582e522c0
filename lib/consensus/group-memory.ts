import type { ClusterStatus } from '#lib/events/projection.ts';
import { CLIENT_ENDPOINT, CLIENT_REPORT_MS, CLIENT_TRAFFIC } from '#lib/model/targets/client-check.ts';

import { createLeaderChanges } from './history/leader-changes.ts';
import type { LeaderChanges } from './history/leader-changes.ts';
import { createUncleanElections } from './history/unclean-elections.ts';
import type { UncleanElections } from './history/unclean-elections.ts';
import type { Adapter } from './readings/adapter.ts';
import { currentMs, fieldCurrentMs } from './readings/endpoints.ts';
import { createMemberMetrics } from './readings/member-metrics.ts';
import type { MemberMetricsLog } from './readings/member-metrics.ts';
import { createGaps } from './view/gaps.ts';
import type { Gaps } from './view/gaps.ts';
import { createDepartures } from './view/members/departures.ts';
import type { Departures } from './view/members/departures.ts';
import { createFormerRoles } from './view/members/former-roles.ts';
import type { FormerRoles } from './view/members/former-roles.ts';
import { createIdentity } from './view/members/identity.ts';
import type { Identity } from './view/members/identity.ts';
import { createOwnReports } from './view/members/own-reports.ts';
import type { OwnReports } from './view/members/own-reports.ts';
import { createConsumerGroups } from './view/partitions/consumer-groups.ts';
import type { ConsumerGroups } from './view/partitions/consumer-groups.ts';
import { createUncounted } from './view/quorum/obstacles.ts';
import type { Uncounted } from './view/quorum/obstacles.ts';
import { createRecovery } from './view/recovery.ts';
import type { Recovery } from './view/recovery.ts';

/** What outlives a change of the members. */
export interface GroupMemory {
  readonly departures: Departures;
  /** Null: its members report nothing. */
  readonly identity: Identity | null;
  readonly leaderChanges: LeaderChanges;
  readonly consumers: ConsumerGroups;
  readonly elections: UncleanElections;
  readonly metrics: MemberMetricsLog;
  readonly gaps: Gaps;
  readonly recovery: Recovery;
  readonly followUncounted: Uncounted;
  readonly followOwnReports: OwnReports;
  readonly withFormerRoles: FormerRoles;
}

export const createMemory = (
  cluster: string,
  adapter: Adapter | null,
  restored: ClusterStatus | null,
): GroupMemory => ({
  identity:
    adapter === null ? null : createIdentity(adapter, restored?.system === adapter.id ? restored : null),
  leaderChanges: createLeaderChanges(restored),
  departures: createDepartures(),
  gaps: createGaps(adapter),
  followUncounted: createUncounted(),
  followOwnReports: createOwnReports(),
  withFormerRoles: createFormerRoles(restored),
  recovery: createRecovery(
    new Map(
      Object.entries(adapter?.fields ?? {}).flatMap(([name, rules]) =>
        'lacksReplicas' in rules ? [[name, currentMs(adapter?.endpoints[name])]] : [],
      ),
    ),
  ),
  consumers: createConsumerGroups(adapter === null ? 0 : fieldCurrentMs(adapter, 'consumerGroups')),
  elections: createUncleanElections(cluster, adapter?.groups ?? 'partition'),
  // A busy server may miss several reports of the read check.
  metrics: createMemberMetrics((endpoint) =>
    endpoint === CLIENT_ENDPOINT || endpoint === CLIENT_TRAFFIC
      ? 4 * CLIENT_REPORT_MS
      : currentMs(adapter?.endpoints[endpoint]),
  ),
});

import { effectOf } from './clusters/finding.ts';
import { isPlanned, shownState } from './clusters/shown.ts';

/**
 * The status of a cluster, check, node, host or service is decided here. The server sends it with the subject, and pages,
 * panels, badges and commands only show it. Uptime and status pages go by the verdict, which no alert changes.
 */

/** The worst first. `critical`: a critical alert fires that says more than the subject's own state. */
export const STATUSES = [
  'lost',
  'down',
  'partly-lost',
  'cut-off',
  'critical',
  'at-risk',
  'suspect',
  'recovering',
  'degraded',
  'unknown',
  'maintenance',
  'healthy',
  'up',
] as const;
export type Status = (typeof STATUSES)[number];

export interface WithStatus {
  readonly status: Status;
  /** What it would be without alerts. Absent: the same. */
  readonly ownStatus?: Status | undefined;
}

/** A check has the words of a node, and ranks among clusters as these would. */
const SAME_RANK: Partial<Record<Status, Status>> = { down: 'lost', up: 'healthy' };

/** For sorting worst first. */
export const statusRank = (status: Status): number => STATUSES.indexOf(SAME_RANK[status] ?? status);

/** Whether a status says that nothing is wrong. */
export const isWell = (status: string): boolean => status === 'healthy' || status === 'up';

/** The status of what consists of several subjects, such as a host. */
export const worstStatus = (statuses: readonly Status[]): Status =>
  STATUSES.find((status) => statuses.includes(status)) ?? 'unknown';

/** How many subjects have each status. */
export type StatusCounts = Partial<Record<Status, number>>;

export const countStatuses = (subjects: Iterable<WithStatus>): StatusCounts => {
  const counts: StatusCounts = {};
  for (const { status } of subjects) counts[status] = (counts[status] ?? 0) + 1;
  return counts;
};

/** Adds a subject's critical alerts to its own status. Only an outage matters more. */
export const withAlerts = (own: Status, isCritical: boolean): WithStatus =>
  isCritical && statusRank('critical') < statusRank(own)
    ? { status: 'critical', ownStatus: own }
    : { status: own };

export const ownStatusOf = ({ status, ownStatus = status }: WithStatus): Status => ownStatus;

export const clusterStatus = (verdict: Parameters<typeof isPlanned>[0]): Status => {
  if (effectOf(verdict) === 'stops-some-writes') return 'partly-lost';
  return isPlanned(verdict) ? 'maintenance' : verdict.level;
};

export const nodeStatus = (node: Parameters<typeof shownState>[0], isCutOff: boolean): Status => {
  const state = shownState(node);
  return isCutOff && state !== 'maintenance' ? worstStatus([state, 'cut-off']) : state;
};

interface Service {
  readonly id: string;
  /** Null: it is only known from its calls. */
  readonly kind: string | null;
  readonly ready: number | null;
  readonly isDegraded: boolean;
}

interface Call {
  readonly to: { readonly id: string };
  readonly isFailing: boolean;
  readonly hasFailed: boolean;
  readonly isTransferring: boolean;
  readonly requestsPerSecond: number | null;
}

/** @param calls those that it makes or gets */
export const serviceStatus = ({ id, kind, ready, isDegraded }: Service, calls: readonly Call[]): Status => {
  if (isDegraded) return ready === 0 ? 'lost' : 'degraded';
  const incoming = calls.filter(({ to }) => to.id === id);
  if (incoming.some(({ isFailing }) => isFailing)) return 'degraded';
  if (incoming.some(({ hasFailed }) => hasFailed)) return 'recovering';
  const isSeen =
    kind === null
      ? calls.some(({ requestsPerSecond, isTransferring }) => isTransferring || (requestsPerSecond ?? 0) > 0)
      : ready !== null;
  return isSeen ? 'healthy' : 'unknown';
};

/** The message that names each status. */
export const STATUS_WORD = {
  lost: 'ui.level.lost',
  down: 'ui.state.down',
  'partly-lost': 'ui.level.partly-lost',
  'cut-off': 'ui.state.cut-off',
  critical: 'alerts.critical',
  'at-risk': 'ui.level.at-risk',
  suspect: 'ui.state.suspect',
  recovering: 'ui.state.recovering',
  degraded: 'ui.state.degraded',
  unknown: 'ui.state.unknown',
  maintenance: 'ui.state.maintenance',
  healthy: 'ui.level.healthy',
  up: 'ui.state.up',
} as const satisfies Record<Status, string>;

/** How the fleet map marks members, worst first. */
export const MEMBER_MARKS = [...STATUSES.filter((status) => status !== 'up'), 'leader', 'up'] as const;

/** A leader is marked as such while nothing is wrong with it. */
export const memberMark = (
  node: string,
  status: Status,
  leader: { readonly state: string; readonly node: string | null } | null,
): (typeof MEMBER_MARKS)[number] =>
  status === 'up' && leader?.state === 'one' && leader.node === node ? 'leader' : status;

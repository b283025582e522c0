import type { EventDraft, JsonObject } from '#lib/model/event.ts';
import type { AlertStatus, ClusterStatus, IncidentStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { Level, NodeState } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { History, PastEvent } from './history.ts';

/**
 * The history of an outage two hours ago: the leader of `orders` was down for ten minutes. Ann handled the incident, and
 * a receiver was notified of the alert.
 */

const MINUTE = 60_000;
const START = Math.floor(Date.now() / MINUTE) * MINUTE - 120 * MINUTE;
/** The time so many minutes after the start of the history. */
export const minute = (minutes: number): Ms => START + minutes * MINUTE;
export const instantOf = (minutes: number): string => new Date(minute(minutes)).toISOString();

const MEMBERS = ['o-1', 'o-2', 'o-3'];
const BROKE = 10;
const HEALED = 20;
const term = (major: number) => ({ kind: 'term', text: String(major), major: String(major), minor: null }) as const;

const statusOf = (level: Level, leader: string, major: number, since: number): ClusterStatus => {
  const alive = level === 'healthy' ? 3 : 2;
  const margin = alive - 2;
  return {
    id: 'orders',
    name: 'orders',
    system: 'raft',
    protocol: 'raft',
    level,
    sentence:
      level === 'healthy'
        ? message('verdict.healthy', { rule: 'majority', name: 'orders', margin })
        : message('verdict.at-risk', { reach: 'up', lack: 'majority', name: 'orders', alive, voters: 3, quorumSize: 2 }),
    why: null,
    since: minute(since),
    leader: { state: 'one', node: leader, term: term(major), since: minute(since), claims: [] },
    quorum: {
      voters: 3,
      quorumSize: 2,
      rule: 'majority',
      alive: { optimistic: alive, pessimistic: alive },
      margin: { optimistic: margin, pessimistic: margin },
      zones: [],
    },
    members: MEMBERS.map((node) => ({
      node,
      membership: 'voter',
      role: node === leader ? 'leader' : 'follower',
      nativeRole: null,
      term: term(major),
      leader,
      agrees: true,
      readError: null,
    })),
    brokenLinks: [],
  };
};

const json = (value: object): JsonObject => JSON.parse(JSON.stringify(value)) as JsonObject; // plain data

const event = (minutes: number, draft: Partial<EventDraft> & Pick<EventDraft, 'kind' | 'title'>): PastEvent => ({
  severity: 'info',
  cluster: null,
  node: null,
  detail: {},
  ...draft,
  at: minute(minutes),
});
const nodeEvent = (minutes: number, kind: EventDraft['kind'], node: string, state: NodeState): PastEvent =>
  event(minutes, {
    kind,
    node,
    severity: state === 'down' ? 'critical' : 'info',
    title: state === 'down' ? message('node.down.certain', { node }) : message('node.up', { node }),
    detail: { name: node, labels: { zone: 'a' }, state },
  });
const clusterEvent = (minutes: number, kind: EventDraft['kind'], status: ClusterStatus): PastEvent =>
  event(minutes, {
    kind,
    cluster: 'orders',
    node: status.leader?.node ?? null,
    title:
      kind === 'leader.elected'
        ? message('leader.elected', { node: 'o-2', cluster: 'orders', term: 'term 2' })
        : message('cluster.level', { cluster: 'orders', level: status.level }),
    detail: { level: status.level, status: json(status) },
  });

const sinceAt = instantOf(BROKE);
const incident: Omit<IncidentStatus, 'owner' | 'correction'> = {
  id: '1',
  severity: 'warning',
  since: minute(BROKE),
  endedAt: null,
  clusters: ['orders'],
  nodes: ['o-1'],
  news: [message('cause.process-gone.refused', { nodes: 'o-1', count: 1, sinceAt })],
  next: null,
};
const incidentEvent = (minutes: number, kind: 'opened' | 'changed' | 'closed', endedAt: Ms | null): PastEvent =>
  event(minutes, {
    kind: `incident.${kind}`,
    cluster: 'orders',
    title: message(`incident.${kind}`, { id: '1' }),
    detail: { incident: json({ ...incident, endedAt }), ...(kind === 'closed' ? { owner: 'Ann' } : {}) },
  });

export const ALERT_ID = 'ready-NodeDown/o-1';
const alert: AlertStatus = {
  id: ALERT_ID,
  ruleId: 'ready-NodeDown',
  rule: 'NodeDown',
  state: 'firing',
  severity: 'critical',
  labels: { alertname: 'NodeDown', severity: 'critical', node: 'o-1' },
  annotations: { summary: 'o-1 is down.' },
  since: minute(BROKE),
  firedAt: minute(BROKE),
  value: 1,
  limit: '== 1',
  forMs: 0,
  incident: '1',
};
const alertEvent = (minutes: number, kind: 'alert.firing' | 'alert.resolved'): PastEvent =>
  event(minutes, {
    kind,
    node: 'o-1',
    severity: kind === 'alert.firing' ? 'critical' : 'info',
    title:
      kind === 'alert.firing'
        ? message('alert.firing.of', { rule: 'NodeDown', subject: 'o-1' })
        : message('alert.resolved.of', { rule: 'NodeDown', subject: 'o-1', lastedMs: 10 * MINUTE }),
    detail: { alert: json(alert) },
  });

const phi = (minutes: number, value: number) => ({
  at: minute(minutes),
  values: [
    { labels: { __name__: 'quorate_node_suspicion_phi', node: 'o-1' }, value },
    { labels: { __name__: 'quorate_node_down_limit_phi', node: 'o-1' }, value: 8 },
  ],
  stale: [],
});

export const outage: History = {
  events: [
    ...MEMBERS.map((node) => nodeEvent(0, 'node.added', node, 'up')),
    clusterEvent(0, 'cluster.level', statusOf('healthy', 'o-1', 1, 0)),
    nodeEvent(BROKE, 'node.down', 'o-1', 'down'),
    event(BROKE, {
      kind: 'leader.lost',
      cluster: 'orders',
      node: 'o-1',
      severity: 'warning',
      title: message('leader.lost', { node: 'o-1', cluster: 'orders', term: 'term 1' }),
    }),
    clusterEvent(BROKE + 0.1, 'leader.elected', statusOf('at-risk', 'o-2', 2, BROKE)),
    incidentEvent(BROKE + 0.1, 'opened', null),
    alertEvent(BROKE + 0.1, 'alert.firing'),
    event(BROKE + 0.2, {
      kind: 'notification.sent',
      title: message('notification.sent', { receiver: 'ops', alerts: 1 }),
      detail: { receiver: 'ops', alerts: [ALERT_ID] },
    }),
    {
      ...event(BROKE + 1, {
        kind: 'incident.owned',
        cluster: 'orders',
        title: message('incident.owned', { id: '1', owner: 'Ann' }),
        detail: { incident: '1', owner: 'Ann' },
      }),
      actor: 'Ann',
    },
    nodeEvent(HEALED, 'node.up', 'o-1', 'up'),
    clusterEvent(HEALED, 'cluster.level', statusOf('healthy', 'o-2', 2, HEALED)),
    alertEvent(HEALED + 0.1, 'alert.resolved'),
    incidentEvent(HEALED + 0.1, 'changed', minute(HEALED)),
    incidentEvent(HEALED + 1, 'closed', minute(HEALED)),
  ],
  samples: Array.from({ length: 4 * 15 }, (_, i) => phi(5 + i / 4, i / 4 >= 5 ? 9.5 : 0.1)),
};

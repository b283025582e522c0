import { builtinRules } from '#lib/alerting/rules/builtin-rules.ts';
import { incidentChanges } from '#lib/diagnosis/incidents/changes.ts';
import type { ClusterStatus, NodeStatus } from '#lib/events/projection.ts';
import { apply, liveProjection } from '#lib/events/reduce.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { message } from '#lib/messages/message.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { NO_NAMING } from '#lib/model/titles.ts';

import type { RoutedAlert } from '../../notify/routed-alert.ts';
import { noticeOf } from '../notice.ts';

const START = Date.parse('2026-03-01T09:00:00Z');

type Failure = Partial<Pick<NodeStatus, 'failure' | 'lastHeardAt'>>;

/** Checks by their ids, which fail and recover on request, with their incidents and their alerts `NodeDown`. */
export const createFleet = (checks: Readonly<Record<string, { address: string; labels?: Labels }>>) => {
  const projection = liveProjection();
  const alerts = new Map<string, RoutedAlert>();
  const heard = new Set<string>();
  let now = START;
  const set = (id: string, state: 'up' | 'down', more: Failure = {}): void => {
    const { address = '', labels = {} } = checks[id] ?? {};
    const isUp = state === 'up';
    projection.nodes.set(id, {
      ...{ id, name: id, address, labels, job: id, state, flags: [], since: now },
      certainty: { kind: 'certain', confidence: 1 },
      incarnation: { id: null, startedAt: null },
      ...(!isUp && { lastHeardAt: now, ...more }),
    });
    const member = { node: id, membership: 'voter', role: 'follower', nativeRole: null } as const;
    const cluster: ClusterStatus = {
      ...{ id, name: id, system: 'heartbeats', protocol: 'none', since: now, why: null, leader: null, quorum: null },
      level: isUp ? 'healthy' : 'lost',
      sentence: isUp ? message('verdict.nodes-up', { name: id, nodes: 1 }) : message('verdict.nodes-none', { name: id, size: 'one' }),
      findings: isUp ? [] : [{ kind: 'all-down', effect: 'stops-writes', subjects: [id], since: now }],
      members: [{ ...member, term: null, leader: null, agrees: null, readError: null }],
      brokenLinks: [],
    };
    projection.clusters.set(id, cluster);
  };
  const pass = (seconds: number): void => {
    for (const draft of incidentChanges(projection, now)) apply(projection, { ...draft, key: '', at: now, monitor: 'm', actor: null });
    now += seconds * 1000;
  };
  const fire = (id: string, alertname: string, labels: Labels): void => {
    const rule = builtinRules.rules.find(({ name }) => name === alertname);
    alerts.set(id, {
      ...{ id, startsAt: now, endsAt: null, changedAt: now, generatorUrl: `http://q.example/rules/${alertname}` },
      labels: { alertname, severity: 'critical', ...labels },
      annotations: { summary: `${alertname} of ${id}.` },
      ...(rule !== undefined && { isBuiltin: true }),
    });
  };
  const resolve = (id: string, reason = 'The condition no longer holds.'): void => {
    const alert = alerts.get(id);
    if (alert !== undefined) alerts.set(id, { ...alert, endsAt: now, annotations: { ...alert.annotations, resolved_reason: reason } });
  };
  for (const id of Object.keys(checks)) set(id, 'up');
  return {
    projection,
    pass,
    fire,
    resolve,
    fail: (id: string, more?: Failure): void => {
      set(id, 'down', more);
      fire(id, 'NodeDown', { node: id, cluster: id });
    },
    recover: (id: string): void => {
      set(id, 'up');
      resolve(id);
    },
    /** The topics of a message with all alerts, or with some. */
    send: (lang: Lang = 'en', only?: readonly string[]) => {
      pass(0);
      const sent = [...alerts.values()].filter(({ id }) => only?.includes(id) ?? true);
      const facts = { lang, at: now, externalUrl: 'http://q.example', projection, naming: NO_NAMING, heard };
      const { topics } = noticeOf(sent, facts);
      for (const { id, endsAt } of sent)
        if (endsAt === null) heard.add(id);
        else for (const known of [alerts, heard]) known.delete(id);
      return topics;
    },
  };
};

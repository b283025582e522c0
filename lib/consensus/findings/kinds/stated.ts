import { message } from '#lib/messages/message.ts';
import type { NamedLimit } from '#lib/model/risks/limit.ts';

import { CLUSTER_DEGRADED, MEMBER_NOT_SERVING } from '../alerts.ts';
import { reported } from '../facts.ts';
import { about, directCause, findOut, naming, unexplained } from '../kind.ts';
import { failedAtLimit, limitStep, resourceName } from '../limits.ts';
import { membersIn } from '../nodes.ts';
import { formerPrimaries, isUnmanaged, rejoinStep } from '../one-writer.ts';
import { PAST_POD_CAUSES, podCauseText, podFindings, podStep } from '../pods.ts';
import { states } from '../stated.ts';
import { risky, starting } from '../step.ts';

/** A member that names its fault also fails some check, and that raises one of these. */
const OF_ITS_FAILURE = ['NodeDown', 'WritesFailing', 'MemberNotServing', 'MemberUnreadable'];

const DISK: NamedLimit = { resource: 'disk', part: '' };

/** Causes that a member, or a connection to it, states or shows. They outrank whatever is inferred from the symptoms. */
export const STATED_FAULTS = {
  'limit-reached': directCause({
    meaning: 'A member fails, and has just run out of disk space or of another resource that it needs.',
    basis: 'inferred',
    find: failedAtLimit,
    tell: ({ nodes, count, limit = DISK }) =>
      message('why.limit-reached', { nodes, count, resource: resourceName(limit) }),
    past: { 'why.limit-reached': 'past.limit-reached' },
    outlastsRestart: true,
    canBePlanned: true,
    alerts: OF_ITS_FAILURE,
    next: ({ nodes, system, limit = DISK }) => starting(limitStep(limit, nodes, system)),
  }),
  'disk-full': directCause({
    meaning: 'An error of a member or of the write check says that no space is left.',
    find: states('disk-full'),
    tell: (subjects) => message('why.disk-full', naming(subjects)),
    past: { 'why.disk-full': 'past.disk-full' },
    outlastsRestart: true,
    canBePlanned: true,
    alerts: OF_ITS_FAILURE,
    next: (subjects) => starting(message('next.free-disk', naming(subjects))),
  }),
  'disk-failed': directCause({
    meaning: 'An error says that a disk has failed, or that its file system is read-only.',
    find: states('disk-failed'),
    tell: (subjects) => message('why.disk-failed', naming(subjects)),
    past: { 'why.disk-failed': 'past.disk-failed' },
    outlastsRestart: true,
    canBePlanned: true,
    alerts: OF_ITS_FAILURE,
    next: (subjects) => starting(message('next.repair-disk', naming(subjects))),
  }),
  sealed: directCause({
    meaning: 'A Vault server says that it is sealed.',
    find: states('sealed'),
    tell: (subjects) => message('why.sealed', naming(subjects)),
    past: { 'why.sealed': 'past.sealed' },
    canBePlanned: true,
    alerts: ['NodeDown', 'VaultSealed'],
    next: ({ nodes }) => message('next.unseal', { nodes }),
  }),
  'audit-failed': directCause({
    meaning: 'Vault answers a request that only needs its audit device with an internal error.',
    // Standbys pass on the error of the active node.
    find: (facts) => states('audit-failed')(facts) && about([facts.view?.leader.node ?? []].flat()),
    tell: ({ nodes }) => message('why.audit-failed', { nodes }),
    past: { 'why.audit-failed': 'past.audit-failed' },
    alerts: OF_ITS_FAILURE,
    next: ({ nodes }) => message('next.audit', { nodes }),
  }),
  'certificate-expired': directCause({
    meaning: 'The TLS certificate of a member has expired.',
    basis: 'measured',
    find: states('certificate-expired'),
    tell: (subjects) => message('why.certificate-expired', naming(subjects)),
    past: { 'why.certificate-expired': 'past.certificate-expired' },
    outlastsRestart: true,
    canBePlanned: true,
    alerts: OF_ITS_FAILURE,
    next: (subjects) => message('next.renew', naming(subjects)),
  }),
  'connection-limit': directCause({
    meaning: 'A member says that it has too many connections or open files.',
    find: states('connection-limit'),
    tell: (subjects) => message('why.connection-limit', naming(subjects)),
    past: { 'why.connection-limit': 'past.connection-limit' },
    canBePlanned: true,
    alerts: OF_ITS_FAILURE,
    next: (subjects) => message('next.connection-limit', naming(subjects)),
  }),
  hangs: directCause({
    meaning:
      'A member takes connections and its peers report it as connected, but it doesn’t respond to requests.',
    basis: 'measured',
    find: reported(({ nodes, liveness }) =>
      about(nodes.filter(({ node }) => liveness(node).withheld && liveness(node).accepts === true)),
    ),
    tell: ({ nodes, count }) => message('why.hangs', { nodes, count }),
    past: { 'why.hangs': 'past.silent' },
    canBePlanned: true,
    alerts: [MEMBER_NOT_SERVING],
    ...unexplained('requests'),
  }),
  'restart-loses-data': directCause({
    meaning: 'A master without a log on disk is down, and no replica has taken over yet.',
    basis: 'inferred',
    find: reported((facts) => {
      const { view, known } = facts;
      const isReplaced = (node: string): boolean =>
        view.hasQuorum
          ? view.leader.state === 'one' && view.leader.node !== node
          : view.writes.refusal === null;
      return about(
        membersIn(facts, 'down').filter((node) => known?.(node).isVolatile === true && !isReplaced(node)),
      );
    }),
    tell: ({ nodes, count }) => message('why.volatile', { nodes, count }),
    past: { 'why.volatile': 'past.down' },
    canBePlanned: true,
    alerts: ['NodeDown'],
    next: (params) => {
      const { nodes, system } = params;
      const by = system === 'redis' ? 'sentinel' : 'cluster';
      return risky('promote', message('next.fail-over', { nodes, by }), findOut(params));
    },
  }),
  stranded: directCause({
    meaning: 'A replica still follows a former primary that is down, and nothing points it at the new one.',
    basis: 'inferred',
    find: reported(({ cluster, view, liveness }) => {
      if (!isUnmanaged(cluster) || view.leader.state !== 'one') return null;
      const gone = formerPrimaries(cluster).flatMap(({ node }) =>
        liveness(node).state === 'down' ? node : [],
      );
      // It may know that one by a name that we can't resolve while it is down.
      const isGone = (source: string): boolean =>
        gone.includes(source) || (gone.length > 0 && cluster.members.every(({ node }) => node !== source));
      return about(
        [...view.outlook.statedBy.values()].filter(
          ({ role, standby, leader, namedLeader = leader }) =>
            role !== 'leader' && standby === 'detached' && namedLeader !== null && isGone(namedLeader),
        ),
      );
    }),
    tell: ({ nodes, count }) => message('why.stranded', { nodes, count }),
    past: { 'why.stranded': 'past.stranded' },
    alerts: [CLUSTER_DEGRADED],
    next: ({ cluster, subjects, nodeOf, nodes }) =>
      rejoinStep(
        cluster,
        formerPrimaries(cluster).map(({ node }) => node),
        nodeOf,
        subjects,
      ) ?? message('next.logs', { nodes }),
  }),
  pod: directCause({
    meaning:
      'A member is away, and Kubernetes says why: its pod was evicted, ran out of memory or can’t be scheduled, for example.',
    find: podFindings,
    tell: ({ nodes, count, pods = [] }) => podCauseText(nodes, count, pods),
    past: PAST_POD_CAUSES,
    canBePlanned: true,
    alerts: ['NodeDown'],
    next: ({ pods = [] }) => podStep(pods),
  }),
};

import { isCrashed } from '#lib/consensus/findings/safe-step.ts';
import type { Group } from '#lib/consensus/group.ts';
import type { NodeLiveness } from '#lib/consensus/view/liveness.ts';
import { message } from '#lib/messages/message.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { MemberSeen } from '#lib/model/clusters/reading.ts';
import type { Clues } from '#lib/model/evidence/clue.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import { seriesLiveness } from '../from-series/liveness.ts';
import { createOwnOutages, NOTICED_MS } from './own-outages.ts';
import { isHostDown } from './host-down.ts';
import { heardCounts } from '../series/series.ts';
import { failingSince, silentSince } from '../nodes/monitored-node.ts';
import type { EvaluatorOptions } from '../nodes/node-evaluator.ts';
import { isUnreachable } from '../nodes/unreachable.ts';
import { SETTLING_MS } from '../self/self-monitoring.ts';
import type { Schedule } from './schedule.ts';
import { isReportDelayed, isSettling } from './settling.ts';

/** After this time, a new cluster is unknown for whatever reason. */
const MAX_POSTPONED_MS: Ms = 60_000;

/** Whether some requests go to the leader only, or to the addresses that it lists. */
const followsLeader = ({ adapter, writeCheck }: Group['plan']): boolean =>
  writeCheck !== undefined ||
  adapter?.clients?.addressOf !== undefined ||
  Object.values(adapter?.endpoints ?? {}).some(
    ({ ofLeader, ofCluster }) => ofLeader === true || ofCluster === true,
  );

interface ClusterEvaluatorOptions extends EvaluatorOptions {
  readonly schedule: Schedule<Group>;
  /** The failing members that a next step may stop. */
  readonly stoppableIn: (group: Group, at: Ms) => readonly NodeId[];
  /** Whether the read check has ever worked at a member. */
  readonly isReadProven: (cluster: string, node: NodeId) => boolean;
  /** The leader that the probes of a cluster follow. */
  readonly plannedLeaderOf: (cluster: string) => NodeId | null;
  readonly reachedLimitOf: (node: NodeId) => NodeLiveness['reachedLimit'];
}

/** Evaluates groups from member statements and node states, and emits what changed. */
export const createClusterEvaluator = (options: ClusterEvaluatorOptions) => {
  const { schedule, stoppableIn, isReadProven, plannedLeaderOf, reachedLimitOf, pods } = options;
  const { output, failures, registry, health, isolation, derivedMetrics, versions, witnesses } = options;
  /** The member list and the missing members last published for each group. */
  const followed = new WeakMap<Group, { readonly listed: readonly MemberSeen[]; readonly missing: string }>();

  /** What `noteMeasures` last saw of a group. */
  const counted = new WeakMap<Group, string>();

  /** By cluster, while it is in trouble. */
  const clues = new Map<string, Clues>();

  /** Whether every group could be evaluated once. Before, those that are known first would look like all. */
  let hasBegun = false;

  /** The rest of the current round; null: it has ended. */
  let due: ArrayIterator<Group> | null = null;
  let areProbesPostponed = false;
  let isFullRound = false;
  const ownOutages = createOwnOutages(health);

  /** Which peers hear a member, and whether a write succeeds, may change without a status event. @returns whether they did */
  const noteMeasures = (group: Group): boolean => {
    const status = group.status();
    const { peers } = group.numbers();
    const heard = status === null || peers.length === 0 ? '' : JSON.stringify(heardCounts({ status, peers }));
    const counts = `${heard}${group.clients()?.write?.last.outcome ?? ''}`;
    const isOther = counts !== (counted.get(group) ?? '');
    counted.set(group, counts);
    return isOther;
  };

  /** Publishes the member list if it changed, even without a status event: a known member may start serving. */
  const follow = (group: Group): void => {
    const listed = group.listed();
    const nodes = group.status()?.size?.missing ?? [];
    const last = followed.get(group);
    if (listed === null || (listed === last?.listed && nodes.join() === last.missing)) return;
    followed.set(group, { listed, missing: nodes.join() });
    const missing = group.plan.members.flatMap(({ node, address }) =>
      nodes.includes(node) ? (address ?? []) : [],
    );
    output.effects().listed.push({ cluster: group.plan.id, members: listed, missing });
  };

  /** Whether a group has another leader than the one that its probes follow. */
  const hasOtherLeader = (group: Group): boolean => {
    const leader = group.status()?.leader?.node ?? null;
    return leader !== null && leader !== plannedLeaderOf(group.plan.id) && followsLeader(group.plan);
  };

  const evaluate = (group: Group, at: Instant): void => {
    const members = group.status()?.members;
    const liveness = (node: NodeId): NodeLiveness => {
      const entry = registry.nodes.get(node);
      const isMaintained = entry?.decision.flags.includes('maintenance') === true;
      const reachedLimit = reachedLimitOf(node);
      if (group.plan.seriesMs !== undefined) {
        const downMs = at.wall - (output.projection().nodes.get(node)?.since ?? at.wall);
        const seen = seriesLiveness(group, node, entry?.decision.state === 'down' ? downMs : null, at.mono);
        return { ...seen, isMaintained, reachedLimit };
      }
      if (entry === undefined) return { state: 'unknown', withheld: false, isOnlyListed: true };
      const { state, flags, failure, conditions } = entry.decision;
      const condition = isMaintained ? undefined : conditions?.[0];
      const withheld = flags.includes('withheld');
      if (state === 'up')
        return {
          state,
          withheld,
          condition,
          isMaintained,
          reachedLimit,
          isDelayed: isReportDelayed(health, group, node),
        };
      const shown = output.projection().nodes.get(node);
      const isRelayed = entry.runtime.plan.via !== undefined;
      return {
        state,
        withheld,
        since: shown?.since,
        isCrashed: isCrashed(shown),
        isRelayed,
        isWitnessed: entry.witnessedAt !== null,
        isDelayed: failure?.kind === 'delayed',
        isMaintained,
        reachedLimit,
        pod: pods.causeOf(node),
        shutOut: entry.shutOut,
        accepts: entry.runtime.last()?.accepted,
        closes: entry.runtime.last()?.outcome === 'reset',
        isHostDown: () => isHostDown(output.projection().nodes, node),
        failure,
        condition,
        isUnreachable: state !== 'recovering' && isUnreachable(health, entry, at.mono),
        failingSince: failingSince(entry, at),
        silentSince: silentSince(entry, at.mono, at.wall),
      };
    };
    const { dependsOn } = group.plan;
    const dependencies =
      dependsOn && new Map(dependsOn.map((id) => [id, registry.groups.get(id)?.status() ?? null]));
    ownOutages.excuse(group);
    const drafts = group.evaluate(at, liveness, {
      dependencies,
      findStoppable: () => stoppableIn(group, at.mono),
      isReadProven: (node) => isReadProven(group.plan.id, node),
      clues: clues.get(group.plan.id),
      platform: pods.factsOf(group.plan),
      clusterAt: (address) => pods.otherClusterAt(address, group.plan),
    });
    output.emit(drafts);
    versions.touch(`c:${group.plan.id}`);
    follow(group);
    const areMeasuresNew = noteMeasures(group);
    if (drafts.length === 0) {
      if (areMeasuresNew) derivedMetrics.writeGroup(group);
      return;
    }
    schedule.hurry(group, at.mono);
    for (const other of registry.dependentsOf(group.plan.id)) registry.changed.add(other);
    // The roles and series of a plain group only depend on its members.
    if (group.plan.system === 'heartbeats' && group.status()?.members === members) return;
    registry.refreshMemberships(group);
    derivedMetrics.writeGroup(group);
  };

  /** Whether an observer has changed the state of a node since we lost our network. */
  const isNews = ({ node }: { readonly node: string }): boolean => {
    const { nodes, monitor } = output.projection();
    const isWitnessed = registry.nodes.get(node)?.witnessedAt != null;
    return isWitnessed && (nodes.get(node)?.since ?? 0) > (monitor.isolatedSince ?? Infinity);
  };

  /** Whether nothing new can be known of a group for now. */
  const isPaused = ({ plan, status }: Group, at: Instant): boolean => {
    const node = registry.nodes.get(plan.members[0]?.node ?? '')?.runtime.plan;
    if (node?.via === undefined || node.pool !== plan.id)
      return isolation.holds() && !plan.members.some(isNews);
    const link = witnesses.linkOf(node.via, at.mono);
    if (link !== 'silent') return link === 'late';
    // The members' responses from a returning observer count before its verdicts do.
    return (
      status()?.level === 'unknown' && witnesses.fresh(at.mono).some(({ observer }) => observer === node.via)
    );
  };

  /** A new group would be unknown only because we haven't asked its members yet. */
  const isReady = (group: Group, at: Instant): boolean =>
    group.isReady(at.mono - (areProbesPostponed && group.outlook() === null ? MAX_POSTPONED_MS : 0));

  const visit = (group: Group, at: Instant): boolean => {
    if (registry.groups.get(group.plan.id) !== group) {
      schedule.remove(group); // replaced by a group with other members
      return false;
    }
    if (isPaused(group, at)) {
      // An observer's stalls aren't in our log.
      if (!isolation.holds()) group.clientChecks?.excuseBetween(at.mono - NOTICED_MS, at.mono);
      // After our restart, pages don't have its last status yet.
      if (isFullRound) versions.touch(`c:${group.plan.id}`);
      return false;
    }
    if (isSettling(health, group, output.projection().nodes, at) || !isReady(group, at)) return false;
    const expiredMs = at.mono - (group.restsUntil() ?? Infinity);
    if (expiredMs >= 0) {
      // A report lasts for an interval and a timeout. If we are late, it expires before the next one has had its time.
      // After long stalls, the cluster has already waited.
      const isLate = health.holds(at.mono) && health.settling() === null;
      if (expiredMs < SETTLING_MS && isLate && !registry.changed.has(group)) return false;
      schedule.unsettle(group, at.mono);
    }
    try {
      const wasPrimary = group.isPrimary();
      evaluate(group, at);
      return (
        hasOtherLeader(group) || (group.plan.writeCheck !== undefined && group.isPrimary() !== wasPrimary)
      );
    } catch (cause) {
      schedule.unsettle(group, at.mono);
      failures.note({ cluster: group.plan.id, node: null, cause }, at);
      return false;
    } finally {
      schedule.evaluated(group, at.mono);
    }
  };

  return {
    /** Brings the numbers of a cluster up to date, which rest with its verdict. @returns whether it rests */
    measure: (group: Group, at: Instant): boolean => {
      if (!schedule.isResting(group, at.mono) || isPaused(group, at)) return false;
      group.measure(at);
      return true;
    },
    takeClues: (cluster: string, found: Clues): void => {
      const group = registry.groups.get(cluster);
      const isNone = found.faults.length + found.changes.length === 0;
      if (isNone && !clues.delete(cluster)) return;
      if (!isNone) clues.set(cluster, found);
      if (group !== undefined) registry.changed.add(group);
    },
    /** Stops expecting the missing or dropped members of a cluster, if it has any. */
    acceptSize: (cluster: string, actor: string | null): void => {
      const group = registry.groups.get(cluster);
      const gone = group?.status()?.dropped ?? [];
      const { nodes: missing = [], others = 0 } = group?.acceptSize() ?? {};
      const nodes = [...missing, ...gone].join(', ');
      if (group === undefined || (nodes === '' && others === 0)) return;
      const title =
        nodes === ''
          ? message('cluster.resized-unmonitored', { cluster, count: others })
          : message('cluster.resized', { cluster, nodes });
      output.emit(
        [{ kind: 'cluster.resized', severity: 'info', cluster, node: null, title, detail: { nodes } }],
        actor,
      );
      const dropped = group.plan.members.flatMap(({ node, names }) => (gone.includes(node) ? names : []));
      const members = group.listed();
      if (dropped.length > 0 && members !== null)
        output.effects().listed.push({ cluster, members, missing: [], dropped });
      followed.delete(group);
      registry.changed.add(group);
    },
    /** Stops expecting members that are about to leave the plan. */
    disown: (cluster: string, leaving: readonly NodeId[], actor: string | null): void => {
      registry.groups.get(cluster)?.memory.identity?.disown(leaving);
      const nodes = leaving.join(', ');
      const title = message('cluster.disowned', { cluster, nodes });
      output.emit(
        [{ kind: 'cluster.resized', severity: 'info', cluster, node: null, title, detail: { nodes } }],
        actor,
      );
    },
    /**
     * Begins a round. The groups that the last one didn't get to remain due.
     * @param isBehind whether first probes are postponed
     */
    begin: (at: Instant, isFull: boolean, isBehind = false): void => {
      [isFullRound, areProbesPostponed] = [isFull, isBehind];
      ownOutages.follow(at.mono, isBehind);
      due = null;
      if (!hasBegun && !registry.groups.values().every((group) => group.isReady(at.mono))) return;
      hasBegun = registry.groups.size > 0;
      due = schedule.due(at.mono).values();
    },
    /**
     * Evaluates the next group of the round.
     * @returns whether its probes change: it has a new leader that they follow, or its write check starts or stops
     */
    next: (at: Instant): boolean => {
      const group = due?.next().value;
      if (group !== undefined) return visit(group, at);
      due = null;
      return false;
    },
    hasNext: (): boolean => due !== null,
    /** Ends the round early. */
    interrupt: (): void => {
      due = null;
    },
  };
};

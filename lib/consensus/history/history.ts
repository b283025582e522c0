import type { ClusterStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { NodeId, NodeState } from '#lib/model/clusters/node.ts';
import type { EventDraft } from '#lib/model/event.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { Adapter } from '../readings/adapter.ts';
import type { ClusterPlan } from '../view/cluster-plan.ts';
import { POLICIES } from '../view/leader/leadership-policy.ts';
import type { NodeLiveness } from '../view/liveness.ts';
import { groupEvents } from '../view/partitions/replication-groups.ts';
import type { GroupsSummary } from '../view/partitions/replication-groups.ts';
import type { ClusterSnapshot } from '../view/view.ts';
import { createFormerLeaders } from './former-leaders.ts';
import type { MemberLog } from './former-leaders.ts';
import type { LeaderChanges } from './leader-changes.ts';
import { nameIn, renamedLeader, renamesOf } from './renames.ts';
import { knownLeadership, transitions } from './transitions.ts';

/** Adds where the new leader's term began in the log. */
const withCommitIndex =
  (commitIndex: string | null) =>
  (draft: EventDraft): EventDraft =>
    draft.kind === 'leader.elected' ? { ...draft, detail: { ...draft.detail, commitIndex } } : draft;

const commitEvent = (cluster: string, isResumed: boolean, index: string | null): EventDraft => {
  const kind = isResumed ? 'commit.resumed' : 'commit.stalled';
  return {
    kind,
    severity: isResumed ? 'info' : 'warning',
    cluster,
    node: null,
    title: message(kind, { cluster }),
    detail: { index },
  };
};

const leaderOf = ({ leader }: ClusterStatus): NodeId | null => (leader?.state === 'one' ? leader.node : null);

/** @param ahead how far the wall clock, on which a snapshot shows its times, is ahead of the monotonic one */
const logsOf = ({ cluster, members }: ClusterSnapshot, ahead: Ms): MemberLog[] => {
  const statuses = new Map(cluster.members.map((member) => [member.node, member]));
  return members.map((member) => ({
    ...member,
    role: statuses.get(member.node)?.role ?? 'unknown',
    term: statuses.get(member.node)?.term,
    observedAt: member.observedAt === null ? null : member.observedAt - ahead,
  }));
};

/**
 * Turns the successive statuses of a cluster into events.
 * @param earlier the last status of another plan, and the seeds that this one replaces
 */
export const createHistory = (
  plan: ClusterPlan,
  adapter: Adapter,
  restored: ClusterStatus | null,
  leaderChanges: LeaderChanges,
  earlier: { readonly status: ClusterStatus | null; readonly seeds: ReadonlyMap<NodeId, string | null> },
) => {
  const formerLeaders = createFormerLeaders({
    cluster: plan.id,
    rule: POLICIES[adapter.leadership].rule,
    logUnit: adapter.logUnit ?? 'entry',
    indexPerTerm: adapter.indexPerTerm ?? false,
    electionTimeoutMs: plan.electionTimeoutMs,
  });
  let before = restored;
  const renames = renamesOf(earlier.status, plan, earlier.seeds);
  let isRenaming = renames.size > 0;
  let leadership = renamedLeader(earlier.status?.leader ?? null, renames);
  leaderChanges.rename(renames, earlier.seeds.size > 0);
  /** The last known summary of its replication groups. */
  let lastGroups: GroupsSummary | null = null;
  /** The commit index at which writes got stuck; null: they aren't. */
  let stuckAt: string | null = null;
  return {
    /** @param others further events, which must come before the one that has the status */
    follow: (
      status: ClusterStatus,
      view: ClusterSnapshot,
      liveness: (node: NodeId) => NodeLiveness,
      others: readonly EventDraft[],
      { mono, wall }: Instant,
    ): EventDraft[] => {
      const stateOf = (node: NodeId): NodeState => liveness(node).state;
      const index = view.commit?.index ?? null;
      const changes = transitions(before, status, stateOf, leadership, (node) => nameIn(plan, node));
      const drafts = leaderChanges.follow(changes, status, mono).map(withCommitIndex(index));
      leadership = knownLeadership(leadership, status, stateOf);
      // Writes that failed, or members that don't respond, don't show that the cluster is committing again.
      const isResumed = stuckAt !== null && !view.stalled && index !== null && index !== stuckAt;
      if (before !== null && (isResumed || (view.stalled && stuckAt === null))) {
        stuckAt = isResumed ? null : index;
        drafts.unshift(commitEvent(plan.id, isResumed, index));
      }
      drafts.unshift(
        ...formerLeaders.follow(leaderOf(status), logsOf(view, wall - mono), mono),
        ...groupEvents(plan.id, lastGroups, view.groups),
        ...others,
      );
      lastGroups = view.groups ?? lastGroups;
      before = status;
      const last = drafts.at(-1);
      if (!isRenaming || last === undefined) return drafts;
      isRenaming = false;
      // With this, the timeline continues a member's lanes under its new id.
      return drafts.with(-1, { ...last, detail: { ...last.detail, renamed: Object.fromEntries(renames) } });
    },
  };
};

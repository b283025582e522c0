import type { EventDraft } from '#lib/model/event.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { sameTenure } from '#lib/model/clusters/term.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Renames } from './renames.ts';

/** A leader hands over before it stops, or is replaced afterwards. */
const HANDOVER_MS: Ms = 30_000;
/** A cluster may change its leader this often within this time, besides once for each leader that is restarted. */
export const CHURN = { changes: 3, windowMs: 600_000 } as const;

const isKnown = (status: ClusterStatus | null): boolean => (status?.leader?.state ?? 'unknown') !== 'unknown';

/** Counts changes of the leader, and those that a rolling restart explains. Times are monotonic. */
export const createLeaderChanges = (restored: ClusterStatus | null) => {
  let wasKnown = isKnown(restored) || restored?.lineage !== undefined;
  let leader = restored?.leader?.node ?? null;
  let term = restored?.leader?.term ?? null;
  let total = 0;
  let changedAt: Ms[] = [];
  const stoppedAt = new Map<NodeId, Ms>();
  const replacedAt = new Map<NodeId, Ms>();
  const restartedAt = new Map<NodeId, Ms>();
  const expire = (times: Map<NodeId, Ms>, before: Ms): void =>
    times.forEach((at, node) => at >= before || times.delete(node));
  return {
    /** @param wereSeeds a leader that the seeds alone didn't show is found next, not elected */
    rename: (renames: Renames, wereSeeds: boolean): void => {
      if (leader !== null && renames.has(leader)) leader = renames.get(leader) ?? null;
      if (wereSeeds && leader === null) wasKnown = false;
    },
    /** A member's port is closed, or it is in maintenance. */
    stopped: (node: NodeId, at: Ms): void => void stoppedAt.set(node, at),
    /** Takes the events that led to a status. The leader that we find at first was elected at an unknown time. */
    follow: (drafts: readonly EventDraft[], status: ClusterStatus, now: Ms): EventDraft[] => {
      const elected = drafts.find(({ kind }) => kind === 'leader.elected');
      // A leader that is back in its own term was only out of our sight.
      const isBack =
        elected?.node === leader && term !== null && sameTenure(term, status.leader?.term ?? null);
      const found = wasKnown && !isBack ? undefined : elected;
      if (elected !== undefined) term = status.leader?.term ?? null;
      if (elected !== found) {
        total += 1;
        changedAt.push(now);
        if (leader !== null) replacedAt.set(leader, now);
      }
      leader = elected?.node ?? leader;
      wasKnown ||= isKnown(status);
      expire(stoppedAt, now - HANDOVER_MS);
      expire(replacedAt, now - HANDOVER_MS);
      expire(restartedAt, now - CHURN.windowMs);
      changedAt = changedAt.filter((at) => at >= now - CHURN.windowMs);
      for (const node of replacedAt.keys()) if (stoppedAt.has(node)) restartedAt.set(node, now);
      return drafts.map((draft) =>
        draft === found
          ? {
              ...draft,
              title: { ...draft.title, code: isBack ? 'leader.kept' : 'leader.found' },
              detail: isBack ? draft.detail : { ...draft.detail, variant: 'first-seen' },
            }
          : draft,
      );
    },
    total: (): number => total,
    /** How many members lately stopped as leaders. Each counts once, so that a crash loop isn't excused. */
    restarted: (): number => restartedAt.size,
    isChurning: (): boolean => changedAt.length - restartedAt.size > CHURN.changes,
  };
};

export type LeaderChanges = ReturnType<typeof createLeaderChanges>;

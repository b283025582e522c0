import { useMemo } from 'react';

import { openEnd, useEventLog } from '#components/charts/use-event-log.ts';
import type { Log } from '#components/charts/use-event-log.ts';
import { useSnapshot } from '#components/shell/live.ts';
import { agreements } from '#lib/consensus/history/role-history.ts';
import type { Agreement, MemberHistory } from '#lib/consensus/history/role-history.ts';
import { successions } from '#lib/consensus/history/successions.ts';
import type { LeaderChange, Succession } from '#lib/consensus/history/successions.ts';
import { ROLES } from '#lib/model/clusters/node.ts';
import { isVariant } from '#lib/model/event-variant.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import type { Ms } from '#lib/model/time.ts';
import type { ClusterDto, TermDto } from '#lib/status/schema.ts';

export interface RoleHistory {
  /** Sorted by name. */
  readonly members: readonly MemberHistory[];
  /** Oldest first, including those from before the range. */
  readonly successions: readonly Succession[];
  readonly truncated: boolean;
}

const text = (value: unknown): string | null => (typeof value === 'string' ? value : null);

const membersOf = ({ timeline, to }: Log): MemberHistory[] =>
  timeline.lanes
    .filter((lane) => lane.kind === 'role')
    .map((lane) => ({
      node: lane.subject.slice(lane.subject.indexOf('/') + 1),
      segments: lane.segments.map((segment) => ({
        from: Date.parse(segment.from),
        to: openEnd(segment.to, to),
        role: ROLES.find((role) => role === segment.value) ?? 'unknown',
        term: text(segment.detail.term),
        leader: text(segment.detail.leader),
      })),
    }))
    .toSorted((a, b) => compareNaturally(a.node, b.node));

const changesOf = ({ events }: Log): LeaderChange[] =>
  events.events.toReversed().flatMap(({ at, kind, node, title, detail }): LeaderChange[] => {
    if (node === null) return [];
    const change = kind === 'leader.lost' ? 'lost' : 'elected';
    const [term, commitIndex] = [text(detail.term), text(detail.commitIndex)];
    return [
      {
        at: Date.parse(at),
        kind: change,
        node,
        term,
        commitIndex,
        isFound: isVariant({ title, detail }, 'first-seen'),
      },
    ];
  });

/** Roles and changes of leader over a range that ends at the page's time. Refreshes with `changed`, and with the cluster's events. */
export const useRoleHistory = (cluster: string | null, spanMs: Ms, changed: string) => {
  const newest = useSnapshot().events.find((event) => event.cluster === cluster)?.id;
  const { log, error } = useEventLog(
    spanMs,
    cluster === null
      ? null
      : {
          lanes: { cluster, kinds: ['role'] },
          events: { cluster, kind: ['leader.lost', 'leader.elected'], from: null },
        },
    `${changed} ${newest}`,
  );
  const history = useMemo(
    (): RoleHistory | undefined =>
      log && {
        members: membersOf(log),
        successions: successions(changesOf(log)),
        truncated: log.timeline.truncated,
      },
    [log],
  );
  return { history, error };
};

/** How many voters named the same leader, over time. */
export const useAgreements = (
  { summary: { voters } }: ClusterDto,
  members: readonly MemberHistory[],
): readonly Agreement[] => {
  // A server without Sentinels needs only its own word.
  const joined = (voters.length === 0 ? members : voters).map(({ node }) => node).join(' ');
  return useMemo(() => agreements(members, new Set(joined.split(' '))), [members, joined]);
};

/** What its system calls a term. */
export const termKindOf = ({ leader, members }: ClusterDto): TermDto['kind'] =>
  (leader?.term ?? members.find(({ term }) => term !== null)?.term)?.kind ?? 'term';

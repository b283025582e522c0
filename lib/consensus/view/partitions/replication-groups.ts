import type { EventDraft } from '#lib/model/event.ts';
import { message } from '#lib/messages/message.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import type { FieldValue, GroupSeen, Reading } from '#lib/model/clusters/reading.ts';
import { GROUP_STATES } from '#lib/model/clusters/replication-group.ts';
import type { GROUP_SORTS, GroupState, GroupUnit } from '#lib/model/clusters/replication-group.ts';
import type { Ms } from '#lib/model/time.ts';

import { placementsOf } from './placements.ts';
import type { Placement } from './placements.ts';

/** A partition, queue or stream that has its own leader and replicas among the members of a cluster. */
export interface ReplicationGroup extends Omit<GroupSeen, 'leader'> {
  readonly leader: NodeId | null;
  readonly state: GroupState;
}

/** A group may count several times: one without a leader is usually under-replicated, too. */
export interface GroupCounts {
  readonly total: number;
  readonly withoutLeader: number;
  readonly underReplicated: number;
  /** With fewer replicas in sync than it needs to accept writes. */
  readonly belowMinIsr: number;
}

export interface GroupsSummary extends GroupCounts {
  readonly unit: GroupUnit;
  /** When they were last reported. */
  readonly observedAt: Ms;
  /** At most 20 that aren't healthy, worst first. */
  readonly worst: readonly ReplicationGroup[];
}

export interface GroupsQuery {
  readonly cluster: ClusterId;
  /** Null: in any state. */
  readonly state: GroupState | null;
  /** Part of the name; null: any. */
  readonly name: string | null;
  readonly sort: (typeof GROUP_SORTS)[number];
  readonly from: number;
  readonly limit: number;
}

export interface GroupsPage {
  readonly observedAt: Ms;
  /** How many groups match the query. */
  readonly found: number;
  readonly groups: readonly ReplicationGroup[];
}

const PROBLEMS = [
  ['groups.leaderless', 'critical', 'withoutLeader'],
  ['groups.below-min', 'warning', 'belowMinIsr'],
] as const;

/** Events about how many groups have a problem, not one for each. A problem that grows is reported again. */
export const groupEvents = (
  cluster: ClusterId,
  before: GroupsSummary | null,
  after: GroupsSummary | null,
): EventDraft[] =>
  after === null
    ? []
    : PROBLEMS.flatMap(([problem, severity, name]): EventDraft[] => {
        const [was, count] = [before?.[name] ?? 0, after[name]];
        if (count === was || (count < was && count > 0)) return [];
        const kind = count === 0 ? 'groups.recovered' : problem;
        const affected = count === 0 ? was : count;
        return [
          {
            kind,
            severity: count === 0 ? 'info' : severity,
            cluster,
            node: null,
            title: message(kind, { cluster, groups: `${after.unit} ${affected}` }),
            detail: { problem, count: affected, total: after.total },
          },
        ];
      });

/** All replication groups of a cluster. They stay in the thread that reads them; others get a summary, and pages. */
export interface ReplicationGroups {
  take(reading: Reading): void;
  /** Keeps the groups of members that are down as without a leader, unless another member reports them. */
  lose(isDown: (node: NodeId) => boolean): void;
  /** How many more replicas the weakest group can lose. Those that tolerate no failure by design are left out. */
  spare(): number;
  /** Null: none were reported yet. */
  summary(): GroupsSummary | null;
  page(query: GroupsQuery): GroupsPage | null;
  /** Minus infinity: never. */
  reportedAt(): Ms;
  /** When a member made the report that counts; minus infinity: none does. */
  reportedBy(node: NodeId): Ms;
  /** Where their replicas are; null: members don't say. */
  placements(): readonly Placement[] | null;
}

const WORST = 20;

const isGroups = (value: FieldValue | undefined): value is readonly GroupSeen[] =>
  Array.isArray(value) && value.every((item) => typeof item === 'object' && 'inSync' in item);

const stateOf = ({ leader, replicas, inSync, minInSync }: GroupSeen): GroupState =>
  leader === null
    ? 'no-leader'
    : minInSync !== null && inSync < minInSync
      ? 'below-min'
      : inSync < replicas
        ? 'under-replicated'
        : 'healthy';

const rankOf = ({ state }: ReplicationGroup): number => GROUP_STATES.indexOf(state);
const worstFirst = (a: ReplicationGroup, b: ReplicationGroup): number =>
  rankOf(a) - rankOf(b) || a.inSync - a.replicas - (b.inSync - b.replicas) || compareNaturally(a.id, b.id);

interface Report {
  readonly at: Ms;
  readonly node: NodeId;
  readonly groups: readonly GroupSeen[];
  /** Null: it lists the groups. */
  readonly counts: GroupCounts | null;
  readonly share: GroupShare | null;
  /** Its member has gone down since. */
  readonly isLost?: true;
}

/** Counts from a member that knows only of the groups that it leads how many replicas they have. */
interface GroupShare {
  /** Null: it doesn't count those of the whole cluster. */
  readonly cluster: { readonly total: number; readonly withoutLeader: number } | null;
  readonly underReplicated: number;
  readonly belowMinIsr: number;
}

const shareIn = ({
  groupsInCluster: total,
  groupsWithoutLeader: withoutLeader,
  groupsBehind: behind,
  groupsBelowMin: belowMin,
}: Reading['fields']): GroupShare => ({
  cluster:
    typeof total === 'number' && typeof withoutLeader === 'number' && total > 0
      ? { total, withoutLeader }
      : null,
  underReplicated: typeof behind === 'number' ? behind : 0,
  belowMinIsr: typeof belowMin === 'number' ? belowMin : 0,
});

/** The newest counts of the whole cluster, with what each member adds; null: no member counts them. */
const sharesOf = (reports: readonly Report[]): GroupCounts | null => {
  const cluster = reports
    .toSorted((a, b) => b.at - a.at)
    .map(({ share }) => share?.cluster ?? null)
    .find((each) => each !== null);
  if (cluster === undefined) return null;
  const sumOfAll = (name: 'underReplicated' | 'belowMinIsr'): number =>
    reports.reduce((sum, { share }) => sum + (share?.[name] ?? 0), cluster.withoutLeader);
  return {
    ...cluster,
    underReplicated: sumOfAll('underReplicated'),
    belowMinIsr: sumOfAll('belowMinIsr'),
  };
};

/** Counts from a member that doesn't list the groups. Without a leader, a group has too few replicas to accept writes. */
const countsIn = ({
  groupsTotal: total,
  groupsWithoutLeader: withoutLeader,
  groupsBehind: underReplicated,
}: Reading['fields']): GroupCounts | null =>
  typeof total === 'number' &&
  total > 0 &&
  typeof withoutLeader === 'number' &&
  typeof underReplicated === 'number'
    ? { total, withoutLeader, underReplicated, belowMinIsr: withoutLeader }
    : null;

const sumOf = (all: readonly GroupCounts[]): GroupCounts =>
  all.reduce((sum, each) => ({
    total: sum.total + each.total,
    withoutLeader: sum.withoutLeader + each.withoutLeader,
    underReplicated: sum.underReplicated + each.underReplicated,
    belowMinIsr: sum.belowMinIsr + each.belowMinIsr,
  }));

/** How long a list that doesn't change isn't read again. */
const SAME_MS = 60_000;

/** How much older than another member's the report of the leader may be. After that, the leader may have stopped. */
const OWN_MS = 15_000;

/** Members may each report all groups, or only some. Of several reports about one, that of its leader counts. */
const merged = (reports: readonly Report[], resolve: (id: string) => NodeId): ReplicationGroup[] => {
  const found = new Map<
    string,
    { readonly group: ReplicationGroup; readonly weight: number; readonly at: Ms }
  >();
  for (const { node, groups, at, isLost } of reports.toSorted(
    (a, b) => Number(b.isLost ?? 0) - Number(a.isLost ?? 0) || a.at - b.at,
  ))
    for (const seen of groups) {
      const leader = seen.leader === null ? null : resolve(seen.leader);
      // A member that hasn't met the other replicas since its start may call itself the only one.
      const weight = (seen.replicas > 1 && isLost !== true ? 2 : 0) + (leader === node ? 1 : 0);
      const before = found.get(seen.id);
      if (before === undefined || weight >= before.weight || at - before.at > OWN_MS)
        found.set(seen.id, { group: { ...seen, leader, state: stateOf(seen) }, weight, at });
    }
  return [...found.values()].map(({ group }) => group);
};

/** The worst groups that aren't healthy. Doesn't sort all of them: there may be many thousands. */
const worstOf = (groups: readonly ReplicationGroup[]): readonly ReplicationGroup[] => {
  const worst: ReplicationGroup[] = [];
  for (const group of groups) {
    const last = worst.at(-1);
    const isFull = worst.length === WORST;
    if (group.state === 'healthy' || (isFull && last !== undefined && worstFirst(last, group) <= 0)) continue;
    if (isFull) worst.pop();
    worst.push(group);
    worst.sort(worstFirst);
  }
  return worst;
};

/**
 * @param staleMs how much older than the newest report another one may be
 * @param resolve maps a system's own id to a node
 * @param areWhole whether a member reports on the whole cluster, so that only the newest report counts
 */
export const createReplicationGroups = (
  unit: GroupUnit,
  staleMs: Ms,
  resolve: (id: string) => NodeId,
  areWhole = false,
): ReplicationGroups => {
  const reports = new Map<NodeId, Report>();
  let all: readonly ReplicationGroup[] | null = null;
  /** The only list that `all` was made of, and when; null: members have reported different ones. */
  let source: { readonly list: readonly GroupSeen[]; readonly at: Ms } | null = null;
  let summary: GroupsSummary | null = null;
  const newest = (): Ms => Math.max(...[...reports.values()].map(({ at }) => at));
  const current = (): readonly Report[] => {
    const since = newest() - (areWhole ? 0 : staleMs);
    return [...reports.values()].filter(({ at, isLost }) => isLost ?? at >= since);
  };
  const groups = (): readonly ReplicationGroup[] => {
    if (all !== null) return all;
    const reports = current();
    const [list = [], ...others] = new Set(reports.map((report) => report.groups));
    all = merged(reports, resolve);
    source = others.length === 0 ? { list, at: newest() } : null;
    return all;
  };
  /** Whether a list is the one that we know already. Names of leaders may have become known since, so not for long. */
  const isKnown = (list: readonly GroupSeen[], at: Ms): boolean =>
    list.length > 0 && source?.list === list && at - source.at < SAME_MS;
  const counted = (): GroupCounts | null => {
    const counts = current().flatMap((report) => report.counts ?? []);
    return counts.length === 0 ? sharesOf(current()) : sumOf(counts);
  };
  const count = (counts: (group: ReplicationGroup) => boolean): number => groups().filter(counts).length;
  /** A group that a member has ceased to report was deleted or moved, which those that are down don't know. */
  const strike = (before: readonly GroupSeen[], after: readonly GroupSeen[]): void => {
    const idsOf = (list: readonly GroupSeen[]): Set<string> => new Set(list.map(({ id }) => id));
    for (const [node, report] of reports) {
      if (report.isLost !== true) continue;
      const gone = idsOf(before).difference(idsOf(after));
      reports.set(node, { ...report, groups: report.groups.filter(({ id }) => !gone.has(id)) });
    }
  };
  const placed = new WeakMap<object, readonly Placement[] | null>();
  return {
    reportedAt: newest,
    reportedBy: (node) => {
      const at = reports.get(node)?.at ?? -Infinity;
      return at >= newest() - staleMs ? at : -Infinity;
    },
    placements: () => {
      if (counted() !== null) return null;
      if (!placed.has(groups())) placed.set(groups(), placementsOf(groups()));
      // Ids may become known after the report.
      return (
        placed.get(groups())?.map((each) => ({
          ...each,
          replicas: each.replicas.map(resolve),
          inSync: each.inSync.map(resolve),
        })) ?? null
      );
    },
    lose: (isDown) => {
      for (const [node, report] of reports) {
        if (report.isLost === true || !isDown(node)) continue;
        const groups = report.groups.map((group) => ({ ...group, leader: null, inSync: 0 }));
        reports.set(node, { ...report, groups, isLost: true });
        [all, source, summary] = [null, null, null];
      }
    },
    spare: () =>
      groups().reduce(
        (least, { replicas, inSync, minInSync, isFaultTolerant }) =>
          minInSync === null || (replicas <= minInSync && isFaultTolerant !== true)
            ? least
            : Math.min(least, Math.max(0, inSync - minInSync)),
        Infinity,
      ),
    take: ({ node, fields, observedAt: at }) => {
      const { groups, groupsTotal, groupsInCluster } = fields;
      // Otherwise, this was read from another endpoint.
      if (groups === undefined && groupsTotal === undefined && groupsInCluster === undefined) return;
      if (fields.knowsGroups === false) return;
      const share = groupsInCluster === undefined ? null : shareIn(fields);
      const listed = isGroups(groups) ? groups : [];
      strike(reports.get(node)?.groups ?? [], listed);
      reports.set(node, { node, at, groups: listed, counts: countsIn(fields), share });
      if (isKnown(listed, at)) {
        if (summary !== null) summary = { ...summary, observedAt: at };
        return;
      }
      all = null;
      summary = null;
    },
    summary: () => {
      if (reports.size === 0) return null;
      const counts = counted();
      if (counts !== null) return (summary ??= { unit, observedAt: newest(), ...counts, worst: [] });
      return groups().length === 0
        ? null
        : (summary ??= {
            unit,
            observedAt: newest(),
            total: groups().length,
            withoutLeader: count(({ leader }) => leader === null),
            underReplicated: count(({ inSync, replicas }) => inSync < replicas),
            belowMinIsr: count(({ inSync, minInSync }) => minInSync !== null && inSync < minInSync),
            worst: worstOf(groups()),
          });
    },
    page: ({ state, name, sort, from, limit }) => {
      if (reports.size === 0) return null;
      const word = name?.toLowerCase() ?? '';
      const found = groups().filter(
        (group) => (state === null || group.state === state) && group.id.toLowerCase().includes(word),
      );
      found.sort(sort === 'worst' ? worstFirst : (a, b) => compareNaturally(a.id, b.id));
      return { observedAt: newest(), found: found.length, groups: found.slice(from, from + limit) };
    },
  };
};

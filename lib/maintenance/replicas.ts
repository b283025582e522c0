import type { Group } from '#lib/consensus/group.ts';
import type { Outlook } from '#lib/consensus/view/outlook.ts';
import type { Placement } from '#lib/consensus/view/partitions/placements.ts';
import { message } from '#lib/messages/message.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { GroupUnit } from '#lib/model/clusters/replication-group.ts';
import { majorityOf } from '#lib/model/clusters/quorum-rules.ts';
import { POLICIES } from '#lib/consensus/view/leader/leadership-policy.ts';

import { MAX_NAMED } from './answer.ts';
import { no, unknown, yes } from './part-answer.ts';
import type { After, PartAnswer } from './part-answer.ts';

/** The cases of `why.assumes` in which a setting that decides the answer couldn't be read. */
const UNREAD = ['leader', 'replicas', 'queues', 'failover', 'metadata'];

/** Whether other nodes than its members hold a cluster's data. */
export const isDataUnseen = ({ plan, known }: Group): boolean =>
  plan.members.some(({ node }) => known(node).unseen === 'data');

/** Whether members list their replication groups, instead of counting them. */
export const listsGroups = ({ plan }: Group): boolean =>
  plan.adapter?.groups !== undefined && Object.values(plan.adapter.fields).some((rules) => 'groups' in rules);

/** Whether some data is reported to have too few replicas in sync. */
export const lacksReplicas = ({ memory, numbers }: Group, { at }: Outlook): boolean => {
  const { underReplicated = 0, withoutLeader = 0 } = numbers().groups ?? {};
  return underReplicated + withoutLeader > 0 || memory.recovery.data(at)?.lacksReplicas === true;
};

const unread = ({ plan: { id: name, system } }: Group): PartAnswer =>
  unknown(message('stop.groups-unread', { name, system }));

const stopsGroups = (
  name: string,
  unit: GroupUnit,
  stopped: readonly string[],
  margin: number,
  code: 'stop.groups' | 'stop.loses-groups' = 'stop.groups',
): PartAnswer => ({
  ...no(message(code, { name, groups: `${unit} ${stopped.length}` })),
  groups: { unit, count: stopped.length, names: stopped.slice(0, MAX_NAMED) },
  margin,
});

const byPlacements = (
  { name, stops, counts, mayCount }: After,
  { plan, known }: Group,
  unit: GroupUnit,
  placements: readonly Placement[],
): PartAnswer => {
  const spareOf = ({ inSync, needed }: Placement, takesPart: After['counts']): number =>
    inSync.filter(takesPart).length - (needed ?? 1);
  const concerned = placements.filter(({ replicas }) => replicas.some(stops));
  const stopped = concerned.filter((each) => spareOf(each, mayCount) < 0).flatMap(({ groups }) => groups);
  const margin = concerned.reduce((least, each) => Math.min(least, spareOf(each, counts)), Infinity);
  const lost = concerned
    .filter(({ inSync }) => inSync.length > 0 && inSync.every(stops))
    .flatMap(({ groups, inSync }) => {
      const inMemory = new Set<unknown>(inSync.flatMap((node) => [known(node).memoryGroups].flat()));
      return groups.filter((id) => inMemory.has(id));
    });
  if (lost.length > 0) return stopsGroups(name, unit, lost, margin, 'stop.loses-groups');
  if (stopped.length > 0) return stopsGroups(name, unit, stopped, margin);
  if (concerned.some(({ needed }) => needed === null))
    return unknown(message('why.assumes', { assumes: 'insync' }));
  // A replica that we can't name may be one of those that stop.
  const monitored = new Set(plan.members.map(({ node }) => node));
  const node = placements.flatMap(({ inSync }) => inSync).find((each) => !monitored.has(each));
  if (node !== undefined) return unknown(message('stop.unmatched', { name, node }));
  if (margin < 0) return unknown(message('stop.too-few-known', { name }));
  const weakest = placements.reduce(
    (least, each) => Math.min(least, Math.max(0, spareOf(each, counts))),
    Infinity,
  );
  return {
    ...yes(message('stop.keeps-working', { name, margin: weakest })),
    groups: { unit, count: 0, names: [] },
    margin: weakest,
  };
};

/**
 * One copy of each shard must be left. A search cluster may have many data nodes that aren't monitored. Their copies count
 * by the word of the master, once all members have told their ids, so that none of them can be mistaken for such a node.
 */
const byCopies = (after: After, group: Group, placements: readonly Placement[]): PartAnswer => {
  const areNamed = group.plan.members.every(({ node }) => group.known(node).memberId != null);
  const isOther = (node: NodeId): boolean => areNamed && !after.members.includes(node);
  const ofMembers = placements.map((each) => ({
    ...each,
    inSync: each.inSync.filter((node) => !isOther(node)),
    needed: 1 - each.inSync.filter(isOther).length,
  }));
  const found = byPlacements(after, group, 'index-shard', ofMembers);
  return ofMembers.some(({ needed }) => needed < 1)
    ? { ...found, assumption: message('stop.unseen', { unseen: 'data' }) }
    : found;
};

const byShards = ({ name, counts, mayCount }: After, group: Group, outlook: Outlook): PartAnswer | null => {
  const writers = outlook.stoppedWriters(mayCount);
  if (writers.length === 0) return null;
  const all = group.groups({
    cluster: name,
    state: null,
    name: null,
    sort: 'worst',
    from: 0,
    limit: Infinity,
  });
  const stopped =
    all?.groups.flatMap(({ id, leader }) => (leader === null || writers.includes(leader) ? id : [])) ?? [];
  return stopped.length === 0 ? null : stopsGroups(name, 'shard', stopped, outlook.marginWith(counts));
};

/** For members that hold replicas without saying which: one at a time, while all replicas are in sync. */
const byCount = ({ name, members, counts, mayCount }: After, group: Group, outlook: Outlook): PartAnswer => {
  const holders = members.filter((node) => group.known(node).hasData !== false);
  if (holders.length === 0) return unread(group);
  if (!holders.some(mayCount)) return no(message('stop.none-left', { name }));
  if (lacksReplicas(group, outlook)) return unknown(message('stop.lacks-replicas', { name }));
  return group.alarms().length === 0 && holders.filter(counts).length >= Math.max(2, holders.length - 1)
    ? { ...yes(message('stop.one-at-a-time', { name })), margin: 0 }
    : unknown(message('stop.unplaced', { name }));
};

/** Topics that we may not describe look like none, so brokers stop one at a time. */
const withoutTopics = ({ name, members, counts }: After, { statedBy, marginWith }: Outlook): PartAnswer => {
  const assumption = message('why.assumes', { assumes: 'partitions' });
  const away = members.filter(
    (node) => !counts(node) && (statedBy.get(node)?.role ?? 'observer') === 'observer',
  );
  const margin = Math.max(0, marginWith(counts));
  return away.length > 1
    ? unknown(assumption)
    : { ...yes(message('stop.keeps-working', { name, margin })), margin, assumption };
};

/** RabbitMQ with Mnesia doesn't report `pause_minority`, which nobody uses with two nodes. */
const mayPause = ({ members, counts }: After): boolean =>
  members.length > 2 && members.filter(counts).length < majorityOf(members.length);

const byGroups = (
  after: After,
  group: Group,
  outlook: Outlook,
  groups: NonNullable<Outlook['groups']>,
): PartAnswer | null => {
  const { name, members, stops, isAway } = after;
  const { unit } = groups;
  if (members.some((node) => stops(node) && !isAway(node) && groups.lacksReportOf(node)))
    return unread(group);
  if (!listsGroups(group))
    return group.numbers().groups === null ? unread(group) : byCount(after, group, outlook);
  const placements = groups.placements();
  if (placements === null) return unread(group);
  if (placements.length === 0 && unit === 'partition') return withoutTopics(after, outlook);
  if (placements.length > 0 && unit === 'index-shard') return byCopies(after, group, placements);
  const found = placements.length === 0 ? null : byPlacements(after, group, unit, placements);
  return unit === 'queue' && (found?.answer ?? 'yes') === 'yes' && mayPause(after)
    ? unknown(message('stop.minority', { name }))
    : found;
};

/** What the stop would do to a cluster's data; null: the votes tell all. */
export const byReplicas = (after: After, group: Group, outlook: Outlook): PartAnswer | null => {
  const { name } = after;
  const { groups, assumes, at } = outlook;
  if (assumes !== null && UNREAD.includes(assumes)) return unknown(message('why.assumes', { assumes }));
  if (groups?.unit === 'shard') return byShards(after, group, outlook);
  if ((groups ?? group.memory.recovery.data(at))?.reportedAt === null) return unread(group);
  if (isDataUnseen(group))
    return lacksReplicas(group, outlook) ? unknown(message('stop.lacks-replicas', { name })) : null;
  if (groups !== null) return byGroups(after, group, outlook, groups);
  return POLICIES[group.plan.adapter?.leadership ?? 'none'].hasOtherReplicas
    ? byCount(after, group, outlook)
    : null;
};

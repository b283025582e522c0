import { mayReplicate, NO_CHANNELS } from './channels.ts';
import type { Channels } from './channels.ts';

/** What a server reports about its group, for the rules in `group-replication.ts`. */
export interface GroupStatus {
  /** Where clients reach it, as the group lists it; null: not known. */
  readonly address: string | null;
  readonly group: string | null;
  /** In MySQL's words, such as `PRIMARY` or `OFFLINE`; `blocked` if it has lost the majority, and so accepts no writes. */
  readonly state: string;
  readonly isSinglePrimary: boolean;
  /** The primary, unless the group can't reach it or has several. */
  readonly primary: string | null;
  /** `VIEW_ID`: when the group was started, and how often members have joined or left since. */
  readonly view: string | null;
  /** The members of its group, with itself; null: it isn't in one. */
  readonly members: readonly { readonly address: string; readonly isUp: boolean }[] | null;
  readonly size: number | null;
  readonly unreachable: number;
  /** How many transactions of the group it has committed. */
  readonly position: string;
  /** Whether the group has accepted a transaction that this server has yet to commit. */
  readonly isCommitting: boolean;
  readonly isReadOnlyPrimary: boolean;
  readonly channels: Channels;
  readonly alarms: readonly string[];
}

type Row = readonly string[];

/** Needs no privileges. */
export const SERVER_QUERY = `SELECT @@server_uuid, @@group_replication_group_name,
  @@group_replication_single_primary_mode, @@GLOBAL.read_only, @@GLOBAL.gtid_executed`;
export const MEMBERS_QUERY = `SELECT MEMBER_ID, MEMBER_HOST, MEMBER_PORT, MEMBER_STATE, MEMBER_ROLE, VIEW_ID,
    LAST_CONFLICT_FREE_TRANSACTION
  FROM performance_schema.replication_group_members
  LEFT JOIN performance_schema.replication_group_member_stats USING (MEMBER_ID)`;

const INTERVAL = /^(\d+)(?:-(\d+))?$/;

type Interval = readonly [first: bigint, last: bigint];

/** The transactions of a group in a set such as `UUID:1-7:1000001-1000004,UUID:1-3`. */
const intervalsIn = (gtids: string, group: string): Interval[] =>
  gtids.split(',').flatMap((set) => {
    const [uuid = '', ...parts] = set.trim().toLowerCase().split(':');
    if (uuid !== group.toLowerCase()) return [];
    return parts.flatMap((part): Interval[] => {
      const [, first, last = first] = INTERVAL.exec(part) ?? []; // others are tags
      return first === undefined || last === undefined ? [] : [[BigInt(first), BigInt(last)]];
    });
  });

const lacks = (executed: readonly Interval[], group: string, gtid: string): boolean =>
  intervalsIn(gtid, group).some(
    ([n]) => n > 0n && !executed.some(([first, last]) => first <= n && n <= last),
  );

/** The UUIDs in a set of GTIDs. */
export const originsOf = (gtids: string): string[] =>
  gtids.toLowerCase().match(/(?<=(?:^|,)\s*)[\w-]+/g) ?? [];

interface Member {
  readonly id: string;
  readonly address: string | null;
  readonly state: string;
  readonly role: string;
  readonly view: string;
  /** The last transaction that it has certified. */
  readonly certified: string;
}

const memberOf = ([
  id = '',
  host = '',
  port = '',
  state = '',
  role = '',
  view = '',
  certified = '',
]: Row): Member => ({
  id,
  address: host === '' ? null : `${host.includes(':') ? `[${host}]` : host}:${port}`,
  state,
  role,
  view,
  certified,
});

/** Converts the rows of both queries. @throws if the server has no group */
export const groupStatusOf = (
  [server = []]: readonly Row[],
  rows: readonly Row[],
  channels = NO_CHANNELS,
): GroupStatus => {
  const [id, group = '', singlePrimary, readOnly, gtids = ''] = server;
  const all = rows.map(memberOf);
  const own = all.find((member) => member.id === id) ?? all[0];
  if (own === undefined || group === '') throw new Error('this server doesn’t use Group Replication');
  const isMember = own.state !== 'OFFLINE' && own.state !== 'ERROR';
  const isUp = ({ state }: Member): boolean => state !== 'UNREACHABLE';
  const isBlocked = 2 * all.filter(isUp).length <= all.length;
  const executed = intervalsIn(gtids, group);
  const isSinglePrimary = singlePrimary === '1';
  const primary = all.find(({ state, role }) => state === 'ONLINE' && role === 'PRIMARY');
  const isReadOnlyPrimary = own.role === 'PRIMARY' && own.state === 'ONLINE' && readOnly === '1';
  return {
    address: own.address,
    group,
    state: isMember && isBlocked ? 'blocked' : own.state === 'ONLINE' ? own.role : own.state,
    isSinglePrimary,
    primary: isMember && !isBlocked && isSinglePrimary ? (primary?.address ?? null) : null,
    view: isMember && own.view !== '' ? own.view : null,
    members: isMember
      ? all.flatMap((each) => (each.address === null ? [] : { address: each.address, isUp: isUp(each) }))
      : null,
    size: isMember ? all.length : null,
    unreachable: all.length - all.filter(isUp).length,
    position: String(executed.reduce((count, [first, last]) => count + last - first + 1n, 0n)),
    isCommitting: own.state === 'ONLINE' && lacks(executed, group, own.certified),
    isReadOnlyPrimary,
    // What it receives outside of the group doesn't reach the others.
    channels: isMember ? channels : { ...channels, runningSources: [] },
    alarms:
      !isMember && readOnly === '0'
        ? [`${own.address ?? 'a server'} accepts writes outside of the group`]
        : isReadOnlyPrimary && !mayReplicate(channels)
          ? [`${own.address ?? 'a server'} is a primary, but read-only`]
          : [],
  };
};

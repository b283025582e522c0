import { effectOf } from '#lib/model/clusters/finding.ts';
import { isSilent, writerOf, writesOf } from '#lib/model/clusters/writes.ts';
import { EVENT_KINDS } from '#lib/model/event.ts';
import type { EventKind, Json, JsonObject, NewEvent } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';

import { LANE_KINDS } from './lane.ts';
import type { Lane, LaneKind, Segment } from './lane.ts';
import { memberIndexOf } from './member-index.ts';
import type { AlertStatus, ClusterStatus, MemberStatus, Projection } from './projection.ts';
import { apply, liveProjection } from './reduce.ts';
import { coarsened, worstLane } from './worst-lane.ts';

export interface TimelineQuery {
  readonly from: Ms;
  readonly to: Ms;
  readonly cluster: string | null;
  /** Only for levels. Absent: all. */
  readonly clusters?: readonly string[] | undefined;
  readonly node: string | null;
  readonly kinds: readonly LaneKind[];
  /** One lane per kind, showing the worst value at any time, instead of one per subject. */
  readonly merged?: boolean;
}

const MAX_SEGMENTS = 2000;

/** Event kinds, by prefix, that don't change the status of a node, cluster or alert. */
const WORDLESS = new Set([
  'scrape',
  'config',
  'rule',
  'receiver',
  'target',
  'notification',
  'deploy',
  'annotation',
  'fault',
  'incident',
]);

/** The event kinds that can change a lane, so that a page with lanes doesn't read thousands of other events. */
export const kindsThatMove = ({
  kinds: lanes,
  cluster,
}: Pick<TimelineQuery, 'kinds' | 'cluster'>): EventKind[] =>
  EVENT_KINDS.filter((kind) => {
    const [area = ''] = kind.split('.');
    if (area === 'node') return lanes.includes('state') || lanes.includes('writes');
    if (area === 'alert') return lanes.includes('alert');
    // The others have the status of a cluster, often with all its members.
    if (cluster === null && lanes.every((lane) => lane === 'state' || lane === 'alert'))
      return area === 'monitor';
    return !WORDLESS.has(area);
  });

/** The kinds of event that end a gap in all lanes. */
export const GAP_KINDS: readonly EventKind[] = ['monitor.started', 'monitor.isolated'];

/** The nodes or clusters whose own events, with those of `GAP_KINDS`, decide the lanes; null: others matter, too. */
export const subjectsOf = ({
  node,
  cluster,
  clusters,
  kinds,
}: TimelineQuery): Pick<NewEvent, 'node' | 'cluster'>[] | null => {
  if (clusters !== undefined) return [...new Set(clusters)].map((id) => ({ cluster: id, node: null }));
  if (cluster !== null)
    return kinds.every((kind) => kind === 'level' || kind === 'role') ? [{ cluster, node: null }] : null;
  return node !== null && kinds.every((kind) => kind === 'state') ? [{ cluster, node }] : null;
};

interface Mark {
  readonly value: string;
  readonly detail: JsonObject;
}

type Marks = Map<string, Mark>;

/** `effectDuring` reads the detail. */
const levelMark = (cluster: ClusterStatus): Mark => {
  const effect = effectOf(cluster);
  const detail = failedDetail(cluster.failedShare);
  return { value: cluster.level, detail: effect === 'stops-some-writes' ? { effect, ...detail } : detail };
};

const clusterMarks = (projection: Projection, id: string, query: TimelineQuery): Marks => {
  const found: Marks = new Map();
  const cluster = projection.clusters.get(id);
  if (cluster === undefined || (query.cluster !== null && id !== query.cluster)) return found;
  if (query.clusters?.includes(id) === false) return found;
  if (query.kinds.includes('level') && query.node === null) found.set(levelKey(id), levelMark(cluster));
  if (query.kinds.includes('writes') && query.node === null)
    found.set(writesKey(id), {
      value: writesOf(cluster, (node) => projection.nodes.get(node), 'expected'),
      detail: { leader: writerOf(cluster) },
    });
  if (!query.kinds.includes('role') || cluster.protocol === 'none') return found;
  for (const member of cluster.members) {
    if (query.node !== null && member.node !== query.node) continue;
    found.set(roleKey(id, member.node), {
      value: member.role,
      detail: { cluster: id, node: member.node, term: member.term?.text ?? null, leader: member.leader },
    });
  }
  return found;
};

const roleKey = (cluster: string, node: string): string => `role\u0000${cluster}/${node}`;
const levelKey = (cluster: string): string => `level\u0000${cluster}`;
const writesKey = (cluster: string): string => `writes\u0000${cluster}`;
const stateKey = (node: string): string => `state\u0000${node}`;
const alertKey = (id: string): string => `alert\u0000${id}`;

const NO_MEMBERS: readonly MemberStatus[] = [];
const membersOf = ({ clusters }: Projection, cluster: string | null): readonly MemberStatus[] =>
  clusters.get(cluster ?? '')?.members ?? NO_MEMBERS;

/** The nodes in each list of members, which may have thousands of them and outlasts most events. */
const memberIds = new WeakMap<readonly MemberStatus[], ReadonlySet<string>>();
const isMember = (projection: Projection, cluster: string, id: string): boolean => {
  const members = membersOf(projection, cluster);
  const ids = memberIds.get(members) ?? new Set(members.map(({ node }) => node));
  memberIds.set(members, ids);
  return ids.has(id);
};

/** What uptime needs to know of a time in which only some checks failed. */
const failedDetail = (failedShare: number | undefined): JsonObject =>
  failedShare === undefined ? {} : { failedShare };

const nodeMarks = (projection: Projection, id: string, query: TimelineQuery): Marks => {
  const node = projection.nodes.get(id);
  if (node === undefined || !query.kinds.includes('state')) return new Map();
  if (query.node !== null && id !== query.node) return new Map();
  if (query.cluster !== null && !isMember(projection, query.cluster, id)) return new Map();
  const failed = failedDetail(node.conditions?.find((each) => each.kind === 'errors')?.share);
  return new Map([[stateKey(id), { value: node.state, detail: { flags: [...node.flags], ...failed } }]]);
};

/** Whether an alert concerns a cluster: it names the cluster or, if it names none, one of its members. */
const isAbout = ({ labels }: AlertStatus, cluster: string, projection: Projection): boolean =>
  labels.cluster === undefined
    ? labels.node !== undefined && isMember(projection, cluster, labels.node)
    : labels.cluster === cluster;

const alertMarks = (projection: Projection, id: string, query: TimelineQuery): Marks => {
  const alert = projection.alerts.get(id);
  if (alert === undefined || !query.kinds.includes('alert')) return new Map();
  if (query.node !== null && alert.labels.node !== query.node) return new Map();
  if (query.cluster !== null && !isAbout(alert, query.cluster, projection)) return new Map();
  const { rule, ruleId, severity, labels } = alert;
  return new Map([
    [alertKey(id), { value: alert.state, detail: { rule, ruleId, severity, labels: { ...labels } } }],
  ]);
};

const laneKind = (text: string): LaneKind => LANE_KINDS.find((kind) => kind === text) ?? 'state';

const same = (a: Mark, b: Mark): boolean =>
  a.value === b.value && JSON.stringify(a.detail) === JSON.stringify(b.detail);

/** The id of the alert that an event is about. */
const alertIdOf = ({ detail }: NewEvent): string => {
  const { alert } = detail;
  return typeof alert === 'object' && alert !== null && 'id' in alert ? String(alert.id) : '';
};

const isAlert = (key: string): boolean => key.startsWith(alertKey(''));

/** Start of the gap that an event ends, with the monitor not running or offline; null if it ends none. */
const unobservedSince = ({ monitor }: Projection, { kind, detail }: NewEvent): Ms | null => {
  if (!GAP_KINDS.includes(kind)) return null;
  const since = monitor.isolatedSince ?? detail.lastAliveAt;
  return typeof since === 'number' ? since : null;
};

/** Moves the ended segments of members that an event renames to their new lanes, so that none has two. */
const followRenames = (
  segments: Map<string, Segment[]>,
  { cluster, detail: { renamed } }: NewEvent,
  { nodes }: Projection,
): void => {
  if (cluster === null || typeof renamed !== 'object' || renamed === null) return;
  const names = new Map<Json, Json>(Object.entries(renamed));
  const move = (keyOf: (node: string) => string, former: string, name: Json): void => {
    const older = segments.get(keyOf(former)) ?? [];
    segments.delete(keyOf(former));
    if (typeof name !== 'string' || older.length === 0) return;
    const own = segments.get(keyOf(name)) ?? [];
    // Two seeds may have led to the same member.
    segments.set(keyOf(name), [...older.filter(({ to }) => to <= (own[0]?.from ?? Infinity)), ...own]);
  };
  for (const [former, name] of Object.entries(renamed)) {
    move((node) => roleKey(cluster, node), former, name);
    if (!nodes.has(former)) move(stateKey, former, name);
  }
  const withNames = (segment: Segment): Segment => {
    const { node = null, leader = null } = segment.detail;
    return {
      ...segment,
      detail: { ...segment.detail, node: names.get(node) ?? node, leader: names.get(leader) ?? leader },
    };
  };
  for (const [key, list] of segments)
    if (key.startsWith(roleKey(cluster, ''))) segments.set(key, list.map(withNames));
};

/** A silence is noticed seconds after it began, often after the election. No write is known to have worked meanwhile. */
const withDoubt = (segments: readonly Segment[], leader: string, since: Ms): Segment[] =>
  segments.flatMap((segment) => {
    if (segment.value !== 'expected' || segment.detail.leader !== leader || segment.to <= since)
      return segment;
    const doubt = { ...segment, from: Math.max(since, segment.from), value: 'doubtful' };
    return segment.from < since ? [{ ...segment, to: since }, doubt] : doubt;
  });

/** Gives what was observed from `since` on the mark of an outage that was confirmed later. */
const withOutage = (segments: readonly Segment[], { value, detail }: Mark, since: Ms): Segment[] => {
  const all = segments
    .filter(({ from }) => from < since)
    .map((each) => ({ ...each, to: Math.min(each.to, since) }));
  const outage: Segment[] = [];
  for (const { from, to } of segments.filter((each) => each.to > since)) {
    const earlier = outage.at(-1)?.to === from ? outage.pop() : undefined;
    outage.push({ from: earlier?.from ?? Math.max(from, since), to, value, detail });
  }
  return [...all, ...outage];
};

/** Builds the state lanes of a range from the projection at `query.from` and the events after it, oldest first. */
export const lanesOf = (start: Projection, events: Iterable<NewEvent>, query: TimelineQuery): Lane[] => {
  const open = new Map<string, Mark & { from: Ms }>();
  const segments = new Map<string, Segment[]>();
  const close = (key: string, to: Ms): void => {
    const mark = open.get(key);
    if (mark === undefined || to <= mark.from) return;
    const list = segments.get(key) ?? [];
    list.push({ from: mark.from, to, value: mark.value, detail: mark.detail });
    segments.set(key, list);
  };
  /** Updates lanes by comparing values before and after an event. Only what the event affects can have changed. */
  const observe = (before: Iterable<string>, after: Marks, at: Ms): void => {
    for (const [key, mark] of after) {
      const current = open.get(key);
      if (current !== undefined && same(current, mark)) continue;
      close(key, at);
      open.set(key, { ...mark, from: at });
    }
    for (const key of before)
      if (!after.has(key)) {
        close(key, at);
        open.delete(key);
      }
  };
  for (const id of start.clusters.keys()) observe([], clusterMarks(start, id, query), query.from);
  for (const id of start.nodes.keys()) observe([], nodeMarks(start, id, query), query.from);
  for (const id of start.alerts.keys()) observe([], alertMarks(start, id, query), query.from);
  const projection = liveProjection(start);
  /** Ends all open segments at the start of a gap, and continues them after it. */
  const leaveGap = (event: NewEvent): void => {
    const since = unobservedSince(projection, event);
    if (since === null || since >= event.at) return;
    for (const [key, mark] of open) {
      if (event.kind === 'monitor.isolated' && isAlert(key)) continue; // alerts don't depend on the network
      close(key, since);
      open.set(key, { ...mark, from: Math.max(query.from, event.at) });
    }
  };
  /** The clusters whose writes may depend on the node of an event. */
  const dependents = ({ kind, node }: NewEvent): readonly string[] =>
    query.kinds.includes('writes') && kind.startsWith('node.')
      ? (memberIndexOf(projection).get(node ?? '') ?? [])
      : [];
  const doubtWrites = (event: NewEvent): void => {
    const { node, at, detail } = event;
    if (node === null || typeof detail.silentMs !== 'number' || !isSilent(projection.nodes.get(node))) return;
    for (const key of dependents(event).map(writesKey))
      if (segments.has(key))
        segments.set(key, withDoubt(segments.get(key) ?? [], node, at - detail.silentMs));
  };
  /** Moves the beginning of an outage back to its first evidence. */
  const backdateOutage = ({ kind, cluster: id, at, detail: { outageSince } }: NewEvent): void => {
    if (kind !== 'cluster.level' || id === null || typeof outageSince !== 'number' || outageSince >= at)
      return;
    for (const key of [levelKey(id), writesKey(id)]) {
      const mark = open.get(key);
      if (mark === undefined || !segments.has(key)) continue;
      const list = withOutage(segments.get(key) ?? [], mark, outageSince);
      const last = list.at(-1);
      if (last?.to === mark.from) open.set(key, { ...mark, from: list.pop()?.from ?? mark.from });
      segments.set(key, list);
    }
  };
  /** The values of all lanes that an event can change. */
  const marksOf = (event: NewEvent): Marks =>
    new Map([
      ...(event.cluster === null ? [] : clusterMarks(projection, event.cluster, query)),
      ...dependents(event).flatMap((id) => [
        ...clusterMarks(projection, id, { ...query, kinds: ['writes'] }),
      ]),
      ...(event.node === null ? [] : nodeMarks(projection, event.node, query)),
      ...(event.kind.startsWith('alert.') ? alertMarks(projection, alertIdOf(event), query) : []),
    ]);
  /** Begins and ends the lanes of nodes that join or leave the requested cluster, and of the alerts about them. */
  const followMembers = (before: readonly MemberStatus[], at: Ms): void => {
    const after = membersOf(projection, query.cluster);
    if (after === before) return;
    const left = new Set(before.map(({ node }) => node));
    const joined = after.flatMap(({ node }) => (left.delete(node) ? [] : [node]));
    const moved = new Set([...left, ...joined]);
    const alerts = [...projection.alerts.values()].filter(({ labels }) => moved.has(labels.node ?? ''));
    observe(
      [...[...left].map(stateKey), ...alerts.map(({ id }) => alertKey(id))],
      new Map([
        ...joined.flatMap((node) => [...nodeMarks(projection, node, query)]),
        ...alerts.flatMap(({ id }) => [...alertMarks(projection, id, query)]),
      ]),
      at,
    );
  };
  for (const event of events) {
    leaveGap(event);
    const before = marksOf(event);
    const members = membersOf(projection, query.cluster);
    // Once a node is suspect, its silence either counts already, or its peers have heard it meanwhile.
    const wasUp = projection.nodes.get(event.node ?? '')?.state !== 'suspect';
    if (!apply(projection, event)) continue;
    const at = Math.max(query.from, event.at);
    observe(before.keys(), marksOf(event), at);
    if (wasUp) doubtWrites(event);
    backdateOutage(event);
    followMembers(members, at);
    if (query.node === null && query.merged !== true) followRenames(segments, event, projection);
  }
  const { isolatedSince } = projection.monitor;
  for (const key of open.keys()) close(key, isAlert(key) ? query.to : (isolatedSince ?? query.to));
  const each = [...segments].map(([key, list]): Lane => {
    const [kind = '', subject = ''] = key.split('\u0000');
    return { kind: laneKind(kind), subject, segments: list };
  });
  return query.merged === true ? query.kinds.map((kind) => worstLane(kind, each)) : each;
};

/**
 * Limits each lane to 2,000 segments. A merged lane gets coarser; of others, the oldest segments are dropped, and
 * `truncated` is set.
 */
export const limited = (
  all: readonly Lane[],
  { from, to, merged = false }: Pick<TimelineQuery, 'from' | 'to' | 'merged'>,
): { lanes: Lane[]; truncated: boolean } => {
  const lanes = all.map((lane) =>
    merged && lane.segments.length > MAX_SEGMENTS
      ? coarsened(lane, (to - from) / (MAX_SEGMENTS / 2 - 1))
      : lane,
  );
  return {
    lanes: lanes
      .map((lane) => ({ ...lane, segments: lane.segments.slice(-MAX_SEGMENTS) }))
      .sort((a, b) => a.kind.localeCompare(b.kind) || a.subject.localeCompare(b.subject)),
    truncated: lanes.some((lane) => lane.segments.length > MAX_SEGMENTS),
  };
};

/** The lanes of a range, within their limit. */
export const timeline = (
  start: Projection,
  events: Iterable<NewEvent>,
  query: TimelineQuery,
): ReturnType<typeof limited> => limited(lanesOf(start, events, query), query);

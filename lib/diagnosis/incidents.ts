import type { EventDraft, JsonObject } from '#lib/model/event.ts';
import type { ClusterStatus, IncidentStatus, NodeStatus, Projection } from '#lib/events/projection.ts';
import { hasOnlyMaintenance } from '#lib/events/only-maintenance.ts';
import { conditionText } from '#lib/model/clusters/node-condition.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import { message } from '#lib/messages/message.ts';
import { findingIn, refusalIn } from '#lib/model/clusters/finding.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import { failedDomains, sharedPlace } from './places.ts';

/** The part of an incident that is computed here. Its owner and correction come from other events. */
type Status = Omit<IncidentStatus, 'correction' | 'owner'>;

/** A problem: a whole cluster if it has a quorum, or a single node of any other group. */
interface Trouble {
  readonly cluster: ClusterStatus | null;
  readonly nodes: readonly NodeStatus[];
  readonly since: Ms;
}

/** An incident is closed after this time without a problem. Problems that return earlier belong to it. */
const QUIET_MS = 60_000;
/** Nodes of a group that fail within this time of each other belong to the same incident. */
const TOGETHER_MS = 60_000;
/** Shorter problems, such as an election or a late heartbeat, aren't incidents. */
const LASTING_MS = 5000;
const SUSPECT_MS = 10_000;
const MAX_NAMED = 5;

const isSilent = ({ state }: NodeStatus): boolean => state === 'down' || state === 'suspect';

const isBad = (node: NodeStatus): boolean =>
  (isSilent(node) || node.conditions !== undefined) &&
  !node.flags.includes('withheld') &&
  !isMaintained(node);

const badSince = ({ since, conditionsSince = since }: NodeStatus): Ms => conditionsSince;

const membersOf = ({ nodes }: Projection, { members }: ClusterStatus): NodeStatus[] =>
  members.flatMap(({ node }) => nodes.get(node) ?? []);

/** Whether maintenance explains why a cluster isn't healthy. */
const isPlanned = ({ nodes }: Projection, cluster: ClusterStatus, at: Ms): boolean =>
  cluster.members.some(({ node }) => isMaintained(nodes.get(node))) &&
  cluster.findings?.some(({ effect }) => effect === 'stops-some-writes') !== true &&
  (cluster.quorum?.margin.optimistic ?? 0) >= 0 &&
  hasOnlyMaintenance(cluster, nodes, (node) => isMaintained(nodes.get(node)), at);

/** One problem for a cluster with a quorum; one for each failed node of any other group. */
const troublesOf = (projection: Projection, cluster: ClusterStatus, at: Ms): Trouble[] => {
  if (cluster.level === 'healthy' || cluster.level === 'unknown') return [];
  const bad = membersOf(projection, cluster).filter(isBad);
  if (cluster.quorum === null)
    return bad
      .filter(
        ({ state, since, conditions }) =>
          state === 'down' || conditions !== undefined || at - since >= SUSPECT_MS,
      )
      .map((node) => ({ cluster, nodes: [node], since: badSince(node) }));
  if (isPlanned(projection, cluster, at)) return [];
  const isEvident = cluster.level === 'lost' || bad.some(({ state }) => state === 'down');
  if (!isEvident && at - cluster.since < LASTING_MS) return [];
  const since = [cluster.since, cluster.diagnosis?.since ?? at, ...bad.map(badSince)];
  return [{ cluster, nodes: bad, since: Math.min(...since) }];
};

const allTroubles = (projection: Projection, at: Ms): Trouble[] => {
  const { isolatedSince } = projection.monitor;
  const troubles = [...projection.clusters.values()]
    .flatMap((cluster) => troublesOf(projection, cluster, at))
    .toSorted((a, b) => a.since - b.since);
  if (isolatedSince === null) return troubles;
  // An offline monitor knows only about its own problem, and the failures that observers have reported since.
  const isReported = ({ cluster, nodes }: Trouble): boolean =>
    (cluster?.level === 'lost' && cluster.since > isolatedSince) ||
    nodes.some(({ state, since }) => state === 'down' && since > isolatedSince);
  return [{ cluster: null, nodes: [], since: isolatedSince }, ...troubles.filter(isReported)];
};

/** Whether an incident without current problems may go on unseen, as after a restart or behind a silent observer. */
const isInDoubt = (incident: Status, { clusters, nodes, monitor: { isolatedSince } }: Projection): boolean =>
  incident.clusters.some((id) => {
    const { level, quorum = null, since = 0 } = clusters.get(id) ?? {};
    // An offline monitor learns of a recovery only from observers.
    if (isolatedSince !== null) return level !== 'healthy' || since <= isolatedSince;
    // A new level takes some seconds to count as a problem.
    if (incident.endedAt === null && quorum !== null && level !== 'healthy') return true;
    return (
      level === 'unknown' ||
      (level !== 'healthy' && incident.nodes.some((node) => nodes.get(node)?.state === 'unknown'))
    );
  });

const isOfMonitor = ({ clusters, nodes }: Status): boolean => clusters.length + nodes.length === 0;

const union = <T>(a: readonly T[], b: readonly T[]): readonly T[] => {
  const all = new Set([...a, ...b]);
  return all.size === a.length ? a : [...all];
};

const listed = (names: readonly string[]): string =>
  names.length > MAX_NAMED
    ? `${names.slice(0, MAX_NAMED).join(', ')}, +${names.length - MAX_NAMED}`
    : names.join(', ');

/** The summary for failed nodes of a group without a quorum: since when all of them have been silent. */
const nodesText = (nodes: readonly NodeStatus[]): Text => {
  const sinceAt = new Date(Math.max(...nodes.map(({ since }) => since))).toISOString();
  const areDown = nodes.every(({ state }) => state === 'down');
  const place = sharedPlace(nodes);
  const params = { count: nodes.length, sinceAt };
  return place === null
    ? message(areDown ? 'incident.nodes' : 'incident.nodes.silent', {
        ...params,
        nodes: listed(nodes.map(({ name }) => name)),
      })
    : message(areDown ? 'incident.place' : 'incident.place.silent', { ...params, place });
};

/** Like the verdict of their group, names a rack or zone that is offline, whichever other nodes have failed. */
const groupNews = (cluster: ClusterStatus, nodes: readonly NodeStatus[], projection: Projection): Text[] => {
  const { sentence } = cluster;
  const place = findingIn(cluster, 'place-silent')?.place;
  const isThere = ({ labels }: NodeStatus): boolean =>
    Object.entries(labels).some((label) => label.join(' ') === place);
  const there = place === undefined ? [] : membersOf(projection, cluster).filter(isThere);
  const others = nodes.filter((node) => !isThere(node));
  if (
    there.length === 0 ||
    nodes.length - others.length !== there.length ||
    there.some(({ state }) => state !== 'down')
  )
    return [nodesText(nodes)];
  return others.length === 0 ? [sentence] : [sentence, nodesText(others)];
};

interface Summary {
  readonly news: readonly Text[];
  readonly next: Text | null;
}

const summaryOf = (troubles: readonly Trouble[], projection: Projection): Summary => {
  const clusters = [...new Set(troubles.flatMap(({ cluster }) => cluster ?? []))];
  if (clusters.length === 0) {
    const [since = 0] = troubles.map((trouble) => trouble.since);
    return { news: [message('monitor.isolated', { sinceAt: new Date(since).toISOString() })], next: null };
  }
  const summaries = clusters.map((cluster): Summary => {
    const nodes = troubles
      .filter((trouble) => trouble.cluster === cluster)
      .flatMap((trouble) => trouble.nodes);
    const { diagnosis, level, sentence, why, quorum } = cluster;
    const refusal = refusalIn(cluster);
    if (refusal !== null)
      return {
        news: [sentence, ...(diagnosis?.news ?? [])],
        next:
          (nodes.length > 0 ? diagnosis?.next : null) ?? message('next.refusal', { reason: refusal.reason }),
      };
    const down = nodes.filter(({ state }) => state === 'down');
    const isExplained = down.every(({ id }) => diagnosis?.nodes.includes(id) === true);
    const isWhole =
      quorum !== null || diagnosis?.nodes.every((id) => nodes.some((node) => node.id === id)) === true;
    if (diagnosis !== undefined && isWhole && isExplained)
      return { news: diagnosis.news, next: diagnosis.next };
    if (quorum === null) {
      const silent = nodes.filter(isSilent);
      const conditions = nodes.flatMap(({ name, conditions: [worst] = [] }) =>
        worst === undefined ? [] : conditionText(name, worst),
      );
      return {
        news: [
          ...(silent.length === 0 ? [] : groupNews(cluster, silent, projection)),
          ...conditions.slice(0, MAX_NAMED),
        ],
        next: null,
      };
    }
    // Nodes that failed after the diagnosis: what the cluster has lost comes first, until the next one explains them.
    return {
      news: [level === 'lost' ? sentence : (why ?? sentence), ...(diagnosis?.news ?? [])],
      next: null,
    };
  });
  const news = new Map(
    summaries.flatMap((summary) => summary.news).map((text) => [JSON.stringify(text), text]),
  );
  return { news: [...news.values()], next: summaries.find(({ next }) => next !== null)?.next ?? null };
};

/** How informative a summary is: refused writes count most, a cause more than a state, and many nodes more than one. */
const weightOf = ({ news }: Summary): number =>
  news.reduce((sum, { code, params }) => {
    if (refusalIn({ sentence: { code, params } })?.writes === 'all') return sum + 10_000;
    const count = Number((code === 'verdict.place-gone' ? params.down : params.count) ?? 0);
    return sum + count + (code.startsWith('cause.') ? 1000 : 0);
  }, 0);

/** Whether part of an incident isn't monitored any more. A cluster with a quorum recovers by replacing a node. */
const isUnmonitored = (incident: Status, { clusters, nodes }: Projection): boolean =>
  incident.clusters.some((id) => !clusters.has(id)) ||
  (incident.clusters.every((id) => clusters.get(id)?.quorum === null) &&
    incident.nodes.some((id) => !nodes.has(id)));

/**
 * Updates an incident with the current problems. Keeps the most informative summary while the incident winds down.
 */
const continued = (
  incident: Status,
  troubles: readonly Trouble[],
  projection: Projection,
  at: Ms,
): Status => {
  if (troubles.length === 0)
    return incident.endedAt === null
      ? { ...incident, endedAt: at, isUnmonitored: isUnmonitored(incident, projection) || undefined }
      : incident;
  const summary = summaryOf(troubles, projection);
  const isFuller = weightOf(summary) >= weightOf(incident);
  const isGrave = troubles.some(({ cluster }) => cluster === null || cluster.level === 'lost');
  return {
    ...incident,
    severity: isGrave ? 'critical' : incident.severity,
    since: Math.min(incident.since, ...troubles.map(({ since }) => since)),
    endedAt: null,
    isUnmonitored: undefined,
    clusters: union(
      incident.clusters,
      troubles.flatMap(({ cluster }) => cluster?.id ?? []),
    ),
    nodes: union(
      incident.nodes,
      troubles.flatMap(({ nodes }) => nodes.map(({ id }) => id)),
    ),
    ...(isFuller ? summary : {}),
  };
};

const json = (status: Status): JsonObject => JSON.parse(JSON.stringify(status)) as JsonObject; // JSON values only

const draftOf = (
  change: 'opened' | 'changed' | 'closed',
  incident: Status,
  detail: JsonObject = {},
): EventDraft => ({
  kind: `incident.${change}`,
  severity: change === 'closed' ? 'info' : incident.severity,
  cluster: incident.clusters[0] ?? null,
  node: null,
  title: message(`incident.${change}`, { id: incident.id }),
  detail: { incident: json(incident), ...detail },
});

/** An incident's owner and correction. The closing event repeats them, since it removes the incident. */
const detailOf = (incident: IncidentStatus | undefined): JsonObject => ({
  owner: incident?.owner ?? null,
  correction: incident?.correction == null ? null : { ...incident.correction },
});

const isSame = (a: Status, b: Status): boolean => JSON.stringify(json(a)) === JSON.stringify(json(b));

/** The keys that identify a problem within an incident. */
const keysOf = ({ cluster, nodes }: Trouble): readonly string[] => {
  if (cluster === null) return ['monitor'];
  return cluster.quorum === null ? nodes.map(({ id }) => `node ${id}`) : [`cluster ${cluster.id}`];
};

/** The period in which nodes of a group without a quorum started to fail in an incident. */
interface Wave {
  readonly incident: string;
  readonly from: Ms;
  readonly to: Ms;
}

/** Assigns problems to existing or new incidents, and finds incidents that must be merged. */
const assign = (
  incidents: Iterable<Status>,
  troubles: readonly Trouble[],
  placesOf: (node: NodeId) => readonly string[],
  newId: () => string,
): {
  readonly parts: ReadonlyMap<string, readonly Trouble[]>;
  readonly joined: ReadonlyMap<string, string>;
} => {
  const owners = new Map<string, string>();
  const placeOwners = new Map<string, string>();
  const waves = new Map<ClusterId, Wave>();
  const parts = new Map<string, Trouble[]>();
  const joined = new Map<string, string>();
  for (const incident of incidents) {
    const { id, clusters, nodes } = incident;
    if (isOfMonitor(incident)) owners.set('monitor', id);
    for (const cluster of clusters) owners.set(`cluster ${cluster}`, id);
    for (const node of nodes) owners.set(`node ${node}`, id);
  }
  const targetOf = (id: string): string => {
    const into = joined.get(id);
    return into === undefined ? id : targetOf(into);
  };
  const add = (trouble: Trouble, owner: string): void => {
    let id = targetOf(owner);
    const places = trouble.nodes.flatMap((node) => placesOf(node.id));
    for (const place of places) {
      const other = targetOf(placeOwners.get(place) ?? id);
      if (other === id) continue;
      const [older, younger] = Number(other) < Number(id) ? [other, id] : [id, other];
      joined.set(younger, older);
      id = older;
    }
    for (const place of places) placeOwners.set(place, id);
    for (const key of keysOf(trouble)) owners.set(key, id);
    const { cluster, since } = trouble;
    if (cluster?.quorum === null) {
      const wave = waves.get(cluster.id);
      const isSame = wave !== undefined && targetOf(wave.incident) === id;
      waves.set(cluster.id, {
        incident: id,
        from: isSame ? Math.min(wave.from, since) : since,
        to: isSame ? Math.max(wave.to, since) : since,
      });
    }
    const list = parts.get(id);
    if (list === undefined) parts.set(id, [trouble]);
    else list.push(trouble);
  };
  /**
   * The incident that a new problem belongs to: one whose nodes are in the same group and failed at about the same
   * time, or in the same failed host, rack or zone.
   */
  const relatedTo = ({ cluster, nodes, since }: Trouble): string | undefined => {
    const wave = waves.get(cluster?.id ?? '');
    if (wave !== undefined && since >= wave.from - TOGETHER_MS && since <= wave.to + TOGETHER_MS)
      return wave.incident;
    return nodes
      .flatMap(({ id }) => placesOf(id))
      .map((place) => placeOwners.get(place))
      .find((owner) => owner !== undefined);
  };
  const ownerOf = (trouble: Trouble): string | undefined =>
    keysOf(trouble)
      .map((key) => owners.get(key))
      .find((owner) => owner !== undefined);
  const unknown: Trouble[] = [];
  for (const trouble of troubles) {
    const owner = ownerOf(trouble);
    if (owner === undefined) unknown.push(trouble);
    else add(trouble, owner);
  }
  for (const trouble of unknown) add(trouble, relatedTo(trouble) ?? newId());
  for (const younger of joined.keys()) {
    const id = targetOf(younger);
    joined.set(younger, id);
    parts.set(id, [...(parts.get(id) ?? []), ...(parts.get(younger) ?? [])]);
    parts.delete(younger);
  }
  return { parts, joined };
};

/**
 * Returns the events that open, change, merge and close incidents. Call it after every change of the projection and
 * every second. It evaluates states rather than events, so that a restart misses nothing.
 * @param closing an incident that is closed without the usual wait, if its problems are over
 */
export const incidentChanges = (projection: Projection, at: Ms, closing?: string): EventDraft[] => {
  const troubles = allTroubles(projection, at);
  if (troubles.length + projection.incidents.size === 0) return [];
  const before = new Map<string, Status>(
    [...projection.incidents].map(([id, { correction: _correction, owner: _owner, ...status }]) => [
      id,
      status,
    ]),
  );
  let count = projection.incidentCount;
  const { parts, joined } = assign(
    before.values(),
    troubles,
    failedDomains(projection.nodes.values(), isBad),
    () => String((count += 1)),
  );
  /** An incident with the clusters and nodes of those merged into it. */
  const whole = (status: Status): Status =>
    [...before.values()]
      .filter(({ id }) => joined.get(id) === status.id)
      .reduce(
        (sum, { clusters, nodes }) => ({
          ...sum,
          clusters: union(sum.clusters, clusters),
          nodes: union(sum.nodes, nodes),
        }),
        status,
      );
  const known = [...before].flatMap(([id, status]): EventDraft[] => {
    const into = joined.get(id);
    if (into !== undefined) return [draftOf('closed', status, { into })];
    if (!parts.has(id) && isInDoubt(status, projection)) return [];
    const now = continued(whole(status), parts.get(id) ?? [], projection, at);
    if (now.endedAt !== null && (id === closing || at - now.endedAt >= QUIET_MS))
      return [draftOf('closed', now, detailOf(projection.incidents.get(id)))];
    return isSame(status, now) ? [] : [draftOf('changed', now)];
  });
  const opened = [...parts]
    .filter(([id]) => !before.has(id))
    .map(([id, own]): EventDraft => {
      const since = Math.min(...own.map((trouble) => trouble.since));
      const nothing = {
        severity: 'warning',
        endedAt: null,
        clusters: [],
        nodes: [],
        news: [],
        next: null,
      } as const;
      return draftOf('opened', continued({ id, since, ...nothing }, own, projection, at));
    });
  return [...known, ...opened];
};

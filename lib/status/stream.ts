import 'server-only';

import type { State } from '#lib/detection/api/state.ts';
import type { LiveCluster, LiveNode } from '#lib/detection/live.ts';
import { eventDto } from '#lib/events/api/dto.ts';
import { iso } from '#lib/http/dto.ts';
import { openEventStream } from '#lib/http/event-stream.ts';
import type { EventStream } from '#lib/http/event-stream.ts';
import { withFormerFields } from '#lib/http/former-fields.ts';
import { principal } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { NODE_FLAGS, NODE_STATES } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';
import { pause } from '#lib/runtime/clock.ts';

import { clusterDto, clusterRowDto, nodeDto, nodeRowDto } from './dto.ts';
import type { ClustersState } from './dto.ts';
import { statusDto } from './monitor-dto.ts';
import { sortClusters } from './read.ts';
import { StreamDeltaSchema, StreamSnapshotSchema } from './schema.ts';
import type { StatusDto, StreamDelta, StreamSnapshot } from './schema.ts';
import type { StatusServices } from './services.ts';
import { snapshot } from './snapshot.ts';
import type { Snapshot } from './snapshot.ts';
import { liveStrips } from './strips.ts';

const STRIPS_MS: Ms = 10_000;
const STATUS_MS: Ms = 1000;
/** How often to send an empty delta when nothing changes, so that pages know that their data is current. */
const QUIET_MS: Ms = 2000;
const SUSPICION_MS: Ms = 1000;

/** The scope of a stream, parsed from `scope=overview,cluster:<id>,node:<id>,nodes:<ids joined by +>`. */
interface Scope {
  readonly overview: boolean;
  readonly cluster: string | null;
  readonly node: string | null;
  /** Only these nodes. Null: all nodes for an overview or a cluster, otherwise only `node`. */
  readonly nodes: ReadonlySet<string> | null;
}

export const parseScope = (text: string): Scope => {
  let scope: Scope = { overview: false, cluster: null, node: null, nodes: null };
  for (const part of text.split(',')) {
    const [kind = '', id = ''] = [part.slice(0, part.indexOf(':') >>> 0), part.slice(part.indexOf(':') + 1)];
    if (part === 'overview') scope = { ...scope, overview: true };
    else if (kind === 'cluster') scope = { ...scope, cluster: id };
    else if (kind === 'node') scope = { ...scope, node: id };
    else if (kind === 'nodes') scope = { ...scope, nodes: new Set(id.split('+')) };
  }
  return scope;
};

const flagBits = (node: LiveNode): number =>
  NODE_FLAGS.reduce((bits, flag, i) => (node.status.flags.includes(flag) ? bits | (1 << i) : bits), 0);

/** φ bands: below 1, 1–2, 2–3, 3–limit, at or above the limit. A change of band is sent immediately. */
const band = (node: LiveNode): number =>
  node.phi === null ? -1 : node.phi >= (node.downLimit ?? Infinity) ? 4 : Math.min(3, Math.floor(node.phi));

interface SentNode {
  /** The node as last compared. A node that changes becomes a new object. */
  readonly node: LiveNode;
  /** State, flags and band. */
  readonly key: string;
  /** Name, labels and memberships. If they change, the full row is sent. */
  readonly shape: string;
  readonly phi: string;
  /** When it was last sent. */
  readonly at: Ms;
}

const sentNode = (node: LiveNode, at: Ms): SentNode => ({
  node,
  key: `${node.status.state}|${flagBits(node)}|${band(node)}`,
  shape: JSON.stringify([
    node.status.name,
    node.status.labels,
    node.status.place,
    node.status.failure,
    node.status.conditions,
    node.clusters.map(({ id, membership, role }) => [id, membership, role]),
  ]),
  phi: (node.phi ?? 0).toFixed(1),
  at,
});

const compactNode = (node: LiveNode, { phi }: SentNode): NonNullable<StreamDelta['n']>[number] => [
  node.status.id,
  NODE_STATES.indexOf(node.status.state),
  node.phi === null ? null : Number(phi),
  flagBits(node),
  ...(node.silentSince === null ? ([] as const) : ([node.silentSince] as const)),
];

/** A value as text, without the timestamps that change all the time. */
const lasting = (value: object): string => JSON.stringify({ ...value, at: '', readingAgeMs: 0 });

/** Whether all that the row of a cluster is made of has stayed the same. */
const isRowKept = (cluster: LiveCluster, now: ClustersState, before: ClustersState | null): boolean =>
  before?.clusters.get(cluster.status.id) === cluster &&
  before.places === now.places &&
  before.strips === now.strips &&
  (before.nodes === now.nodes ||
    cluster.status.members.every(({ node }) => before.nodes.get(node) === now.nodes.get(node)));

interface Frames {
  /** What changed since the previous call; null: nothing, and the previous delta is recent. */
  readonly delta: StreamDelta | null;
  /** The full state for new subscribers. The next delta continues from it as it does from this delta. */
  readonly snapshot: StreamSnapshot | null;
}

/** Returns a function that computes what changed within a scope since its previous call. */
export const createFrames = (
  engine: StatusServices,
  scope: Scope,
  lang: Lang,
): ((withSnapshot: boolean) => Promise<Frames>) => {
  const sentNodes = new Map<string, SentNode>();
  const sentClusters = new Map<string, string>();
  let sentAt = -Infinity;
  let status: StatusDto | null = null;
  let statusAt = -Infinity;
  let sentStatus = '';
  let sentDetail = '';
  let strips: ClustersState['strips'] = new Map();
  let stripsAt = -Infinity;
  let sent: ClustersState | null = null;

  const inScope = (id: string): boolean =>
    scope.nodes !== null
      ? scope.nodes.has(id)
      : scope.overview || scope.cluster !== null || scope.node === id;

  const detailOf = async (now: Snapshot, state: State): Promise<StreamSnapshot['node']> => {
    const node = scope.node === null ? undefined : state.nodes.get(scope.node);
    const detail = node === undefined ? null : await now.node(node.status.id);
    return node === undefined || detail === null
      ? null
      : nodeDto(node, detail, state, engine.monitorName, lang);
  };
  const wholeCluster = (shown: ClustersState): StreamSnapshot['cluster'] => {
    const cluster = scope.cluster === null ? undefined : shown.clusters.get(scope.cluster);
    return cluster === undefined ? null : clusterDto(cluster, shown, lang);
  };

  const changedNodes = ({ at, nodes }: State, precise: boolean): StreamDelta => {
    const compact: NonNullable<StreamDelta['n']> = [];
    const whole: NonNullable<StreamDelta['nodes']> = [];
    for (const [id, node] of nodes) {
      const before = sentNodes.get(id);
      if (before?.node === node || !inScope(id)) continue;
      const next = sentNode(node, at);
      if (before?.shape !== next.shape) whole.push(nodeRowDto(node, at));
      else if (
        before.key !== next.key ||
        (before.phi !== next.phi && (precise || at - before.at >= SUSPICION_MS))
      )
        compact.push(compactNode(node, next));
      else {
        // If φ changed less than a second after it was last sent, the next call compares the node again.
        if (before.phi === next.phi) sentNodes.set(id, { ...before, node });
        continue;
      }
      sentNodes.set(id, next);
    }
    const removed = [...sentNodes.keys()].filter((id) => !nodes.has(id));
    for (const id of removed) sentNodes.delete(id);
    return {
      at: iso(at),
      ...(compact.length > 0 ? { n: compact } : {}),
      ...(whole.length > 0 ? { nodes: whole } : {}),
      ...(removed.length > 0 ? { removed } : {}),
    };
  };

  const changedClusters = (shown: ClustersState): Partial<StreamDelta> => {
    const rows = (scope.overview ? [...shown.clusters.values()] : []).flatMap((cluster) => {
      if (isRowKept(cluster, shown, sent)) return [];
      const row = clusterRowDto(cluster, shown, lang);
      const text = lasting(row);
      if (sentClusters.get(row.id) === text) return [];
      sentClusters.set(row.id, text);
      return [row];
    });
    const removedClusters = [...sentClusters.keys()].filter((id) => !shown.clusters.has(id));
    for (const id of removedClusters) sentClusters.delete(id);
    const isChanged =
      scope.cluster !== null &&
      (shown.clusters.get(scope.cluster) !== sent?.clusters.get(scope.cluster) ||
        shown.places !== sent?.places);
    const whole = isChanged ? wholeCluster(shown) : null;
    sent = shown;
    return {
      ...(rows.length > 0 ? { clusters: rows } : {}),
      ...(removedClusters.length > 0 ? { removedClusters } : {}),
      ...(whole === null ? {} : { cluster: whole }),
    };
  };

  return async (withSnapshot) => {
    const now = snapshot(engine, null);
    const state = await now.state();
    const { at } = state;
    const places = scope.overview || scope.cluster !== null ? await now.places() : [];
    if (at - stripsAt >= STRIPS_MS) {
      stripsAt = at;
      strips = await liveStrips(engine, state);
    }
    if (status === null || at - statusAt >= STATUS_MS) {
      statusAt = at;
      status = statusDto(await now.health(), engine, lang);
    }
    const detail = await detailOf(now, state);

    const shown = { ...state, places, strips };
    const delta = { ...changedNodes(state, withSnapshot), ...changedClusters(shown) };
    const [detailText, statusText] = [detail === null ? sentDetail : lasting(detail), lasting(status)];
    if (detail !== null && detailText !== sentDetail) delta.node = detail;
    if (statusText !== sentStatus) delta.status = status;
    [sentDetail, sentStatus] = [detailText, statusText];
    const isDue = Object.keys(delta).length > 1 || at - sentAt >= QUIET_MS;
    if (isDue) sentAt = at;
    return {
      delta: isDue ? delta : null,
      snapshot: withSnapshot
        ? {
            at: iso(at),
            status,
            clusters: (scope.overview ? sortClusters(state) : []).map((cluster) =>
              clusterRowDto(cluster, shown, lang),
            ),
            cluster: wholeCluster(shown),
            node: detail,
            nodes: [...state.nodes.values()]
              .filter((node) => inScope(node.status.id))
              .map((node) => nodeRowDto(node, at)),
          }
        : null,
    };
  };
};

const FRAME_MS: Ms = 250;
const PING_MS: Ms = 15_000;
const REPLAY_LIMIT = 1000;

/** A client of a feed. */
interface Subscriber {
  readonly stream: Pick<EventStream, 'send'>;
  /** The ID of the last event it received; null: the newest, once the store is open. */
  lastEventId: string | null;
  hasSnapshot: boolean;
}

const encoder = new TextEncoder();

/** The frames of one scope in one language, created once for all subscribers. */
const createFeed = (engine: StatusServices, scope: string, lang: Lang, onEnd: () => void) => {
  const subscribers = new Set<Subscriber>();
  const nextFrames = createFrames(engine, parseScope(scope), lang);
  const send = (to: Iterable<Subscriber>, text: string): void => {
    const bytes = encoder.encode(text);
    for (const { stream } of to) stream.send(bytes);
  };

  /** Subscribers with the same last event share each read. Resuming subscribers catch up with the others. */
  const sendEvents = async (ready: readonly Subscriber[]): Promise<void> => {
    for (const [lastEventId, group] of Map.groupBy(ready, (subscriber) => subscriber.lastEventId)) {
      if (lastEventId === null) {
        const newest = await engine.history.lastEventId();
        for (const subscriber of group) subscriber.lastEventId = newest;
        send(group, `id: ${newest}\n\n`);
        continue;
      }
      const events = await engine.history.eventsAfter(lastEventId, REPLAY_LIMIT);
      const last = events.at(-1);
      if (last === undefined) continue;
      const data = JSON.stringify(events.map((event) => eventDto(event, lang)));
      send(group, `id: ${last.id}\nevent: events\ndata: ${data}\n\n`);
      for (const subscriber of group) subscriber.lastEventId = last.id;
    }
  };

  const sendFrames = async (ready: readonly Subscriber[]): Promise<void> => {
    const joining = [...subscribers].filter(({ hasSnapshot }) => !hasSnapshot);
    const { delta, snapshot } = await nextFrames(joining.length > 0);
    if (delta !== null)
      send(ready, `event: delta\ndata: ${JSON.stringify(withFormerFields(StreamDeltaSchema, delta))}\n\n`);
    if (snapshot === null) return;
    const data = JSON.stringify(withFormerFields(StreamSnapshotSchema, snapshot));
    send(joining, `event: snapshot\ndata: ${data}\n\n`);
    for (const subscriber of joining) {
      if (subscriber.lastEventId !== null) send([subscriber], `id: ${subscriber.lastEventId}\n\n`);
      subscriber.hasSnapshot = true;
    }
  };

  return {
    subscribers,
    /** Resolves when the last client has unsubscribed or the process starts to shut down. */
    run: async (): Promise<void> => {
      let pingAt = performance.now() + PING_MS;
      while (subscribers.size > 0 && !engine.stopping.aborted) {
        const ready = [...subscribers].filter(({ hasSnapshot }) => hasSnapshot);
        // A thread that is restarting responds again soon. The status frame reports its state.
        await sendEvents(ready).catch(() => undefined);
        await sendFrames(ready).catch(() => undefined);
        if (performance.now() >= pingAt) {
          pingAt = performance.now() + PING_MS;
          send(subscribers, ': still here\n\n');
        }
        await pause(FRAME_MS, engine.stopping);
      }
      onEnd();
    },
  };
};

type Feed = ReturnType<typeof createFeed>;

const feeds = new Map<string, Feed>();

/** @returns a function that unsubscribes the client */
const subscribe = (
  engine: StatusServices,
  scope: string,
  lang: Lang,
  subscriber: Subscriber,
): (() => void) => {
  const key = `${lang} ${scope}`;
  const running = feeds.get(key);
  const feed = running ?? createFeed(engine, scope, lang, () => feeds.delete(key));
  feed.subscribers.add(subscriber);
  if (running === undefined) {
    feeds.set(key, feed);
    void feed.run();
  }
  return () => feed.subscribers.delete(subscriber);
};

/** Roughly the number of concurrent users, because a browser shares one stream between its tabs. */
const MAX_STREAMS = 200;
/** The rest is kept for people who are logged in. */
const MAX_FOR_ANONYMOUS = 150;
let openStreams = 0;

/** The newest event; null while the store is loading. */
const newestEventId = async (engine: StatusServices): Promise<string | null> => {
  try {
    const { ready, lastEventId } = await engine.data.status();
    return ready ? lastEventId : null;
  } catch {
    return null;
  }
};

/**
 * The live stream: a `snapshot`, the committed events after `lastEventId`, then deltas at most four times a second,
 * with a comment every 15 s. Ends when the client disconnects or the process starts to shut down, so that it never
 * delays a shutdown.
 * @param left aborted when the client disconnects
 * @throws Problem `too-many-streams` or `too-many-requests`
 */
export const liveStream = async (
  engine: StatusServices,
  scope: string,
  lang: Lang,
  lastEventId: string | null,
  left: AbortSignal,
): Promise<Response> => {
  // Read before the snapshot is taken, so that no event is lost in between.
  const resumeAfter =
    lastEventId !== null && /^\d+$/.test(lastEventId) ? lastEventId : await newestEventId(engine);
  if (principal().kind === 'anonymous' && openStreams >= MAX_FOR_ANONYMOUS)
    throw new Problem(
      'too-many-requests',
      `${MAX_FOR_ANONYMOUS} live streams are open; log in, or try again later`,
    );
  if (openStreams >= MAX_STREAMS)
    throw new Problem(
      'too-many-streams',
      `${MAX_STREAMS} live streams are open, and there can be no more; try again in a few seconds`,
    );
  openStreams += 1;
  let unsubscribe = (): void => undefined;
  const stream = openEventStream(AbortSignal.any([left, engine.stopping]), () => {
    openStreams -= 1;
    unsubscribe();
  });
  stream.send(encoder.encode('retry: 1000\n\n'));
  unsubscribe = subscribe(engine, scope, lang, { stream, lastEventId: resumeAfter, hasSnapshot: false });
  return stream.response;
};

import { LRUCache } from 'lru-cache';

import type { Lane } from '#lib/events/lane.ts';
import { emptyProjection, projectionFromJson, projectionToJson } from '#lib/events/projection.ts';
import type { Projection, ProjectionJson } from '#lib/events/projection.ts';
import { reduceAll } from '#lib/events/reduce.ts';
import { GAP_KINDS, kindsThatMove, lanesOf, limited, subjectsOf, timeline } from '#lib/events/timeline.ts';
import type { TimelineQuery } from '#lib/events/timeline.ts';
import { EVENT_KINDS } from '#lib/model/event.ts';
import type { Event } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';
import { createPeerLink } from '#lib/runtime/peer-link.ts';
import { link } from '#lib/runtime/rpc.ts';
import type { ThreadContent } from '#lib/runtime/thread.ts';
import { untilAborted } from '#lib/runtime/until-aborted.ts';
import { createMovingReader } from '#lib/storage/state/moving-reader.ts';
import type { StateReader } from '#lib/storage/state/state-store.ts';
import type { StorePeer, StoreReaderPeer } from '#lib/storage/store-peer.ts';

import { eventsInOrder } from './events-in-order.ts';
import { createRecentLanes } from './recent-lanes.ts';
import type { ReadLanes } from './recent-lanes.ts';

/** Reads of the past: the event log, and the projection at any point in time. */
export interface HistoryReads extends StateReader {
  /** The events of a cluster include those of its nodes, as of the end of the range. */
  readEvents: StateReader['readEvents'];
  projectionAt(at: Ms): Promise<ProjectionJson>;
  /** `hasTooManyAlerts`: the lanes of alerts are left out. */
  timeline(query: TimelineQuery): Promise<{ lanes: Lane[]; truncated: boolean; hasTooManyAlerts?: boolean }>;
  /** The lanes of levels, for the one range that ends now and is asked for again and again. */
  recentLevels: ReadLanes;
}

/** More alerts and changes of alerts take seconds to turn into lanes, while every other read of the log waits. */
const MAX_ALERT_EVENTS = 20_000;
const ALERT_KINDS = EVENT_KINDS.filter((kind) => kind.startsWith('alert.'));

/** Open pages repeat their merged lanes, to which every node that came or went in the range has added events. */
const recentQueries = (): LRUCache<string, ReadLanes> => new LRUCache({ max: 32 });

/** @param recent must be cleared when the log has lost events, except by retention */
export const createHistoryReads = (stored: StateReader, recent = recentQueries()): HistoryReads => {
  const reader = { ...stored, eventsUntil: eventsInOrder(stored, Date.now) };
  const start = async (at: Ms): Promise<{ projection: Projection; id: string }> => {
    const checkpoint = await reader.checkpointBefore(at);
    return checkpoint === null
      ? { projection: emptyProjection, id: '0' }
      : { projection: projectionFromJson(checkpoint.projection), id: checkpoint.eventId };
  };
  /** @param cluster only this one is brought up to that time */
  const projectionAt = async (at: Ms, cluster: string | null = null): Promise<Projection> => {
    const from = await start(at);
    // The few events that retention has kept don't tell the state of their time.
    if (from.id === '0' && (await reader.deletedUntil()) !== null) return emptyProjection;
    return reduceAll(await reader.eventsUntil(from.id, at, [], { cluster, node: null }), from.projection);
  };
  const eventsOfLanes = async (after: string, query: TimelineQuery): Promise<Event[]> => {
    const [kinds, subjects] = [kindsThatMove(query), subjectsOf(query)];
    if (subjects === null) return reader.eventsUntil(after, query.to, kinds);
    const own = await Promise.all(subjects.map((each) => reader.eventsUntil(after, query.to, kinds, each)));
    const gaps = await reader.eventsUntil(after, query.to, GAP_KINDS);
    return [...own.flat(), ...gaps].sort((a, b) => Number(a.id) - Number(b.id));
  };
  const replay = async <T>(
    query: TimelineQuery,
    draw: (start: Projection, events: Event[], query: TimelineQuery) => T,
  ): Promise<T> => {
    const from = await start(query.from);
    const events = await eventsOfLanes(from.id, query);
    const before = reduceAll(
      events.filter((event) => event.at < query.from),
      from.projection,
    );
    const during = events.filter((event) => event.at >= query.from);
    return draw(before, during, query);
  };
  const continued = (key: string, query: TimelineQuery): Promise<Lane[]> => {
    const read =
      recent.get(key) ?? createRecentLanes(reader, (from, to) => replay({ ...query, from, to }, lanesOf));
    recent.set(key, read);
    return read(query.from, query.to);
  };
  // An earlier start has no checkpoint, so it would lack every node that was added before the cutoff.
  const retainedFrom = async (from: Ms, to: Ms): Promise<Ms> =>
    Math.max(from, Math.min(to, (await reader.deletedUntil()) ?? -Infinity));
  const hasTooMany = async (from: Ms, to: Ms): Promise<boolean> =>
    ((await reader.checkpointBefore(from))?.projection.alerts?.length ?? 0) +
      (await reader.countEvents({ from, to, kinds: ALERT_KINDS, cluster: null, node: null })) >
    MAX_ALERT_EVENTS;
  /** @param isRepeated whether a range of this length is asked for again and again */
  const timelineOf = async (
    wanted: TimelineQuery,
    isRepeated: boolean,
  ): ReturnType<HistoryReads['timeline']> => {
    const { to, cluster, node } = wanted;
    const from = await retainedFrom(wanted.from, to);
    const hasTooManyAlerts = wanted.kinds.includes('alert') && (await hasTooMany(from, to));
    const kinds = wanted.kinds.filter((kind) => kind !== 'alert' || !hasTooManyAlerts);
    const query = { ...wanted, from, kinds };
    const key = JSON.stringify([to - wanted.from, cluster, wanted.clusters, node, kinds, wanted.merged]);
    const drawn = isRepeated ? limited(await continued(key, query), query) : await replay(query, timeline);
    return { ...drawn, hasTooManyAlerts };
  };
  return {
    ...reader,
    readEvents: async (filter, ...page) => {
      if (filter.cluster === null) return reader.readEvents(filter, ...page);
      const { clusters } = await projectionAt(filter.to ?? Number.MAX_SAFE_INTEGER, filter.cluster);
      const clusterNodes = clusters.get(filter.cluster)?.members.map(({ node }) => node) ?? [];
      return reader.readEvents({ ...filter, clusterNodes }, ...page);
    },
    projectionAt: async (at) => projectionToJson(await projectionAt(at)),
    timeline: (query) => timelineOf(query, query.merged === true),
    recentLevels: async (from, to) =>
      (await timelineOf({ from, to, cluster: null, node: null, kinds: ['level'] }, true)).lanes,
  };
};

/**
 * The content of the `history` thread. SQLite reads are synchronous, and a long read of the log must not hold up
 * scrapes or alerts.
 */
export const createHistory = (): ThreadContent => {
  const { reader, moveTo, close } = createMovingReader(
    () =>
      void store
        .remote()
        .suspect()
        .catch(() => undefined),
  );
  const recent = recentQueries();
  const served: StoreReaderPeer = {
    readFrom: ({ state }) => {
      moveTo(state);
      recent.clear();
    },
  };
  const store = createPeerLink<Pick<StorePeer, 'suspect'>>('store', served);
  const reads = createHistoryReads(reader, recent);
  return {
    services: { history: reads },
    attach: (peer, port) => {
      if (peer === 'store') store.connect(port);
      else if (peer === 'data') {
        recent.clear(); // events are only erased while that thread is stopped
        link(port, reads);
      }
    },
    run: async (signal) => {
      await untilAborted(signal);
      await close();
    },
  };
};

import type { Lane } from '#lib/events/lane.ts';
import { emptyProjection, projectionFromJson, projectionToJson } from '#lib/events/projection.ts';
import type { Projection, ProjectionJson } from '#lib/events/projection.ts';
import { reduceAll } from '#lib/events/reduce.ts';
import { GAP_KINDS, kindsThatMove, subjectOf, timeline } from '#lib/events/timeline.ts';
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

import { createRecentLevels } from './recent-levels.ts';
import type { ReadLevels } from './recent-levels.ts';
import { eventsInOrder } from './set-back.ts';

/** Reads of the past: the event log, and the projection at any point in time. */
export interface HistoryReads extends StateReader {
  /** The events of a cluster include those of its nodes, as of the end of the range. */
  readEvents: StateReader['readEvents'];
  projectionAt(at: Ms): Promise<ProjectionJson>;
  /** `hasTooManyAlerts`: the lanes of alerts are left out. */
  timeline(query: TimelineQuery): Promise<{ lanes: Lane[]; truncated: boolean; hasTooManyAlerts?: boolean }>;
  /** The lanes of levels, for the one range that ends now and is asked for again and again. */
  recentLevels: ReadLevels;
}

/** More alerts and changes of alerts take seconds to turn into lanes, while every other read of the log waits. */
const MAX_ALERT_EVENTS = 20_000;
const ALERT_KINDS = EVENT_KINDS.filter((kind) => kind.startsWith('alert.'));

export const createHistoryReads = (stored: StateReader, now: () => Ms = Date.now): HistoryReads => {
  const reader = { ...stored, eventsUntil: eventsInOrder(stored, now) };
  const start = async (at: Ms): Promise<{ projection: Projection; id: string }> => {
    const checkpoint = await reader.checkpointBefore(at);
    return checkpoint === null
      ? { projection: emptyProjection, id: '0' }
      : { projection: projectionFromJson(checkpoint.projection), id: checkpoint.eventId };
  };
  const projectionAt = async (at: Ms): Promise<Projection> => {
    const from = await start(at);
    return reduceAll(await reader.eventsUntil(from.id, at), from.projection);
  };
  const eventsOfLanes = async (after: string, query: TimelineQuery): Promise<Event[]> => {
    const [kinds, subject] = [kindsThatMove(query.kinds), subjectOf(query)];
    if (subject === null) return reader.eventsUntil(after, query.to, kinds);
    const own = await reader.eventsUntil(after, query.to, kinds, subject);
    const gaps = await reader.eventsUntil(after, query.to, GAP_KINDS);
    return [...own, ...gaps].sort((a, b) => Number(a.id) - Number(b.id));
  };
  const timelineOf: HistoryReads['timeline'] = async (wanted) => {
    // An earlier start has no checkpoint, so it would lack every node that was added before the cutoff.
    const cutoff = Math.min(wanted.to, (await reader.deletedUntil()) ?? -Infinity);
    const asked = { ...wanted, from: Math.max(wanted.from, cutoff) };
    const from = await start(asked.from);
    const ofAlerts = { from: asked.from, to: asked.to, kinds: ALERT_KINDS, cluster: null, node: null };
    const hasTooManyAlerts =
      asked.kinds.includes('alert') &&
      from.projection.alerts.size + (await reader.countEvents(ofAlerts)) > MAX_ALERT_EVENTS;
    const query = { ...asked, kinds: asked.kinds.filter((kind) => kind !== 'alert' || !hasTooManyAlerts) };
    const events = await eventsOfLanes(from.id, query);
    const before = reduceAll(
      events.filter((event) => event.at < query.from),
      from.projection,
    );
    const during = events.filter((event) => event.at >= query.from);
    return { ...timeline(before, during, query), hasTooManyAlerts };
  };
  return {
    ...reader,
    readEvents: async (filter, ...page) => {
      if (filter.cluster === null) return reader.readEvents(filter, ...page);
      const { clusters } = await projectionAt(filter.to ?? Number.MAX_SAFE_INTEGER);
      const clusterNodes = clusters.get(filter.cluster)?.members.map(({ node }) => node) ?? [];
      return reader.readEvents({ ...filter, clusterNodes }, ...page);
    },
    projectionAt: async (at) => projectionToJson(await projectionAt(at)),
    timeline: timelineOf,
    recentLevels: createRecentLevels(
      reader,
      async (from, to) => (await timelineOf({ from, to, cluster: null, node: null, kinds: ['level'] })).lanes,
    ),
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
  const served: StoreReaderPeer = { readFrom: ({ state }) => moveTo(state) };
  const store = createPeerLink<Pick<StorePeer, 'suspect'>>('store', served);
  const reads = createHistoryReads(reader);
  return {
    services: { history: reads },
    attach: (peer, port) => {
      if (peer === 'store') store.connect(port);
      else if (peer === 'data') link(port, reads);
    },
    run: async (signal) => {
      await untilAborted(signal);
      await close();
    },
  };
};

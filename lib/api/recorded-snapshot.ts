import 'server-only';

import { listAlerts } from '#lib/alerting/listing.ts';
import type { Listed } from '#lib/alerting/listing.ts';
import { deliveryOf } from '#lib/alerting/receivers/service/past-receivers.ts';
import type { LiveNode, NodeDetail, ProbeRecord } from '#lib/detection/live.ts';
import type { Engine } from '#lib/engine/handle.ts';
import type { DataStatus } from '#lib/engine/services.ts';
import { eventsIn } from '#lib/events/api/read-events.ts';
import { message } from '#lib/messages/message.ts';
import type { PastNumbers } from '#lib/metrics/service/past-numbers.ts';
import type { Event } from '#lib/model/event.ts';
import type { NodeId } from '#lib/model/node.ts';
import type { Ms } from '#lib/model/time.ts';
import { removedTargetAt } from '#lib/targets/past-added-targets.ts';

import { placesOf } from './alert-places.ts';
import { phiHistory, readRecorded } from './recorded-state.ts';
import type { Recorded } from './recorded-state.ts';
import type { ShownHeartbeatTarget, Snapshot } from './snapshot.ts';

const DAY_MS = 86_400_000;
const NOTIFICATION_KINDS = ['notification.sent', 'notification.failed'];
const PAGE_EVENTS = 1000;

const msOf = (seconds: number | undefined): Ms | null => (seconds === undefined ? null : seconds * 1000);

/** The last probe, if it succeeded. The outcome of a failed probe isn't stored. */
const lastProbeAt = (id: NodeId, { probed, rttSeconds }: PastNumbers): ProbeRecord | null => {
  const last = probed.get(id);
  return last?.ok === true
    ? { at: last.at, outcome: 'ok', rttMs: msOf(rttSeconds.get(id)), error: null }
    : null;
};

const detailAt = (
  { status: { id, name }, phi, downLimit }: LiveNode,
  numbers: PastNumbers,
  history: NodeDetail['phiHistory'],
  at: Ms,
): NodeDetail => {
  const silentMs = msOf(numbers.silentSeconds.get(id));
  const last = lastProbeAt(id, numbers);
  return {
    at,
    phi,
    suspectLimit: 3,
    downLimit: downLimit ?? 0,
    silentMs,
    timeToSuspectMs: null,
    timeToDownMs: msOf(numbers.timeToDownSeconds.get(id)),
    downBy: 'phi',
    maxSilenceMs: 0,
    detector: 'series',
    explain:
      silentMs === null ? message('node.past', { node: name }) : message('node.past-silent', { silentMs }),
    limitedBy: null,
    recent: last === null ? [] : [last],
    phiHistory: history,
    samples: 0,
    meanMs: null,
    stdDevMs: null,
    poolSamples: 0,
    histogram: [],
    tail: [],
  };
};

const heartbeatTargetAt = (
  { status: { id }, clusters }: LiveNode,
  numbers: PastNumbers,
): ShownHeartbeatTarget => ({
  node: id,
  job: clusters.map((cluster) => cluster.id).join(', '),
  kind: null,
  url: null,
  intervalMs: null,
  last: lastProbeAt(id, numbers),
});

/** The last notification about each firing alert, of the day before a past time. */
const lastNotifications = async (
  engine: Engine,
  at: Ms,
  alerts: readonly Listed[],
): Promise<ReadonlyMap<string, Event>> => {
  const missing = new Map(
    alerts.flatMap(({ status: { id, firedAt }, resolvedAt }) =>
      firedAt === null || resolvedAt !== null ? [] : [[id, firedAt] as const],
    ),
  );
  const found = new Map<string, Event>();
  const filter = { from: at - DAY_MS, to: at, kinds: NOTIFICATION_KINDS, cluster: null, node: null };
  for (let cursor: string | null = null; missing.size > 0;) {
    const { events, next } = await engine.history.readEvents(filter, PAGE_EVENTS, cursor); // newest first
    for (const event of events)
      for (const id of Array.isArray(event.detail.alerts) ? event.detail.alerts : [])
        if (typeof id === 'string' && event.at >= (missing.get(id) ?? Infinity)) {
          found.set(id, event);
          missing.delete(id);
        }
    if (next === null) break;
    cursor = next;
  }
  return found;
};

/** The snapshot at a past time, from the event log and the stored series. */
export const recordedSnapshot = (
  engine: Engine,
  at: Ms,
  dataStatus: () => Promise<DataStatus>,
): Omit<Snapshot, 'objects'> => {
  const recorded = (): Promise<Recorded> => readRecorded(engine, at);
  return {
    state: async () => (await recorded()).state,
    /** The monitor's threads, configuration and disk aren't recorded, so they are current. */
    health: async () => {
      const [{ state }, data] = await Promise.all([recorded(), dataStatus()]);
      return {
        at,
        isReady: data.ready,
        monitor: state.monitor,
        data: { ...data, canary: null, disk: { ...data.disk, behindMs: 0, error: null } },
      };
    },
    node: async (id) => {
      const { state, numbers } = await recorded();
      const node = state.nodes.get(id);
      return node === undefined ? null : detailAt(node, numbers, await phiHistory(engine, id, at), at);
    },
    places: async () => placesOf((await recorded()).projection),
    alerts: async (query, resolved = []) => {
      const listing = listAlerts((await recorded()).projection, resolved, query);
      const notifications = await lastNotifications(engine, at, listing.alerts);
      const alerts = listing.alerts.map((alert) => {
        const last = alert.resolvedAt === null ? notifications.get(alert.status.id) : undefined;
        return { ...alert, notification: last === undefined ? null : deliveryOf(last) };
      });
      return { ...listing, alerts };
    },
    incidents: async () => [...(await recorded()).projection.incidents.values()],
    rules: () => engine.rules.listAt(at),
    receivers: () => engine.receivers.listAt(at),
    heartbeatTargets: async () => {
      const { state, numbers } = await recorded();
      return [...state.nodes.values()].map((node) => heartbeatTargetAt(node, numbers));
    },
    addedTargets: async () => {
      const kinds = ['target.changed'];
      const { events } = await eventsIn(engine, { from: at + 1, to: null, kinds, order: 'oldest' });
      return removedTargetAt(engine.targets.list(), events);
    },
  };
};

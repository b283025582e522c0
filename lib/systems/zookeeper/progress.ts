import type { Rules } from '#lib/consensus/readings/rules.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';

type Values = Readonly<Record<string, FieldValue>>;

/** Finds a number in the text of `mntr`, and in the JSON of the admin server, which has the same names. */
export const numberOf = (name: string): { readonly text: string; readonly scale: 1 } => ({
  text: `${name}"?\\s*:?\\s*([\\d.]+(?:E\\d+)?)`,
  scale: 1,
});

/** By how much a counter has grown since the last response; NaN if one of them lacks it. */
const growth = (name: string, now: Values, before: Values): number =>
  Number(now[name] ?? Number.NaN) - Number(before[name] ?? Number.NaN);

/** `Sent` also counts the replies to our own commands, and to the pings of idle sessions. */
const IDLE_REPLIES = 20;

/** Whether requests wait, by `srvr`. `Outstanding` includes reads, so a server that is busy replying doesn't count. */
export const waiting: Rules<'sent' | 'connections' | 'waitingPolls'> = {
  sent: { text: '^Sent: (\\d+)$', scale: 1 },
  connections: { text: '^Connections: (\\d+)$', scale: 1 },
  pending: {
    derive: (now, before) =>
      growth('sent', now, before) <= IDLE_REPLIES + Number(now.connections) &&
      growth('outstanding', now, before) >= 0 &&
      growth('appliedIndex', now, before) === 0
        ? Number(before.outstanding)
        : 0,
  },
  waitingPolls: { derive: (now, before) => (Number(now.pending) > 0 ? Number(before.waitingPolls) + 1 : 0) },
  // Polls are a second apart. The latencies in the reply are those since the server's start, so they move too slowly.
  requestMs: {
    derive: (now, before) =>
      growth('appliedIndex', now, before) > 0 && Number(before.waitingPolls) > 0
        ? 1000 * Number(before.waitingPolls)
        : growth('appliedIndex', now, before) > 0 && now.outstanding === 0 && before.outstanding === 0
          ? 0
          : null,
  },
};

/** Polls in a row, five seconds apart, in which writes were committed that the server hasn't synced. */
const UNSYNCED_POLLS = 2;

/** How its disk does, by `mntr` of ZooKeeper 3.6 and later. With `forceSync=no`, it never syncs. */
export const syncing: Rules<'syncs' | 'syncedMs' | 'indexAtPoll' | 'unsyncedPolls'> = {
  syncs: [numberOf('cnt_fsynctime'), numberOf('fsynctime_count')],
  syncedMs: [numberOf('sum_fsynctime'), numberOf('fsynctime_sum')],
  indexAtPoll: { field: 'appliedIndex' },
  syncMs: {
    derive: (now, before) =>
      growth('syncs', now, before) > 0 && now.syncedMs !== null
        ? growth('syncedMs', now, before) / growth('syncs', now, before)
        : null,
  },
  unsyncedPolls: {
    derive: (now, before) =>
      growth('syncs', now, before) === 0 && now.syncs !== 0 && now.role !== 'observer'
        ? Number(before.unsyncedPolls) + Number(growth('indexAtPoll', now, before) > 0)
        : 0,
  },
  obstacle: { derive: ({ unsyncedPolls }) => (Number(unsyncedPolls) >= UNSYNCED_POLLS ? 'stuck' : null) },
};

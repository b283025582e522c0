import type { Rules } from '#lib/consensus/readings/rules.ts';
import { isStrings } from '#lib/consensus/readings/statement.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';

/** The upper half of a timestamp counts seconds. */
const secondsOf = (timestamp: FieldValue | undefined): number =>
  Math.floor(Number(timestamp ?? Number.NaN) / 2 ** 32);

/** Response to `replSetGetStatus`: how far the slowest of the members that run is behind. */
export const lag: Rules<'writeTimes'> = { writeTimes: { strings: 'members[?state=2].optimeDate' } };

/** Responses to `serverStatus` and `dbStats`. */
export const usage: Rules<
  'connections' | 'spareConnections' | 'oldestEntry' | 'newestEntry' | 'isOplogFull'
> = {
  version: { json: 'server.version' },
  connections: { json: 'server.connections.current' },
  spareConnections: { json: 'server.connections.available' },
  oldestEntry: { json: 'server.oplog.earliestOptime' },
  newestEntry: { json: 'server.oplog.latestOptime' },
  // The oplog of a new replica set is short only because it has room left.
  isOplogFull: {
    derive: ({ oldestEntry }, before) =>
      before.isOplogFull === true || secondsOf(oldestEntry) > secondsOf(before.oldestEntry),
  },
  limits: {
    resources: [
      { resource: 'disk', used: { json: 'disk.fsUsedSize' }, allowed: { json: 'disk.fsTotalSize' } },
      {
        resource: 'connections',
        used: { field: 'connections' },
        allowed: {
          derive: ({ connections, spareConnections }) => Number(connections) + Number(spareConnections),
        },
      },
      {
        resource: 'oplog',
        used: {
          derive: ({ writeTimes, writtenAt }) =>
            Math.max(
              0,
              ...(isStrings(writeTimes) ? writeTimes : []).map(
                (at) => (Number(writtenAt) - Number(at)) / 1000,
              ),
            ),
        },
        allowed: {
          derive: ({ role, isOplogFull, oldestEntry, newestEntry }) =>
            role === 'leader' && isOplogFull === true
              ? secondsOf(newestEntry) - secondsOf(oldestEntry)
              : null,
        },
      },
    ],
  },
};

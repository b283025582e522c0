import type { Call, Library } from './partitions.ts';

/** The log of the controllers' quorum (KIP-595). */
export const LOG = { name: '__cluster_metadata', id: '00000000-0000-0000-0000-000000000001' };
/** The leader gives up if a majority doesn't fetch for 1.5 times `controller.quorum.fetch.timeout.ms`: 3 s by default. */
const FETCHES_MS = 3000;

/** The view of the quorum's leader. Other controllers refuse, and brokers forward the request to the leader. */
export const describeQuorum = async (library: Library, call: Call) => {
  const { errorCode, topics, nodes } = await call(library.describeQuorumV2.api, [
    { topicName: LOG.name, partitions: [{ partitionIndex: 0 }] },
  ]);
  const log = topics[0]?.partitions[0];
  return { error: errorCode === 0 ? (log?.errorCode ?? 0) : errorCode, log, nodes };
};

type Log = NonNullable<Awaited<ReturnType<typeof describeQuorum>>['log']>;

/** The status of the active controller. */
export const leaderStatus = (log: Log) => {
  const { leaderId, leaderEpoch, highWatermark } = log;
  const replicas = [...log.currentVoters, ...log.observers];
  const own = replicas.find(({ replicaId }) => replicaId === leaderId);
  const heardMs = (at: bigint): number | null =>
    own === undefined || at < 0n ? null : Math.max(0, Number(own.lastFetchTimestamp - at));
  return {
    role: 'leader',
    nodeId: String(leaderId),
    leaderId,
    leaderEpoch,
    voters: log.currentVoters.map(({ replicaId }) => replicaId),
    // Both point behind the last record.
    committedOffset: highWatermark - 1n,
    lastOffset: own === undefined ? null : own.logEndOffset - 1n,
    replicas: replicas
      .filter((replica) => replica !== own)
      .map(({ replicaId, logEndOffset, lastFetchTimestamp }) => {
        const lastFetchMs = heardMs(lastFetchTimestamp);
        return {
          replicaId,
          lastOffset: logEndOffset - 1n,
          lastFetchMs,
          fetches: lastFetchMs !== null && lastFetchMs < FETCHES_MS,
        };
      }),
  };
};

/** The status of any voter, as the active controller sees it; null: it has stopped fetching. */
export const voterStatus = (log: Log, id: number): object | null => {
  const status = leaderStatus(log);
  const { leaderId, leaderEpoch, replicas } = status;
  if (id === leaderId) return status;
  const follows = replicas.some(({ replicaId, fetches }) => replicaId === id && fetches);
  return follows ? { role: 'controller', leaderId, leaderEpoch } : null;
};

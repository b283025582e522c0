import type { StatedPeer, Statement } from '#lib/consensus/readings/statement.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import { POLICIES } from '../leader/leadership-policy.ts';
import type { ViewOptions } from '../view.ts';

/** Members don't report their election timeout, and it may be much longer than the one that we assume. */
const LONGEST_ELECTION_MS: Ms = 30_000;

/** A member may run on for most of our interval after its last heartbeat, and its last message takes time too. */
const IN_FLIGHT_MS: Ms = 2000;

/** How long a member may follow a leader that has stopped. Without elections, it may do so for ever. */
const followsSilentMs = (
  { leadership, electionTimeoutMs, peerSilenceMs }: ViewOptions,
  refuses: boolean,
): Ms => {
  const { followsStopped } = POLICIES[leadership];
  if (followsStopped === 'election-timeout')
    return Math.max(2 * electionTimeoutMs, refuses ? LONGEST_ELECTION_MS : 0);
  return followsStopped === 'peer-timeout' ? peerSilenceMs : Infinity;
};

/**
 * Whether a member's report about another one proves that it was alive after we last heard from it.
 * @param refuses whether its port is closed, which takes stronger proof to outweigh than silence does
 */
export const provesLife = (
  { peers, leader, observedAt }: Statement,
  node: NodeId,
  heardAt: Ms,
  options: ViewOptions,
  refuses = false,
): boolean => {
  const reports = peers.filter(({ id }) => id === node);
  const provenUntil = (peer: StatedPeer): Ms =>
    peer.observedAt -
    (options.timesPeers === true && peer.lastHeardMs !== null
      ? peer.lastHeardMs + IN_FLIGHT_MS
      : options.peerSilenceMs);
  if (reports.some((peer) => peer.up === true && provenUntil(peer) >= heardAt)) return true;
  if (reports.some((peer) => peer.up === false && peer.observedAt >= heardAt)) return false;
  return leader === node && observedAt >= heardAt + followsSilentMs(options, refuses);
};

/** Whether the reports of its peers since we last heard a node agree that they don't hear it either. */
export const areMissing = (statements: readonly Statement[], node: NodeId, heardAt: Ms): boolean => {
  const reports = statements
    .flatMap(({ peers }) => peers)
    .filter(({ id, observedAt }) => id === node && observedAt > heardAt);
  return reports.some(({ up }) => up === false) && !reports.some(({ up }) => up === true);
};

/**
 * The statements whose word that a node lives counts. A member that is cut off may list its peers as connected for a long time,
 * so it can't outweigh those that miss the node, unless it says when it last heard it, or has noticed that it lost all of them.
 */
export const witnessesOf = (
  statements: readonly Statement[],
  node: NodeId,
  heardAt: Ms,
): readonly Statement[] => {
  const doubters = statements.filter((each) => areMissing([each], node, heardAt));
  return statements.filter(
    ({ role, peers }) =>
      role !== 'candidate' ||
      peers.some(({ id, lastHeardMs }) => id === node && lastHeardMs !== null) ||
      doubters.every((doubter) => peers.some(({ id, up }) => id === doubter.node && up === false)),
  );
};

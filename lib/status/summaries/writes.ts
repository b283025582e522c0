import { effectOf, findingsIn } from '#lib/model/clusters/finding.ts';
import type { Judged } from '#lib/model/clusters/finding.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import type { ClusterRowDto, NodeRowDto } from '#lib/status/schema.ts';

/** `expected`: nothing speaks against them, but no write check has shown it. */
export type Writes = 'confirmed' | 'expected' | 'doubtful' | 'partly' | 'failing' | 'unknown';

/** Whether a cluster accepts writes; null: it has no quorum and no leader, and its writes aren't checked. */
export const writesOf = (
  {
    verdict,
    quorum,
    leader,
    writeMs,
  }: Pick<ClusterRowDto, 'quorum' | 'leader' | 'writeMs'> & { readonly verdict: Judged },
  nodes: ReadonlyMap<string, Pick<NodeRowDto, 'state' | 'flags'>>,
): Writes | null => {
  if (quorum === null && leader === null && writeMs === undefined) return null;
  const effect = effectOf(verdict);
  if (effect === 'stops-writes') return 'failing';
  if (effect === 'stops-some-writes') return 'partly';
  if (effect === 'hides') return 'unknown';
  // The last write may be from before a failure that hasn't become a verdict yet.
  const { stopsWithoutLeader, stopsWithoutQuorum } = QUORUM[quorum?.rule ?? 'majority'];
  const own = nodes.get(leader?.node ?? '');
  const isLeaderSilent =
    own?.state === 'down' || (own?.state === 'suspect' && !own.flags.includes('withheld'));
  const isDoubtful =
    (stopsWithoutLeader && leader !== null && (leader.state !== 'one' || isLeaderSilent)) ||
    (stopsWithoutQuorum &&
      quorum !== null &&
      quorum.margin.pessimistic < 0 &&
      !QUORUM[quorum.rule].hasSentinels) ||
    findingsIn(verdict).some(({ kind }) => kind === 'replicas-awaited');
  if (isDoubtful) return 'doubtful';
  return writeMs === undefined ? 'expected' : 'confirmed';
};

import type { ClusterState, ClusterStatus } from '#lib/events/projection.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Facts, PlainMember } from './findings/facts.ts';
import { judge } from './verdict/verdict.ts';
import { unreadableIn } from './view/readability.ts';

const failedShareOf = ({ state, condition }: PlainMember): number =>
  state === 'down' ? 1 : condition?.kind === 'errors' ? condition.share : 0;

/** The status of a group without consensus. @param liveness absent: nothing is known of why nodes fail */
export const plainGroup = (
  name: string,
  system: string,
  nodes: readonly PlainMember[],
  before: ClusterStatus | null,
  now: Ms,
  {
    liveness = () => ({ state: 'up', withheld: false }),
    dependencies,
    isDiscovered,
    clues,
  }: Partial<Pick<Facts, 'liveness' | 'dependencies' | 'isDiscovered' | 'clues'>> = {},
): ClusterStatus => {
  const failedShare = nodes.reduce((least, node) => Math.min(least, failedShareOf(node)), 1);
  const cluster: ClusterState = {
    id: name,
    name,
    system,
    protocol: 'none',
    leader: null,
    quorum: null,
    members: nodes.map(({ node, readError }) => ({
      node,
      membership: 'observer',
      role: 'peer',
      nativeRole: null,
      term: null,
      leader: null,
      agrees: null,
      readError,
    })),
    brokenLinks: [],
    ...(failedShare > 0 && failedShare < 1 ? { failedShare } : {}),
  };
  return judge({
    cluster,
    nodes,
    liveness,
    unreadable: unreadableIn(cluster, liveness),
    view: null,
    isDiscovered,
    dependencies,
    clues,
    before,
    now,
  });
};

import type { Fields } from '#lib/model/clusters/fields.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';

import { isSetAside } from '../members/set-aside.ts';
import type { ClusterSnapshot } from '../view.ts';
import type { Checked } from './check-log.ts';

/**
 * Whether a member can't be expected to pass a check: it is away or set aside, or a read lacks the leader that it needs.
 * @param isOwnWord whether it reports the failure itself, which shows that it isn't away
 */
export const isExplained = (
  view: ClusterSnapshot,
  node: NodeId,
  { outcome, isTurnedAway = false }: Checked,
  isOwnWord: boolean,
): boolean => {
  const { state, withheld } = view.liveness(node);
  const isSilent = withheld || (state !== 'up' && state !== 'recovering');
  if (isOwnWord || isTurnedAway ? state === 'down' : isSilent) return true;
  if (isSetAside(view, node)) return true;
  if (outcome !== 'failed' || !view.hasQuorum) return false;
  const { leader, writes } = view;
  return (
    (leader.state !== 'one' && !(isOwnWord && leader.state === 'unknown')) ||
    (isOwnWord && writes.refusal !== null)
  );
};

/** Whether a member or its leader reports something that would keep a read waiting. */
export const reportsTrouble = (
  { stalled, leader }: ClusterSnapshot,
  known: (node: NodeId) => Fields,
  node: NodeId,
): boolean =>
  stalled ||
  [known(node), known(leader.node ?? node)].some(
    ({ isServing, storageError }) => isServing === false || typeof storageError === 'string',
  );

import { isStrings, text } from '#lib/consensus/readings/statement.ts';
import { IDLE } from '#lib/consensus/readings/states.ts';
import type { ListedState } from '#lib/consensus/readings/states.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';
import { asWords } from '#lib/model/clusters/member-state.ts';
import type { StateSeen } from '#lib/model/clusters/member-state.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { isMembers, isPeers, statesIn } from '#lib/model/clusters/reading.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';

const WITHOUT_MASTER: ListedState = {
  ...IDLE,
  is: 'deliberate',
  meaning: 'state.redis.no-master',
  remedy: 'next.redis.promote',
};

const isReplica = ({ role }: Fields): boolean => role === 'follower' || role === 'learner' || role === 'peer';

/** A replica that is behind by design, as one that reads an archive, is behind no member if it leads. */
const asLeader = (seen: StateSeen): StateSeen =>
  seen.state?.mayLast === true ? { ...seen, state: { ...seen.state, advances: true } } : seen;

/**
 * Decides what a replica's master means for its cluster. The replica can't, because it doesn't know the other members.
 * - Normally the master is a member, and the replica just follows it.
 * - If all members are replicas and the master is none of them, the cluster is a standby of another one. This replica leads it.
 * - But if that outside master has never answered, or sentinels still wait for it, the cluster has lost its master.
 */
export const withOutsideMaster = (
  reading: Reading,
  members: readonly { readonly node: NodeId }[],
  { known, resolve }: { known(node: NodeId): Fields; resolve(id: string): NodeId },
): Reading => {
  const { fields } = reading;
  // A replica that only reads an archive names that.
  const master = text(fields.leader) ?? (isStrings(fields.sources) ? fields.sources[0] : null) ?? null;
  if (!isReplica(fields) || master === null) return reading;
  const changed = (changes: Fields): Reading => ({ ...reading, fields: { ...fields, ...changes } });
  const sentinels = members.map(({ node }) => known(node)).filter(({ role }) => role === 'sentinel');
  const isOutside = members.every(
    ({ node }) =>
      node !== resolve(master) &&
      (node === reading.node || isReplica(known(node)) || known(node).role === 'sentinel'),
  );
  if (isOutside && sentinels.length === 0 && fields.sources != null)
    return changed({
      role: 'leader',
      leader: null,
      // That it doesn't replicate is reported for the whole standby.
      states: statesIn(fields.states)
        .filter(({ state }) => state?.is !== 'symptom')
        .map(asLeader),
      standby: null,
    });
  const own = { sources: null, runningSources: null };
  const isHeard = sentinels.some(
    ({ peers }) => isPeers(peers) && peers.some(({ id, up }) => id === master && up === true),
  );
  if (!isOutside || isHeard || fields.standby !== 'detached') return changed(own);
  // Sentinels learn of replicas only from the master.
  const isListed = sentinels.some(
    ({ members: listed }) => isMembers(listed) && listed.some(({ id }) => resolve(id) === reading.node),
  );
  const states = [{ words: asWords(`master_host: ${master}`), state: WITHOUT_MASTER }];
  return changed({ ...own, states, standby: isListed ? 'detached' : 'unfit' });
};

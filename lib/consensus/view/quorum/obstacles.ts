import type { Fields } from '#lib/model/clusters/fields.ts';
import type { StateSeen } from '#lib/model/clusters/member-state.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import type { Ms } from '#lib/model/time.ts';

import type { ClientEvidence } from '../clients/client-checks.ts';
import { divergenceOf } from '../log/divergence.ts';
import { isBelowRequired, LAST_WRITE_MS } from '../log/member-numbers.ts';
import { isSetAside } from '../members/set-aside.ts';
import type { ClusterSnapshot } from '../view.ts';
import { seemsCutOff, withCutOff } from './reach.ts';

const OBSTACLES = ['stuck', 'passive', 'diverged', 'disputed', 'behind', 'cut-off', 'unread'] as const;
/**
 * Why a member that responds can't be counted on. One that is `stuck` stores or serves nothing; one that is `passive` wouldn't
 * act on a failure. The data of one that is `disputed` differs from that of another, and either may be right.
 */
export type MemberObstacle = (typeof OBSTACLES)[number];

/** Some members' positions are known only through the leader, and so are a few seconds old. */
const BEHIND_MS: Ms = 5000;
/** Any member is behind for a moment after its restart, or during a burst of writes. */
const LASTING_MS: Ms = 5000;

type Known = (node: NodeId) => Fields;

/** For the states without a vote, the worst first. */
const OBSTACLE_OF_STATE = [
  ['fault', 'stuck'],
  ['deliberate', 'passive'],
  ['passing', 'behind'],
  ['symptom', 'cut-off'],
] as const;

/** Why a member doesn't count, by its own word. */
const reportedObstacle = (view: ClusterSnapshot, known: Known, node: NodeId): MemberObstacle | undefined => {
  const states = view.outlook.statedBy.get(node)?.states ?? [];
  const worst = OBSTACLE_OF_STATE.find(([is]) =>
    states.some(({ state }) => state?.is === is && !state.votes),
  )?.[1];
  const serves = ({ state }: StateSeen): boolean => state?.serves === true;
  // While a leader is missing, nobody has anything to replicate.
  const isFed =
    view.leader.state !== 'none' || !view.hasQuorum || QUORUM[view.writes.quorum.rule].hasLeader !== 'always';
  const fallsBehind =
    states.some(({ state }) => state?.advances === false && (isFed || state.is !== 'symptom')) &&
    !isSetAside(view, node);
  return (
    OBSTACLES.find((each) => each === known(node).obstacle) ??
    (worst === 'stuck' && states.every(serves) ? 'passive' : worst) ??
    (fallsBehind ? 'behind' : undefined)
  );
};

/** Whether the system's own limit on lag keeps a member from taking over. */
const lacksRequiredIndex = ({ members, leader }: ClusterSnapshot, known: Known, node: NodeId): boolean => {
  // What a leader has required still holds after it has failed.
  const leaders = leader.node === null ? members.map((each) => each.node) : [leader.node];
  return leaders.some((each) => isBelowRequired(known(node), known(each)));
};

const isBehind = ({ members, readingMs }: ClusterSnapshot, node: NodeId): boolean => {
  const own = members.find((each) => each.node === node);
  return (
    own?.isLagging === true ||
    (own?.lagMs ?? 0) >= BEHIND_MS + readingMs ||
    (own?.writeLagMs ?? 0) > LAST_WRITE_MS ||
    own?.truncation != null
  );
};

const hasBrokenLink = ({ cluster }: ClusterSnapshot, node: NodeId): boolean =>
  cluster.brokenLinks.some(({ from, to, by }) => by === 'member' && (from === node || to === node));

/** The requests of all members hang while their leader does, so a follower is only blamed if the leader serves. */
const failsByItself = (
  view: ClusterSnapshot,
  { failing, members }: ClientEvidence,
  node: NodeId,
): boolean => {
  const { leader, outlook, hasQuorum } = view;
  if (failing.get(node)?.outcome !== 'failed') return false;
  const hasLostPeers = outlook.statedBy.get(node)?.role === 'candidate' || hasBrokenLink(view, node);
  if (hasLostPeers && hasQuorum) return false;
  if (leader.node === null || leader.node === node) return true;
  const doesLeaderFail = failing.has(leader.node) || members.get(leader.node)?.outcome === 'failed';
  return outlook.statedBy.has(leader.node) && !doesLeaderFail;
};

/** Decides whether a member counts, for the margin and for ok-to-stop; null: it does. */
export const obstacleOf = (
  view: ClusterSnapshot,
  known: Known,
  clients: ClientEvidence,
  node: NodeId,
): MemberObstacle | null => {
  const stated = view.outlook.statedBy.get(node);
  if (failsByItself(view, clients, node)) return 'stuck';
  if (stated === undefined || stated.role === 'unknown') return 'unread';
  if (typeof known(node).storageError === 'string') return 'stuck';
  const reported = reportedObstacle(view, known, node);
  if (reported !== undefined) return reported;
  if (seemsCutOff(view.cluster, view.outlook.statedBy, stated) || clients.failing.has(node)) return 'cut-off';
  if (stated.followsUnknown || view.outlook.groups?.lacksReportOf(node) === true) return 'unread';
  if (isSetAside(view, node)) return null;
  if (isBehind(view, node) || lacksRequiredIndex(view, known, node)) return 'behind';
  const hasUnknownState = stated.states?.some(({ state }) => state === null) === true;
  return divergenceOf(view, known, node) ?? (hasUnknownState ? 'unread' : null);
};

/**
 * Whether nothing shows that a member still takes part: it doesn't report, and the others don't say that they hear it. Their
 * word isn't enough if its requests hang, because their connections to a frozen process may stay open.
 */
const lacksEvidence = (
  { leader, outlook: { statedBy }, liveness }: ClusterSnapshot,
  node: NodeId,
): boolean => {
  if (leader.state !== 'one' || leader.node === node || (statedBy.get(node)?.role ?? 'unknown') !== 'unknown')
    return false;
  const { withheld, accepts } = liveness(node);
  if (withheld) return accepts === true;
  return statedBy.get(leader.node ?? '')?.peers.some(({ id, up }) => id === node && up === true) !== true;
};

/** Until a member has responded at all, its silence is for the failure detector to judge. */
const hasResponded = ({ cluster }: ClusterSnapshot, known: Known, node: NodeId): boolean =>
  Object.keys(known(node)).length > 0 ||
  cluster.members.some((each) => each.node === node && (each.readError ?? 'timeout') !== 'timeout');

/** Whether an obstacle counts against the margin once it lasts. During an election, all members seem cut off. */
const lowersMargin = (
  view: ClusterSnapshot,
  known: Known,
  node: NodeId,
  obstacle: MemberObstacle,
): boolean => {
  if (obstacle === 'unread') return hasResponded(view, known, node) && lacksEvidence(view, node);
  if (obstacle !== 'cut-off') return true;
  // The votes account for the links that are reported, and a member that lacks only some may still help.
  return (view.leader.state === 'one' || !view.hasQuorum) && !hasBrokenLink(view, node);
};

/** Follows which members have had an obstacle for a while, so that the margin leaves out what ok-to-stop does. */
export const createUncounted = () => {
  /** Since when each member has had obstacles. `index` is the commit index, or the time of the leader's last write, when the last one began. */
  const fell = new Map<
    NodeId,
    { readonly at: Ms; readonly index: unknown; readonly obstacle: MemberObstacle }
  >();
  return (
    nodes: readonly NodeId[],
    view: ClusterSnapshot,
    known: Known,
    clients: ClientEvidence,
  ): ReadonlyMap<NodeId, MemberObstacle> => {
    const written = view.leader.node === null ? undefined : known(view.leader.node).writtenAt;
    const now = { at: view.outlook.at, index: view.commit?.index ?? written };
    const uncounted = new Map<NodeId, MemberObstacle>();
    for (const node of fell.keys()) if (!nodes.includes(node)) fell.delete(node);
    for (const node of nodes) {
      const obstacle = obstacleOf(view, known, clients, node);
      if (obstacle === 'stuck' || obstacle === 'passive') uncounted.set(node, obstacle);
      // Only evidence that it takes part, or a new start, ends the wait. One late response doesn't.
      // Once a broken link is repaired, its members get the usual time to find each other.
      const isUnlinked = obstacle === 'cut-off' && hasBrokenLink(view, node);
      if (obstacle === null || isUnlinked || view.liveness(node).state === 'down') fell.delete(node);
      if (obstacle === null || !lowersMargin(view, known, node, obstacle)) continue;
      const last = fell.get(node);
      // One that is back gets the usual time to catch up.
      const at = obstacle === 'behind' ? now.at : (last?.at ?? now.at);
      const since = last?.obstacle === obstacle ? last : { ...now, at, obstacle };
      fell.set(node, since);
      // In an idle log, some systems never count the last few entries as applied.
      const isCertain =
        obstacle !== 'behind' ||
        since.index !== now.index ||
        reportedObstacle(view, known, node) === 'behind' ||
        lacksRequiredIndex(view, known, node) ||
        view.members.some((each) => each.node === node && each.isLagging === true);
      if (isCertain && now.at - since.at >= LASTING_MS) uncounted.set(node, obstacle);
    }
    return uncounted;
  };
};

export type Uncounted = ReturnType<typeof createUncounted>;

/** Lowers the margin to what the other members leave, but not below 0: whether writes fail needs evidence of its own. */
export const withoutMembers = (
  seen: ClusterSnapshot,
  uncounted: ReadonlyMap<NodeId, MemberObstacle>,
): ClusterSnapshot => {
  if (uncounted.size === 0) return seen;
  const view = { ...seen, cluster: withCutOff(seen.cluster, (node) => uncounted.get(node) === 'cut-off') };
  const { writes, cluster, outlook, liveness } = view;
  /** Infinity if no member is left out: the outlook is stricter than the margin, which would then blame a member for that. */
  const leftWith = (...counted: MemberObstacle[]): number => {
    const isLeftOut = (node: NodeId): boolean => {
      const obstacle = uncounted.get(node);
      return obstacle !== undefined && !counted.includes(obstacle);
    };
    if (!uncounted.keys().some(isLeftOut)) return Infinity;
    return Math.max(
      0,
      outlook.marginWith((node) => !isLeftOut(node) && liveness(node).state !== 'down'),
    );
  };
  // Nothing shows which of the disputed members is at fault, so they keep their votes. One that we can't read may well help.
  const [atBest, atWorst] = [leftWith('disputed', 'unread'), leftWith('disputed')];
  const { optimistic, pessimistic } = writes.quorum.margin;
  if (atBest >= optimistic && atWorst >= pessimistic) return view;
  const margin = { optimistic: Math.min(optimistic, atBest), pessimistic: Math.min(pessimistic, atWorst) };
  const quorum = { ...writes.quorum, margin };
  return {
    ...view,
    cluster: { ...cluster, quorum },
    writes: { ...writes, quorum, limit: atBest === 0 && optimistic > 0 ? 'uncounted' : writes.limit },
  };
};

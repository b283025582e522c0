import type { NodeId } from '#lib/model/clusters/node.ts';
import { faultIn } from '#lib/model/clusters/stated-fault.ts';
import type { Ms } from '#lib/model/time.ts';

import { isBroken } from '../view/clients/client-checks.ts';
import { lastedMs } from './facts.ts';
import type { ReportedFacts } from './facts.ts';
import { about } from './kind.ts';
import type { Evidence } from './kind.ts';
import { lacksVotes } from './votes.ts';

/** Long enough for the error to have come again. */
const REPEATED_MS: Ms = 2000;
/** A member may work on for this long after its last heartbeat. */
const LAST_INTERVAL_MS: Ms = 2000;
/** MySQL's words if it has no room for the temporary table of a query. */
const TABLE_FULL = /^The table '.*#sql.*' is full/;

/** The leader. While it is unknown, that is the last one, unless it has stepped down or is in maintenance. */
export const presumedLeader = ({ view, liveness }: ReportedFacts): NodeId | null => {
  const { leader, lastLeader, outlook } = view;
  if (leader.state !== 'unknown' || lastLeader === null) return leader.node;
  return outlook.statedBy.has(lastLeader) || liveness(lastLeader).isMaintained === true ? null : lastLeader;
};

/** The members that clients can't do without and that are affected; none: the writes don't depend on those that are. */
const neededAmong = (facts: ReportedFacts, isAffected: (node: NodeId) => boolean): NodeId[] => {
  const { clients, view, nodes, liveness, known, standby } = facts;
  if (clients === undefined || standby != null || view.hasUnseenWrites || lacksVotes(facts)) return [];
  const left = nodes.map(({ node }) => node).filter((node) => liveness(node).state !== 'down');
  const affected = left.filter(isAffected);
  const leader = presumedLeader(facts);
  const isNeeded = (node: NodeId): boolean => {
    if (clients.writers === 'each')
      return (
        view.writes.rules.shards?.some(({ writer }) => writer === node) ?? affected.length === left.length
      );
    if (clients.writers === 'leader' && leader !== null) return node === leader;
    // The others pass writes on to the leader, unless they can't reach it either.
    return (
      affected.length === left.length ||
      (node === leader && left.every((other) => other === node || known?.(other).obstacle === 'cut-off'))
    );
  };
  return affected.filter((node) => isNeeded(node) && liveness(node).isMaintained !== true);
};

/** Whether we have long been unable to reach a member, and nothing shows that clients do. */
const isOutOfReach = (facts: ReportedFacts, node: NodeId): boolean => {
  const { clients, liveness, before, view, now, isProbedAtClientPort } = facts;
  const { state, withheld, isWitnessed, isUnreachable, silentSince } = liveness(node);
  // Neither our restart nor our delays end what was found.
  const wasFound =
    state === 'suspect' &&
    before?.findings?.some(
      ({ kind, subjects }) => kind === 'writer-unreachable' && subjects.includes(node),
    ) === true;
  if ((isUnreachable !== true && !wasFound) || (withheld && isWitnessed === true)) return false;
  const check = clients?.members.get(node);
  // Where clients use another port, only the check of that port tells.
  if (isProbedAtClientPort !== true) return check?.outcome === 'failed' || check?.outcome === 'unreachable';
  // Only the heartbeat fails if a new client has been served since.
  const isServed = check?.outcome === 'ok' && check.error === undefined;
  return !isServed || now - (view.outlook.at - check.sentAt) < (silentSince ?? -Infinity) + LAST_INTERVAL_MS;
};

const hasWriteResult = ({ clients }: ReportedFacts): boolean =>
  clients?.write != null && !isBroken(clients.write);

/**
 * The members that clients must reach to write, and that we can't. That their peers hear them says nothing about clients, since
 * a firewall may let only the peers through. A write check decides this by itself.
 */
export const unreachableWriters = (facts: ReportedFacts): Evidence | null =>
  hasWriteResult(facts) ? null : about(neededAmong(facts, (node) => isOutOfReach(facts, node)));

/** A leader that takes new connections and answers none, and that nobody else hears. No firewall does that. */
export const hangingLeader = (facts: ReportedFacts): Evidence | null => {
  const { clients, liveness, isProbedAtClientPort } = facts;
  if (clients?.writers !== 'leader' || isProbedAtClientPort !== true) return null;
  const hangs = (node: NodeId): boolean =>
    liveness(node).accepts === true && !liveness(node).withheld && isOutOfReach(facts, node);
  const subjects = neededAmong(facts, hangs);
  return subjects.length === 0 ? null : { subjects, error: 'no answer in time' };
};

/** The members that clients write to, and whose status fails for a reason that is likely to fail writes, too. */
export const ailingWriters = (facts: ReportedFacts): Evidence | null => {
  const { cluster, clients, view, isProbedAtClientPort } = facts;
  if (hasWriteResult(facts) || view.everRead === 0 || lastedMs(facts, 'unread') < REPEATED_MS) return null;
  const errorOf = (node: NodeId): string =>
    cluster.members.find((each) => each.node === node)?.readError ?? '';
  const isAiling = (node: NodeId): boolean => {
    const fault = faultIn(errorOf(node));
    if (fault === 'disk-full' || TABLE_FULL.test(errorOf(node))) return true;
    // The port for clients often has the same certificate. Where that is known, it is an outage.
    const check = clients?.members.get(node);
    const isServing = check?.outcome === 'ok' && check.did === 'read';
    return fault === 'certificate-expired' && isProbedAtClientPort !== true && !isServing;
  };
  const subjects = neededAmong(facts, isAiling);
  const [first] = subjects;
  // The name of a temporary table differs each time.
  return first === undefined ? null : { subjects, error: errorOf(first).replace(/#sql\w+/, '#sql') };
};

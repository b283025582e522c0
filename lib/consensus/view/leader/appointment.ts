import type { Statement } from '#lib/consensus/readings/statement.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { compareTerm, sameTerm } from '#lib/model/clusters/term.ts';
import type { Term } from '#lib/model/clusters/term.ts';
import { message } from '#lib/messages/message.ts';

import { leadershipOf } from './claims.ts';
import type { Claim, Leadership, LeadershipInput } from './claims.ts';

interface Appointment {
  readonly node: NodeId;
  readonly term: Term;
}

const appointmentsBy = (statements: readonly Statement[]): Appointment[] =>
  statements.flatMap(({ leader, term }) =>
    leader === null || term === null ? [] : [{ node: leader, term }],
  );

const newestOf = (appointments: readonly Appointment[]): Appointment[] => {
  const newest = appointments.reduce<Term | null>(
    (best, { term }) => (best === null || compareTerm(term, best) > 0 ? term : best),
    null,
  );
  return appointments.filter(({ term }) => sameTerm(term, newest));
};

/**
 * The leader that voters appoint without having to lead or follow themselves. Every appointment has a new term, and a
 * majority decided on it. So a single voter that still knows the newest one is enough, unless the voters that we can't
 * read are a majority, which may have appointed another leader since.
 */
export const resolveAppointed = (input: LeadershipInput): Leadership => {
  const { fresh, voters, quorumSize, isAlive, last } = input;
  const byVoters = fresh.filter(({ node, isTorn }) => voters.includes(node) && !isTorn);
  const stated = appointmentsBy(byVoters);
  const remembered =
    last?.term == null || stated.length >= quorumSize ? [] : [{ node: last.node, term: last.term }];
  const newest = newestOf([...stated, ...remembered]);
  const named = [...new Set(newest.map(({ node }) => node))];
  const backersOf = (node: NodeId): number =>
    stated.filter((each) => each.node === node && sameTerm(each.term, newest[0]?.term ?? null)).length;
  const chosen =
    named.find((node) => backersOf(node) >= quorumSize) ?? (named.length === 1 ? named[0] : undefined);
  const unread = voters.filter(
    (voter) => isAlive(voter) && byVoters.every(({ node }) => node !== voter),
  ).length;
  const isHidden = unread > 0 && unread >= quorumSize;
  const claiming = fresh.filter(({ role, isTorn }) => role === 'leader' && !isTorn);
  // Without any voter, only the servers themselves can tell.
  const leader = voters.length === 0 && claiming.length === 1 ? claiming[0]?.node : chosen;
  const claims = claiming.map(({ node, term, isRepeated }): Claim => {
    const valid = node === leader && !isHidden;
    return {
      node,
      term,
      valid,
      overtaken: leader !== undefined && node !== leader,
      isRepeated: isRepeated && named.includes(node),
      why:
        node === leader
          ? isHidden
            ? message('claim.unconfirmed', { unread, voters: voters.length })
            : message('claim.appointed', { backers: backersOf(node), voters: voters.length })
          : leader === undefined
            ? message('claim.unappointed')
            : message('claim.replaced', { node: leader }),
    };
  });
  const isSilent = leader !== undefined && isAlive(leader) && fresh.every(({ node }) => node !== leader);
  const heard = byVoters.map(({ peers }) => peers.find(({ id }) => id === leader)?.up ?? null);
  // Voters keep naming a server for a while after they last heard from it.
  if (isSilent && heard.includes(true) && backersOf(leader) >= quorumSize)
    claims.push({
      node: leader,
      term: newest[0]?.term ?? null,
      valid: true,
      overtaken: false,
      isRepeated: true,
      why: message('claim.named', { backers: backersOf(leader), voters: voters.length }),
    });
  const mayLead = isSilent && !(heard.length > 0 && heard.every((isHeard) => isHeard === false));
  // Nobody replaces a server without voters.
  const isGone =
    voters.length === 0 &&
    last !== null &&
    !isAlive(last.node) &&
    fresh.every((server) => server.leader === last.node);
  return leadershipOf(claims, !isGone && (leader === undefined || isHidden || mayLead));
};

/** The member that holds the lock that decides who leads. A member that we can't read may hold it. */
export const resolveHolder = ({ fresh, voters, isAlive }: LeadershipInput): Leadership => {
  const claims = fresh
    .filter(({ role }) => role === 'leader')
    .map(({ node, term, leader, isRepeated }): Claim => {
      const valid = leader === node;
      const why = valid ? message('claim.lock') : message('claim.lock-passed', { node: leader });
      return { node, term, valid, overtaken: !valid, isRepeated, why };
    });
  const isUnread = voters.some((voter) => isAlive(voter) && fresh.every(({ node }) => node !== voter));
  return leadershipOf(claims, isUnread);
};

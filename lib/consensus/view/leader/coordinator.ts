import { message } from '#lib/messages/message.ts';
import { compareTerm } from '#lib/model/clusters/term.ts';
import type { Term } from '#lib/model/clusters/term.ts';

import { leadershipOf } from './claims.ts';
import type { Claim, Leadership, LeadershipInput } from './claims.ts';

/**
 * The leader of members that don't tell which of them vote. It steps down as soon as it has lost the majority, so its
 * claim needs no other proof than the newest term. If nobody claims to lead, a member that we can't read may do so: those
 * that vote soon become candidates without a leader, but one of them may only be cut off.
 */
export const resolveCoordinator = ({ fresh, voters }: LeadershipInput): Leadership => {
  const isOvertaken = (term: Term | null): boolean =>
    fresh.some((other) => term !== null && other.term !== null && compareTerm(other.term, term) > 0);
  const claims = fresh
    .filter(({ role }) => role === 'leader')
    .map(({ node, term, isRepeated }): Claim => {
      const overtaken = isOvertaken(term);
      const why = overtaken ? message('claim.old', { term: term?.text ?? null }) : message('claim.newest');
      return { node, term, valid: !overtaken, overtaken, isRepeated, why };
    });
  const candidates = fresh.filter(({ role }) => role === 'candidate').length;
  const isUnread = voters.some((voter) => fresh.every(({ node }) => node !== voter));
  return leadershipOf(claims, isUnread && candidates < Math.min(2, Math.max(1, fresh.length)));
};

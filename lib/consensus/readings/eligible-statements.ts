import type { NodeId } from '#lib/model/clusters/node.ts';

import type { Statement } from './statement.ts';

/** The statements that count for a group. */
export interface EligibleStatements {
  readonly counted: readonly Statement[];
  /** Those with another group id. */
  readonly foreign: readonly Statement[];
  /** Why the statements of other nodes don't count, verbatim. */
  readonly rejected: ReadonlyMap<NodeId, string>;
  /** The group's own id, if its members report it. */
  readonly groupId: string | null;
  /** Which node represents a member, by the member's own id. */
  readonly speakers: ReadonlyMap<string, NodeId>;
}

/** The group id that most members report. In a tie, the previous one if it is among them, otherwise the first. */
export const groupMeant = (ids: readonly string[], usual: string | null): string | null => {
  const count = (id: string): number => ids.filter((each) => each === id).length;
  return ids.reduce<string | null>(
    (best, id) => (best === null || count(id) > count(best) ? id : best),
    usual !== null && ids.includes(usual) ? usual : null,
  );
};

/** Before any member has responded. */
export const NO_STATEMENTS: EligibleStatements = {
  counted: [],
  foreign: [],
  rejected: new Map(),
  groupId: null,
  speakers: new Map(),
};

/**
 * Filters out foreign members. An address may belong to a member of another group, or to a member that we already
 * probe at another address; neither may add a vote. A node that represented a member before keeps doing so, so that
 * an address that alternates between members doesn't displace their own nodes.
 * @param before the result of the previous evaluation
 */
export const eligibleStatements = (
  fresh: readonly Statement[],
  before: EligibleStatements,
): EligibleStatements => {
  const groupId = groupMeant(
    fresh.flatMap((statement) => statement.groupId ?? []),
    before.groupId,
  );
  const rejected = new Map<NodeId, string>();
  const speakers = new Map<string, NodeId>();
  const own = fresh.filter((statement) => {
    if (statement.groupId === null || statement.groupId === groupId) return true;
    rejected.set(statement.node, `it is of group ${statement.groupId}, the others are of ${groupId}`);
    return false;
  });
  for (const { node, memberId } of own)
    if (memberId !== null && before.speakers.get(memberId) === node) speakers.set(memberId, node);
  const counted = own.filter(({ node, memberId }) => {
    if (memberId === null) return true;
    const speaker = speakers.get(memberId) ?? node;
    speakers.set(memberId, speaker);
    if (speaker !== node) rejected.set(node, 'this member is already probed at another address');
    return speaker === node;
  });
  const foreign = fresh.filter((statement) => !own.includes(statement));
  return { counted, foreign, rejected, groupId: groupId ?? before.groupId, speakers };
};

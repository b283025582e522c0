import { message } from '#lib/messages/message.ts';
import { effectOf, stopsWrites } from '#lib/model/clusters/finding.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';

import type { Facts } from './facts.ts';

/** Whether a maintenance, or a fault with an alert of its own, is why requests to a member fail. */
export const explainsGap = (facts: Facts, node: NodeId): boolean => {
  const { before, cluster, clients, uncounted, refusedLogins, liveness } = facts;
  const { state, withheld, isMaintained } = liveness(node);
  return (
    state !== 'up' ||
    withheld ||
    isMaintained === true ||
    (before !== null && (before.level === 'unknown' || stopsWrites(effectOf(before)))) ||
    [refusedLogins, uncounted, clients?.failing].some((each) => each?.has(node) === true) ||
    cluster.members.some((each) => each.node === node && each.readError !== null)
  );
};

/** Names the first request that tells us nothing, and counts the others. */
export const gapReason = ({ gaps = [] }: Facts): Text | null => {
  const [first] = gaps;
  if (first === undefined) return null;
  const { request, error } = first;
  return message('why.partly-unread', {
    request,
    nodes: gaps
      .flatMap((each) => (each.request === request ? each.node : []))
      .sort()
      .join(', '),
    error: error.replace(/\.$/, ''),
    more: new Set(gaps.map((each) => each.request)).size - 1,
  });
};

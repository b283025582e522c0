import type { NodeId, QuorumRule } from '#lib/model/clusters/node.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import { REFUSALS } from '#lib/model/clusters/write-refusal.ts';
import type { Refusal } from '#lib/model/clusters/write-refusal.ts';

import { otherPrimaries } from '../leader/split.ts';
import type { GroupQuorumInput } from './group-quorum.ts';

/** Which writes a cluster refuses, by the current reports of its members; null: none, as far as they say. */
export const refusalOf = (
  { rules, leader, statedBy, stateOf }: GroupQuorumInput,
  rule: QuorumRule,
): Refusal | null => {
  const read = [...statedBy.keys()];
  const ofAny = (writes: Refusal['writes']): Refusal | null => {
    const reason = read.map(rules.refusalOf).find((each) => each !== null && REFUSALS[each] === writes);
    return reason == null ? null : { reason, writes };
  };
  // Nothing tells which part of a split the clients use.
  const rivals = QUORUM[rule].isSelfDeclared ? otherPrimaries(leader.node, [...statedBy.values()]) : [];
  const writers =
    rules.shards?.map(({ writer }) => writer) ?? (leader.node === null ? read : [leader.node, ...rivals]);
  const isLiving = (node: NodeId): boolean => statedBy.has(node) || stateOf(node) !== 'down';
  const living = writers.filter(isLiving);
  const reasons = living.flatMap((node) => {
    const reason = statedBy.has(node) ? rules.refusalOf(node) : null;
    return reason !== null && REFUSALS[reason] === 'writer' ? [reason] : [];
  });
  const maySucceed = (node: NodeId): boolean => isLiving(node) && statedBy.get(node)?.standby !== 'unfit';
  // The other reasons of a dead master end with its failover, and are given time for that.
  const isShardLost = rules.shards?.some(
    ({ writer, replicas }) => !isLiving(writer) && !replicas.some(maySucceed),
  );
  const reason = isShardLost === true ? 'lostshard' : reasons[0];
  // A leader that we can't see may accept writes.
  if (reason !== undefined && reasons.length === living.length && leader.state !== 'unknown')
    return { reason, writes: 'all' };
  if (rules.shards !== null && (reason !== undefined || living.length < writers.length))
    return { reason: reason ?? 'shard', writes: living.length === 0 ? 'all' : 'some' };
  const { nodes = [], needed = 0 } = rules.confirming ?? {};
  if (nodes.filter((node) => stateOf(node) !== 'down').length < needed)
    return { reason: 'majority', writes: 'some' };
  return ofAny('all') ?? ofAny('some');
};

import { message } from '#lib/messages/message.ts';
import { findingIn } from '#lib/model/clusters/finding.ts';
import type { ImpactKind } from '#lib/model/clusters/finding.ts';
import type { Text } from '#lib/model/text.ts';

import type { Facts, Finding } from '../findings/facts.ts';
import type { Ranking } from './ranking.ts';

/** What a lost dependency does to a cluster. It doesn't make members die, so it explains no lost quorum. */
const CONSEQUENCES: readonly ImpactKind[] = [
  'all-down',
  'no-leader',
  'none-serving',
  'write-fails',
  'writes-stalled',
  'requests-fail',
];

/** Names a lost dependency, and says how it fails. */
export const lossOf = (
  { dependencies }: Facts,
  { dependency = '' }: Finding,
): { dependency: string; loss: string } => {
  const status = dependencies?.get(dependency) ?? null;
  if (status === null) return { dependency, loss: 'store' };
  if (findingIn(status, 'all-down') !== undefined) return { dependency, loss: 'down' };
  const isMajority = status.quorum?.rule === 'majority';
  return {
    dependency,
    loss: isMajority && findingIn(status, 'quorum-lost') !== undefined ? 'quorum' : 'writes',
  };
};

/** For a cluster that has stopped working because a dependency has; null: it hasn't, or for another reason. */
export const stoppedSentence = ({ impacts }: Ranking, facts: Facts): Text | null => {
  const [first] = impacts;
  const lost = impacts.find(({ kind }) => kind === 'dependency-lost' || kind === 'store-lost');
  if (first === undefined || lost === undefined || !CONSEQUENCES.includes(first.kind)) return null;
  const { name, quorum } = facts.cluster;
  const isReadOnly = first.kind === 'no-leader' && quorum?.rule === 'standby';
  const state = isReadOnly ? 'readonly' : first.kind === 'all-down' ? 'down' : 'writes';
  return message('verdict.dependency-stopped', { name, state, ...lossOf(facts, lost) });
};

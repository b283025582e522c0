import { message } from '#lib/messages/message.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';

import type { Facts } from '../findings/facts.ts';
import type { Evidence } from '../findings/kind.ts';
import { hasFinding } from '../findings/lookup.ts';
import type { FindingKind } from '../findings/registry.ts';
import type { RankedFindings } from './ranking.ts';
import { worded } from './wording.ts';
import type { Wording } from './wording.ts';

/** What a lost dependency does to a cluster. It doesn't make members die, so it explains no lost quorum. */
const CONSEQUENCES: readonly FindingKind[] = [
  'all-down',
  'no-leader',
  'none-serving',
  'write-fails',
  'writes-stalled',
  'requests-fail',
];

/** Names a lost dependency, and says how it fails. */
const lossOf = (
  { dependencies }: Facts,
  { dependency = '' }: Evidence,
): { dependency: string; loss: string } => {
  const status = dependencies?.get(dependency) ?? null;
  if (status === null) return { dependency, loss: 'store' };
  if (hasFinding(status, 'all-down')) return { dependency, loss: 'down' };
  const isMajority = status.quorum !== null && QUORUM[status.quorum.rule].isPlainMajority;
  return {
    dependency,
    loss: isMajority && hasFinding(status, 'quorum-lost') ? 'quorum' : 'writes',
  };
};

export const lostDependencyWording = (facts: Facts, evidence: Evidence): Wording =>
  worded(message('verdict.dependency-lost', { name: facts.cluster.name, ...lossOf(facts, evidence) }));

/** For a cluster that has stopped working because a dependency has; null: it hasn't, or for another reason. */
export const stoppedWording = ({ impacts }: RankedFindings, facts: Facts): Wording | null => {
  const [first] = impacts;
  const lost = impacts.find(({ kind }) => kind === 'dependency-lost' || kind === 'store-lost');
  if (first === undefined || lost === undefined || !CONSEQUENCES.includes(first.kind)) return null;
  const { name, quorum } = facts.cluster;
  const isReadOnly = first.kind === 'no-leader' && quorum !== null && QUORUM[quorum.rule].hasAgents;
  const state = isReadOnly ? 'readonly' : first.kind === 'all-down' ? 'down' : 'writes';
  return worded(message('verdict.dependency-stopped', { name, state, ...lossOf(facts, lost) }));
};

import { message } from '#lib/messages/message.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';

import type { Facts } from '../facts.ts';
import type { Evidence } from '../kind.ts';
import { hasFinding } from '../lookup.ts';
import { worded } from './wording.ts';
import type { Wording } from './wording.ts';

/** Names a lost dependency, and says how it fails. */
export const lossOf = (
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

import type { Group } from '#lib/consensus/group.ts';
import { message } from '#lib/messages/message.ts';
import { effectOf } from '#lib/model/clusters/finding.ts';

import { worstFirst } from './answer.ts';
import type { Answer, ClusterAnswer } from './answer.ts';

/** What becomes of a cluster that others need. */
interface Fate {
  readonly id: string;
  readonly answer: Answer;
  readonly margin: number | null;
  /** Whether it loses members, or needs a cluster that does. */
  readonly isTouched: boolean;
}

const isStopped = ({ status }: Group): boolean => {
  const verdict = status();
  return verdict !== null && effectOf(verdict) === 'stops-writes';
};

const limitedBy = (
  own: ClusterAnswer,
  { id: dependency, answer, margin, isTouched }: Fate,
): ClusterAnswer => {
  const name = own.id;
  if (answer === 'yes') {
    if (own.answer !== 'yes') return own;
    const assumption = own.assumesStore === true ? null : own.assumption;
    return margin !== null && own.margin !== null && margin < own.margin
      ? { ...own, assumption, margin, reason: message('stop.keeps-working', { name, margin }) }
      : { ...own, assumption };
  }
  if (worstFirst(own, { answer }) <= 0) return own;
  const reason = message(isTouched ? 'stop.also-stops' : 'stop.dependency-away', {
    name,
    dependency,
    answer,
  });
  return { ...own, answer, reason, margin: null, assumption: null };
};

/**
 * Follows `depends_on` in both directions: no member may stop while a dependency doesn't work, and a stop that costs a
 * dependency costs all that need it.
 * @param direct the answers of the clusters that lose a member
 * @param answerOf answers for any other cluster
 */
export const withDependencies = (
  direct: readonly ClusterAnswer[],
  groups: ReadonlyMap<string, Group>,
  answerOf: (group: Group) => ClusterAnswer,
): ClusterAnswer[] => {
  const given = new Map(direct.map((each) => [each.id, each]));
  const dependenciesOf = (id: string): readonly string[] => groups.get(id)?.plan.dependsOn ?? [];
  const changed = new Set(direct.filter((each) => each.changesNothing !== true).map(({ id }) => id));
  const isTouched = (id: string): boolean => changed.has(id) || dependenciesOf(id).some(isTouched);
  const limited = (own: ClusterAnswer): ClusterAnswer =>
    own.changesNothing === true ? own : dependenciesOf(own.id).map(fateOf).reduce(limitedBy, own);
  const fateOf = (id: string): Fate => {
    const group = groups.get(id);
    if (group === undefined) return { id, answer: 'unknown', margin: null, isTouched: false };
    const { answer, margin, nodes } = limited(given.get(id) ?? answerOf(group));
    // The only node of a job may always stop, but not if something needs it.
    const isGone = nodes.length === group.plan.members.length || isStopped(group);
    return { id, answer: isGone ? 'no' : answer, margin, isTouched: isTouched(id) };
  };
  const indirect = [...groups.values()].flatMap((group) => {
    const { id } = group.plan;
    if (given.has(id) || isStopped(group)) return [];
    const [worst] = dependenciesOf(id).filter(isTouched).map(fateOf).sort(worstFirst);
    return worst === undefined || worst.answer === 'yes'
      ? []
      : limitedBy({ ...answerOf(group), answer: 'yes' }, worst);
  });
  return [...direct.map(limited), ...indirect];
};

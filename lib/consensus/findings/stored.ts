import type { ClusterStatus } from '#lib/events/projection.ts';
import { findingsIn } from '#lib/model/clusters/finding.ts';
import type { Judged, ShownFinding } from '#lib/model/clusters/finding.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';

import { kindOf } from './registry.ts';

/** The findings of a verdict that tell why it is so, the best one first. */
export const causesIn = (verdict: Judged): ShownFinding[] =>
  findingsIn(verdict).filter((finding) => kindOf(finding)?.role === 'cause');

/** Whether a diagnosis may tell what is behind a finding. */
export const isSymptom = (finding: ShownFinding): boolean => {
  const kind = kindOf(finding);
  return kind?.role === 'cause' && kind.isSymptom === true;
};

/** Whether a finding is a cause that members state or show themselves. */
export const isDirect = (finding: Pick<ShownFinding, 'kind'>): boolean => {
  const kind = kindOf(finding);
  return kind?.role === 'cause' && kind.tell !== undefined;
};

/** What direct evidence says about one member; null: the finding is no such evidence. */
export const toldOf = (finding: ShownFinding, name: string): Text | null => {
  const kind = kindOf(finding);
  return (kind?.role === 'cause' ? kind.tell?.({ nodes: name, count: 1 }) : null) ?? null;
};

/** What an incident says of a finding that is over; null: nothing. */
export const recalled = (finding: Pick<ShownFinding, 'kind'>, name: string): Text | null => {
  const kind = kindOf(finding);
  return (kind?.role === 'impact' ? kind.recall?.(name) : null) ?? null;
};

/** Whether a finding is an impact whose sentence says why. */
export const namesCause = (finding: Pick<ShownFinding, 'kind' | 'reason'>): boolean => {
  const kind = kindOf(finding);
  return kind?.role === 'impact' && kind.namesCause?.(finding) === true;
};

/** What to do about a finding; null: nothing, or a maintenance explains it. */
export const nextStepFor = (
  finding: ShownFinding,
  { name, system }: Pick<ClusterStatus, 'name' | 'system'>,
  nameOf: (node: NodeId) => string = (node) => node,
): Text | null => {
  const { subjects, moreSubjects = 0, reason = '', dependency = '', isPlanned } = finding;
  const next = kindOf(finding)?.next;
  if (typeof next !== 'function' || isPlanned === true) return null;
  const nodes = [...subjects.map(nameOf), ...(moreSubjects > 0 ? [`+${moreSubjects}`] : [])].join(', ');
  return next({ name, system, nodes, count: subjects.length + moreSubjects, reason, dependency });
};

import type { ClusterStatus } from '#lib/events/projection.ts';
import { findingsIn } from '#lib/model/clusters/finding.ts';
import type { Judged, ShownFinding } from '#lib/model/clusters/finding.ts';
import type { Text } from '#lib/model/text.ts';

import type { Writers } from './one-writer.ts';
import { kindOf } from './registry.ts';
import { safeStep } from './safe-step.ts';
import type { NodeLookup } from './safe-step.ts';

/** The findings of a verdict that tell why it is so, the best one first. */
export const causesIn = (verdict: Judged): ShownFinding[] =>
  findingsIn(verdict).filter((finding) => kindOf(finding)?.role === 'cause' && finding.isEarlier !== true);

/** Whether the next step of a finding is only how to find its cause. */
export const isUnexplained = (finding: ShownFinding): boolean =>
  kindOf(finding)?.topic !== undefined && finding.state?.remedy === undefined;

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

const podsOf = ({ pods, subjects }: ShownFinding): ShownFinding['pods'] =>
  pods?.filter(({ node }) => subjects.includes(node));

/** What direct evidence says about its only subject; null: the finding is no such evidence. */
export const toldOf = (finding: ShownFinding, name: string): Text | null => {
  const kind = kindOf(finding);
  const { state, limit } = finding;
  return (
    (kind?.role === 'cause'
      ? kind.tell?.({ nodes: name, count: 1, state, limit, pods: podsOf(finding) })
      : null) ?? null
  );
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
  cluster: Writers & Pick<ClusterStatus, 'stoppable'>,
  nodeOf: NodeLookup = () => undefined,
): Text | null => {
  const { name, system } = cluster;
  const {
    subjects,
    moreSubjects = 0,
    reason = '',
    dependency = '',
    command = '',
    state,
    limit,
    isPlanned,
  } = finding;
  const { next, nextAmong, withoutStop } = kindOf(finding) ?? {};
  if (typeof next !== 'function' || isPlanned === true) return null;
  const better = nextAmong?.(cluster, subjects, nodeOf) ?? null;
  if (better !== null) return better;
  const names = subjects.map((id) => nodeOf(id)?.name ?? id);
  const nodes = [...names, ...(moreSubjects > 0 ? [`+${moreSubjects}`] : [])].join(', ');
  const params = {
    name,
    system,
    nodes,
    count: subjects.length + moreSubjects,
    reason,
    dependency,
    command,
    state,
    limit,
    pods: podsOf(finding),
  };
  if (withoutStop === undefined) return next(params);
  const otherwise = withoutStop(params);
  // The subjects that weren't stored can't be checked.
  if (moreSubjects > 0) return otherwise;
  return safeStep({ text: next(params), stops: subjects, otherwise }, [cluster], nodeOf);
};

import { kindOf } from '#lib/consensus/findings/registry.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import { findingsIn } from '#lib/model/clusters/finding.ts';
import type { Answer, InspectionName } from '#lib/model/evidence/evidence.ts';

/** The inspections that a person wants to see first, by the kind of a finding or else by its topic. */
const WANTED: Readonly<Record<string, readonly InspectionName[]>> = {
  requests: ['sessions', 'threads', 'slow', 'groups'],
  replication: ['replication', 'slots', 'groups', 'data'],
  election: ['members'],
  'connection-limit': ['connections'],
  'pool-full': ['connections', 'sessions'],
  'replica-held': ['sessions'],
  'disk-full': ['slots', 'storage'],
  'groups-behind': ['groups', 'data'],
};

/** Marks the answers that bear on what is wrong. The page shows these, and folds the others. */
export const withTelling = (answers: readonly Answer[], cluster: ClusterStatus): Answer[] => {
  const wanted = findingsIn(cluster).flatMap((finding) => {
    const names = WANTED[finding.kind] ?? WANTED[kindOf(finding)?.topic ?? ''] ?? [];
    const nodes = finding.subjects.length > 0 ? finding.subjects : [cluster.leader?.node ?? answers[0]?.node];
    return finding.effect === 'none' ? [] : names.map((name) => ({ name, nodes }));
  });
  // These are asked of one member for all.
  const isAbout = ({ inspection, node }: Answer): boolean =>
    wanted.some(
      ({ name, nodes }) =>
        name === inspection && (nodes.includes(node) || name === 'groups' || name === 'data'),
    );
  return answers.map((answer) =>
    answer.table !== undefined && isAbout(answer) ? { ...answer, isTelling: true } : answer,
  );
};

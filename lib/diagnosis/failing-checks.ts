import type { CheckFailure } from '#lib/model/clusters/check-failure.ts';
import type { ClusterStatus, DiagnosisStatus, NodeStatus, Projection } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { effectOf } from '#lib/model/clusters/finding.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';

import type { Cause, CauseKind } from './cause.ts';

/** Causes that the error of a probe can show by itself. */
const SHOWN: readonly CauseKind[] = [
  'errors',
  'rejected',
  'certificate',
  'dns',
  'disk-full',
  'restart',
  'crash-loop',
  'clock-skew',
];
const MAX_QUOTED = 2;

/** Whether a cause guesses at host, network or load, although its nodes answer or aren't known to have ever run. */
export const isGuess = ({ kind, subjects, others }: Cause, nodes: Projection['nodes']): boolean => {
  const known = (ids: readonly string[]): NodeStatus[] => ids.flatMap((id) => nodes.get(id) ?? []);
  const areAll = (ids: readonly string[], matches: (node: NodeStatus) => boolean): boolean =>
    known(ids).length > 0 && known(ids).every(matches);
  return (
    !SHOWN.includes(kind) &&
    (areAll(
      subjects,
      ({ failure, state }) => failure !== undefined && (failure.kind !== 'unreached' || state !== 'down'),
    ) ||
      // Those that are still starting look like the other side of a partition.
      areAll(others, ({ failure }) => failure?.kind === 'restarted'))
  );
};

/** Whether a cause says that nodes reject their checks, although they pass them again. Its evidence takes a while to fade. */
export const isOutdated = ({ kind, subjects }: Cause, nodes: Projection['nodes']): boolean =>
  kind === 'rejected' &&
  subjects.every((id) => nodes.get(id)?.state === 'up' && nodes.get(id)?.conditions === undefined);

/** Members also reject a login while they start, or after they have lost their data. So their log comes first. */
const nextOf = ({ kind, error }: CheckFailure, isJob: boolean) => {
  if (kind === 'unheard') return 'next.push';
  if (kind === 'restarted') return isJob ? 'next.logs' : 'next.restarted';
  if (kind === 'closed' || /answered 5\d\d/.test(error)) return 'next.logs';
  return isJob || kind === 'unreached' ? 'next.address' : 'next.unread';
};

/** Adds what was observed to a diagnosis: the nodes whose checks fail, and their errors. Null: nothing is wrong. */
export const withFailingChecks = (
  found: DiagnosisStatus | null,
  cluster: ClusterStatus,
  nodes: Projection['nodes'],
): DiagnosisStatus | null => {
  const isExplained = ({ id }: NodeStatus): boolean => found?.nodes.includes(id) === true;
  const failing = cluster.members.flatMap(({ node }) => {
    const status = nodes.get(node);
    return status?.failure !== undefined &&
      !isMaintained(status) &&
      (status.state === 'down' || isExplained(status))
      ? { ...status, failure: status.failure }
      : [];
  });
  const [first] = failing;
  // The verdict on a cluster that can't be read has the reason already.
  if (first === undefined || effectOf(cluster) === 'hides') return found;
  const others = failing.filter((node) => !isExplained(node));
  const since = Math.min(...others.map((node) => node.lastHeardAt ?? node.since));
  const params = { nodes: others.map(({ name }) => name).join(', '), count: others.length };
  const reasons = [...new Map(failing.map(({ failure }) => [failure.error, failure])).values()];
  return {
    ...found,
    since: Math.min(since, found?.since ?? since),
    nodes: [...(found?.nodes ?? []), ...others.map(({ id }) => id)],
    news: [
      ...(found?.news ?? []),
      ...(others.length === 0
        ? []
        : [message('cause.failing', { ...params, sinceAt: new Date(since).toISOString() })]),
      ...reasons.slice(0, MAX_QUOTED).map((failure) => message('check.reason', { ...failure })),
    ],
    next:
      found === null ? message(nextOf(first.failure, cluster.system === 'heartbeats'), params) : found.next,
    isQuiet: false,
  };
};

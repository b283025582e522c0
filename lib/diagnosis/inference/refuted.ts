import type { NodeStatus, Projection } from '#lib/events/projection.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Cause, CauseKind } from './cause.ts';
import { SILENT_KINDS } from './recovery.ts';
import type { Snapshot } from './snapshot.ts';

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

/** Whether a cause guesses at host, network or load, although its nodes answer or aren't known to have ever run. */
const isGuess = ({ kind, subjects, others }: Cause, nodes: Projection['nodes']): boolean => {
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
const isOutdated = ({ kind, subjects }: Cause, nodes: Projection['nodes']): boolean =>
  kind === 'rejected' &&
  subjects.every((id) => nodes.get(id)?.state === 'up' && nodes.get(id)?.conditions === undefined);

/** The phases of a crash loop. Their advice, a restart, wouldn't help. */
const PHASES: readonly CauseKind[] = ['process-gone', 'restart', 'crash-loop'];
/** Two outages make a node unstable, but may well be two separate faults. */
const LOOP_FAILURES = 3;
/** A node that stays down for this long has left its loop. */
const STAYS_DOWN_MS: Ms = 30_000;

/** Whether a node keeps failing and coming back. @param now wall clock */
export const isLooping = (node: NodeStatus | undefined, now: Ms): node is NodeStatus =>
  node?.flags.includes('unstable') === true &&
  node.conditions?.some((each) => 'count' in each && each.count >= LOOP_FAILURES) === true &&
  !isMaintained(node) &&
  (node.state !== 'down' || now - node.since < STAYS_DOWN_MS);

/** Whether the failure detector knows better than an inferred cause, or a maintenance makes it no news. */
export const isRefuted = (cause: Cause, nodes: Projection['nodes'], seen: Snapshot, now: Ms): boolean => {
  const { kind } = cause;
  const subjects = cause.subjects.map((id) => nodes.get(id));
  return (
    isGuess(cause, nodes) ||
    isOutdated(cause, nodes) ||
    subjects.every(isMaintained) ||
    (PHASES.includes(kind) && subjects.every((node) => isLooping(node, now))) ||
    // A node that a peer still hears is neither frozen nor down: the fault lies between it and the monitor.
    (SILENT_KINDS.includes(kind) && subjects.some((node) => node?.flags.includes('withheld'))) ||
    // One cause is likelier than several frozen processes, but a host that takes connections is neither gone nor cut off.
    ((kind === 'host-gone' || kind === 'cut-off') &&
      seen.nodes.some(({ id, accepts }) => accepts === true && cause.subjects.includes(id)))
  );
};

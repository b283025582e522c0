import type { Ms } from '#lib/model/time.ts';

import { keyOf } from './cause.ts';
import type { Cause, CauseKind } from './cause.ts';
import { infer } from './infer.ts';
import type { ChosenCause } from './infer.ts';
import { gather, scopeOf } from './gather.ts';
import { correctedBy, SILENT_KINDS } from './recovery.ts';
import type { Snapshot } from './snapshot.ts';

/** A finding tracked across evaluations. */
export interface Followed extends ChosenCause {
  /** When its nodes fell silent or anything was first found wrong with them, even under another cause. */
  readonly since: Ms;
  /** Found by two consecutive evaluations. Only confirmed findings are reported. */
  readonly isConfirmed: boolean;
  /** The last evaluation didn't find it. After one more without it, the cause has ended. */
  readonly isMissing: boolean;
}

/** A confirmed cause that has ended. */
export interface Ended {
  readonly cause: Cause;
  readonly from: Ms;
  readonly to: Ms;
  /** The actual cause, if the recovery revealed another one; otherwise null. */
  readonly corrected: Cause | null;
}

/** What is wrong with one cluster, strongest finding first. */
export type Diagnosis = readonly Followed[];

const isSamePlace = (a: Cause, b: Cause): boolean =>
  a.subjects.some((subject) => b.subjects.includes(subject) || b.others.includes(subject));

/**
 * When a cause started to silence nodes: when the first of its nodes fell silent or, for a fault of the monitor,
 * when the last node did. Returns `at` if no node is silent.
 */
const silentSince = ({ kind, subjects, others }: Cause, snapshots: readonly Snapshot[], at: Ms): Ms => {
  const silenceOf = ({ lastHeardAt, silentMs }: Snapshot['nodes'][number]): Ms | null =>
    lastHeardAt == null ? silentMs : at - lastHeardAt;
  // A node was alive for as long as any monitor heard it.
  const views = SILENT_KINDS.includes(kind) ? snapshots.flatMap(({ nodes }) => nodes) : [];
  const silencesOf = (node: string): Ms[] =>
    views.flatMap((view) => (view.id === node ? (silenceOf(view) ?? []) : []));
  const silences = snapshots.flatMap(({ monitor, nodes }) =>
    others.length === 0 && subjects.includes(monitor.id)
      ? nodes
          .map(({ silentMs }) => silentMs ?? 0)
          .toSorted((a, b) => a - b)
          .slice(0, 1)
      : nodes
          .filter(({ id }) => subjects.includes(id) || others.includes(id))
          .map((node) => Math.min(silenceOf(node) ?? 0, ...silencesOf(node.id))),
  );
  return at - Math.max(0, ...silences);
};

/** How far the time of the same last heartbeat can vary between evaluations. */
const HEARD_JITTER_MS = 1000;

/** When a node that restarted did so. Returns null for any other cause. */
const restartedAt = ({ kind, subjects }: Cause, snapshots: readonly Snapshot[], at: Ms): Ms | null => {
  if (kind !== 'restart') return null;
  const ages = snapshots.flatMap(({ nodes }) =>
    nodes.filter(({ id }) => subjects.includes(id)).flatMap(({ restartsAgoMs }) => restartsAgoMs ?? []),
  );
  return ages.length === 0 ? null : at - Math.min(...ages);
};

/** Causes with similar symptoms, so that one may first be taken for another. */
const ALIKE: readonly (readonly CauseKind[])[] = [
  [...SILENT_KINDS, 'crash-loop', 'zone-outage', 'partition', 'one-way', 'rejected'],
  ['slow', 'overload', 'errors'],
  ['leader-churn', 'split-brain', 'partition', 'one-way'],
];

const isAlike = (a: CauseKind, b: CauseKind): boolean =>
  a === b || ALIKE.some((kinds) => kinds.includes(a) && kinds.includes(b));

/**
 * When a cause began. Earlier findings about the same nodes move it back if they may have been about the same problem, but
 * not if they were over in between: a node that fails twice has been down since the second failure.
 */
const beganAt = (cause: Cause, before: Diagnosis, snapshots: readonly Snapshot[], at: Ms): Ms => {
  const silentAt = silentSince(cause, snapshots, at);
  const isSilent = SILENT_KINDS.includes(cause.kind) && silentAt < at;
  const earlier = before
    .filter(
      (each) => !each.isMissing && isAlike(each.cause.kind, cause.kind) && isSamePlace(each.cause, cause),
    )
    .map(({ since }) => since)
    .filter((since) => !isSilent || since >= silentAt - HEARD_JITTER_MS);
  return Math.min(silentAt, ...earlier);
};

/**
 * Evaluates a cluster. A cause is confirmed once two consecutive evaluations find it, and ends once two don't. The
 * caller chooses the interval: two seconds or more.
 * @param before the diagnosis returned by the last evaluation; empty at first
 * @param snapshots the cluster as each monitor sees it
 */
export const diagnose = (
  before: Diagnosis,
  snapshots: readonly Snapshot[],
  at: Ms,
  find = infer,
): { readonly diagnosis: Diagnosis; readonly ended: readonly Ended[] } => {
  const atoms = gather(snapshots);
  const known = new Map(before.map((followed) => [keyOf(followed.cause), followed]));
  const found = find(scopeOf(snapshots), atoms).map((finding): Followed => {
    const same = known.get(keyOf(finding.cause));
    const since = restartedAt(finding.cause, snapshots, at) ?? beganAt(finding.cause, before, snapshots, at);
    return { ...finding, since, isConfirmed: same !== undefined, isMissing: false };
  });
  const keys = new Set(found.map(({ cause }) => keyOf(cause)));
  const absent = before.filter(({ cause, isConfirmed }) => isConfirmed && !keys.has(keyOf(cause)));
  return {
    diagnosis: [
      ...found,
      ...absent.filter(({ isMissing }) => !isMissing).map((each) => ({ ...each, isMissing: true })),
    ],
    ended: absent
      .filter(({ isMissing }) => isMissing)
      .map(({ cause, since }) => ({ cause, from: since, to: at, corrected: correctedBy(cause, atoms) })),
  };
};

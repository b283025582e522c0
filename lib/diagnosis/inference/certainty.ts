import type { Cause, CauseKind } from './cause.ts';
import type { Atom, EvidenceKind } from './evidence.ts';

type Proof = readonly (readonly [kind: EvidenceKind, value: string])[];

/** Evidence that proves a cause. One proof is enough, but all of its parts must be observed on the same node. */
const PROOFS: Readonly<Partial<Record<CauseKind, readonly Proof[]>>> = {
  'process-gone': [
    [
      ['tcp', 'refused'],
      ['host', 'up'],
    ],
  ],
  'host-gone': [[['boot', 'changed']]],
  restart: [[['start', 'once']]],
  'crash-loop': [[['start', 'many']]],
  'disk-full': [[['disk', 'full']]],
  certificate: [[['tls', 'expired']]],
};

/** Certain if the evidence proves the cause for every node that it names; else it is only the best explanation. */
export const certaintyOf = ({ kind, subjects }: Cause, atoms: readonly Atom[]): 'certain' | 'inferred' => {
  const isSeen = (node: string, [kind, value]: Proof[number]): boolean =>
    atoms.some(
      (atom) => atom.kind === kind && atom.value === value && atom.subject === node && atom.reliability === 1,
    );
  const isProved = subjects.every((node) =>
    PROOFS[kind]?.some((proof) => proof.every((part) => isSeen(node, part))),
  );
  return isProved ? 'certain' : 'inferred';
};

/** Causes that are named after a symptom, which must have been observed for the cause to be reported. */
const SHOWN: Readonly<Partial<Record<CauseKind, Proof>>> = {
  restart: [
    ['start', 'once'],
    ['start', 'many'],
  ],
  'crash-loop': [['start', 'many']],
  slow: [
    ['http', 'slow'],
    ['latency', 'outlier'],
  ],
  overload: [['cpu', 'saturated']],
  'disk-full': [['disk', 'full']],
  'clock-skew': [['clock', 'skewed']],
  certificate: [
    ['tls', 'failed'],
    ['tls', 'expired'],
  ],
  dns: [['dns', 'failed']],
  rejected: [['http', '4xx']],
  'monitor-stall': [['delay', 'high']],
  'leader-churn': [['elections', 'high']],
  'split-brain': [
    ['leaders', 'same-term'],
    ['leaders', 'two-terms'],
  ],
};

/** Whether the evidence contains one of the symptoms that a cause is named after. */
export const shownBy = (atoms: readonly Atom[]): ((cause: Cause) => boolean) => {
  const seen = new Set(atoms.map(({ kind, value, subject }) => `${kind} ${value} ${subject}`));
  return ({ kind, subjects }) =>
    SHOWN[kind] === undefined ||
    subjects.every((subject) =>
      SHOWN[kind]?.some(([kind, value]) => seen.has(`${kind} ${value} ${subject}`)),
    );
};

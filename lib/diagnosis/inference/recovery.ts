import { causeOf } from './cause.ts';
import type { Cause, CauseKind } from './cause.ts';
import type { Atom, EvidenceKind } from './evidence.ts';

/** Causes that look alike while a node is silent. */
export const SILENT_KINDS: readonly CauseKind[] = [
  'process-gone',
  'host-gone',
  'cut-off',
  'frozen',
  'zone-outage',
];

/** The cause of a node's silence, from its reports after the recovery; null if they aren't conclusive. */
const silenceOf = (node: string, atoms: readonly Atom[]): CauseKind | null => {
  const said = (kind: EvidenceKind): string | undefined =>
    atoms.find((atom) => atom.kind === kind && atom.subject === node)?.value;
  const [start, boot, work] = [said('start'), said('boot'), said('work')];
  if (boot === 'changed') return 'host-gone';
  if (start === 'many') return 'crash-loop';
  if (start === 'once') return boot === 'same' ? 'process-gone' : null;
  return start === undefined || work === undefined ? null : work === 'advanced' ? 'cut-off' : 'frozen';
};

/**
 * The cause of a silence that has ended, as the recovery reveals it: a process that kept working was cut off, one
 * that didn't was frozen, and a new process on the same boot means that the old one crashed.
 * @returns null if the recovery doesn't reveal another cause
 */
export const correctedBy = (cause: Cause, atoms: readonly Atom[]): Cause | null => {
  if (!SILENT_KINDS.includes(cause.kind)) return null;
  const kinds = new Set(cause.subjects.map((node) => silenceOf(node, atoms)));
  const [kind] = kinds;
  if (kinds.size !== 1 || kind === undefined || kind === null || kind === cause.kind) return null;
  // A zone whose machines all rebooted was down, as the diagnosis said.
  if (cause.kind === 'zone-outage' && kind === 'host-gone') return null;
  return causeOf(kind, cause.subjects, [], cause.place);
};

import type { Scope } from './cause.ts';
import type { Atom, EvidenceKind } from './evidence.ts';
import type { Hypothesis, Question } from './hypotheses.ts';
import { separationDb } from './weights.ts';

/** An observation that can be made now. */
export interface Probe extends Question {
  /** How well it separates the two explanations, in dB, whichever is true. */
  readonly separationDb: number;
}

/** Evidence that can be checked while the problem lasts. Restarts and reboots only show afterwards. */
const PROBES: readonly EvidenceKind[] = [
  'tcp',
  'http',
  'tls',
  'dns',
  'host',
  'cpu',
  'disk',
  'clock',
  'latency',
];
const MIN_SEPARATION_DB = 3;

/** Finds the missing observation that best separates two explanations; null if none does. */
export const createProbeFinder = (
  { nodes, monitors }: Scope,
  atoms: readonly Atom[],
): ((first: Hypothesis, second: Hypothesis) => Probe | null) => {
  const known = new Set(atoms.map(({ kind, subject, observer }) => `${kind} ${subject} ${observer}`));
  /** Members that report on their peers. */
  const speaking = new Set(atoms.flatMap(({ kind, observer }) => (kind === 'peer' ? [observer] : [])));
  const speakers = nodes.map(({ id }) => id).filter((id) => speaking.has(id));
  const unknown = ({ kind, subject, observer }: Question): boolean =>
    !known.has(`${kind} ${subject} ${observer}`);
  const about = new Map(
    nodes.map(({ id: subject }) => [
      subject,
      [
        ...monitors.flatMap(({ id: observer }) =>
          PROBES.map((kind): Question => ({ kind, subject, observer })),
        ),
        ...speakers
          .filter((observer) => observer !== subject)
          .map((observer): Question => ({ kind: 'peer', subject, observer })),
      ].filter(unknown),
    ]),
  );
  return (first, second) => {
    const concerned = new Set([...first.touches, ...second.touches]);
    let best: Probe | null = null;
    for (const question of [...concerned].flatMap((subject) => about.get(subject) ?? [])) {
      const db = separationDb(question.kind, first.expects(question), second.expects(question));
      if (db > (best?.separationDb ?? MIN_SEPARATION_DB)) best = { ...question, separationDb: db };
    }
    return best;
  };
};

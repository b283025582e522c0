import type { Scope } from './cause.ts';
import { isNormal } from './evidence.ts';
import type { Atom } from './evidence.ts';
import { hypothesesOf } from './hypotheses.ts';
import type { Hypothesis } from './hypotheses.ts';
import { ratioDb, SPORADIC } from './weights.ts';

/** A cause must improve the score by at least this much. */
export const MIN_GAIN_DB = 3;

/** A hypothesis scored against the evidence. */
export interface Candidate {
  readonly hypothesis: Hypothesis;
  /** The indexes of the atoms that it affects; `db` holds the contribution of each to its score. */
  readonly places: readonly number[];
  readonly db: readonly number[];
}

/** Observers that agree about a subject aren't independent: m of them weigh as √m. */
const weightsOf = (atoms: readonly Atom[]): number[] => {
  const keys = atoms.map(({ kind, subject, value }) => `${kind} ${subject} ${value}`);
  const counts = new Map<string, number>();
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);
  return atoms.map(({ reliability }, i) => reliability / Math.sqrt(counts.get(keys[i] ?? '') ?? 1));
};

/** The indexes of atoms by subject and observer. */
const touchingOf = (atoms: readonly Atom[]): ReadonlyMap<string, readonly number[]> => {
  const touching = new Map<string, number[]>();
  atoms.forEach(({ subject, observer }, place) => {
    for (const party of subject === observer ? [subject] : [subject, observer]) {
      const known = touching.get(party);
      if (known === undefined) touching.set(party, [place]);
      else known.push(place);
    }
  });
  return touching;
};

/** The causes that could explain some of the evidence, in the order of the scope. */
export const candidatesOf = (scope: Scope, atoms: readonly Atom[]): Candidate[] => {
  const hypotheses = hypothesesOf(scope, atoms);
  if (hypotheses.length === 0) return [];
  const weights = weightsOf(atoms);
  const touching = touchingOf(atoms);
  /** The last hypothesis that scored each atom: an atom found by both subject and observer counts once. */
  const weighedAt = new Int32Array(atoms.length).fill(-1);
  const weigh = (hypothesis: Hypothesis, turn: number): Candidate[] => {
    const isSporadic = SPORADIC.includes(hypothesis.cause.kind);
    const places: number[] = [];
    const db: number[] = [];
    let promise = hypothesis.priorDb;
    const weigh = (place: number): void => {
      const atom = atoms[place];
      if (atom === undefined || weighedAt[place] === turn || (isSporadic && isNormal(atom))) return;
      weighedAt[place] = turn;
      const given = hypothesis.expects(atom);
      if (given === null) return;
      const own = (weights[place] ?? 0) * ratioDb(atom.kind, given, atom.value);
      places.push(place);
      db.push(own);
      promise += Math.max(0, own);
    };
    for (const party of hypothesis.touches) touching.get(party)?.forEach(weigh);
    // Skip hypotheses that couldn't gain enough even without any evidence against them.
    return promise < MIN_GAIN_DB ? [] : [{ hypothesis, places, db }];
  };
  return hypotheses.flatMap(weigh);
};

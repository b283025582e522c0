import { candidatesOf } from './candidate.ts';
import { keyOf } from './cause.ts';
import type { Cause, Scope } from './cause.ts';
import type { Atom } from './evidence.ts';
import type { ChosenCause } from './infer.ts';
import type { Probe } from './next-probe.ts';
import { createSearch } from './search.ts';

/** A cause with the evidence for and against it, in dB: ten times the decimal logarithm of a likelihood ratio. */
export interface Hypothesized {
  readonly cause: Cause;
  readonly priorDb: number;
  /** Strongest first. Negligible contributions are added up at the end. */
  readonly for: readonly number[];
  readonly against: readonly number[];
  /** The sum of the prior and all contributions. */
  readonly scoreDb: number;
  /** Its share of the total likelihood of all causes considered and of nothing being wrong. */
  readonly share: number;
}

/** Why a cause is reported, and what else it could be. */
export interface Ranking {
  readonly certainty: ChosenCause['certainty'];
  /** Nodes with the same kind of cause and the same certainty, from evidence of their own. */
  readonly alike: readonly string[];
  readonly hypotheses: readonly Hypothesized[];
  readonly evidence: readonly { readonly atom: Atom; readonly db: readonly (number | null)[] }[];
  readonly observations: number;
  readonly nextProbe: Probe | null;
}

const HYPOTHESES = 5;
const COMPARED = 3;
const EVIDENCE = 12;
const SHOWN_DB = 1;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** The significant contributions, strongest first, followed by the sum of the others. */
const piecesOf = (values: readonly number[]): readonly number[] => {
  const strong = values.filter((db) => Math.abs(db) >= SHOWN_DB);
  const rest = sum(values.filter((db) => Math.abs(db) < SHOWN_DB));
  return [...strong.toSorted((a, b) => Math.abs(b) - Math.abs(a)), ...(rest === 0 ? [] : [rest])];
};

/**
 * Scores each cause as a replacement for the first finding, with all other findings left in place.
 * @param findings all findings; the first one is ranked
 */
export const rank = (
  scope: Scope,
  atoms: readonly Atom[],
  findings: readonly ChosenCause[],
): Ranking | null => {
  const [main, ...others] = findings;
  if (main === undefined) return null;
  const candidates = candidatesOf(scope, atoms);
  const search = createSearch(candidates, atoms.length);
  const keys = new Set(others.map(({ cause }) => keyOf(cause)));
  const rest = candidates.filter(({ hypothesis }) => keys.has(keyOf(hypothesis.cause)));
  const places = new Set(main.cause.subjects.concat(main.cause.others));
  const rivals = candidates
    .filter((each) => !rest.includes(each))
    .filter(({ hypothesis: { cause } }) =>
      cause.subjects.concat(cause.others).some((place) => places.has(place)),
    )
    .map((candidate) => {
      const effects = search.effectsOf(candidate, rest);
      return { candidate, effects, scoreDb: candidate.hypothesis.priorDb + sum(effects) };
    })
    .toSorted((a, b) => b.scoreDb - a.scoreDb);
  const likelihood = sum(rivals.map(({ scoreDb }) => 10 ** (scoreDb / 10))) + 1;
  // Leave out causes that fit worse than the assumption that nothing is wrong.
  const shown = rivals.filter(({ scoreDb }, place) => place === 0 || scoreDb > 0).slice(0, HYPOTHESES);
  const compared = shown.slice(0, COMPARED);
  const effects = atoms.map((atom, place) => ({
    atom,
    db: compared.map((rival) => {
      const own = rival.effects[rival.candidate.places.indexOf(place)] ?? null;
      return own === null || Math.abs(own) < SHOWN_DB ? null : own;
    }),
  }));
  const strength = ({ db }: (typeof effects)[number]): number =>
    Math.max(...db.map((each) => Math.abs(each ?? 0)));
  return {
    certainty: main.certainty,
    alike: others
      .filter(({ cause, certainty }) => cause.kind === main.cause.kind && certainty === main.certainty)
      .flatMap(({ cause }) => cause.subjects),
    hypotheses: shown.map(({ candidate, effects: own, scoreDb }) => ({
      cause: candidate.hypothesis.cause,
      priorDb: candidate.hypothesis.priorDb,
      for: piecesOf(own.filter((db) => db > 0)),
      against: piecesOf(own.filter((db) => db < 0)),
      scoreDb,
      share: 10 ** (scoreDb / 10) / likelihood,
    })),
    evidence: effects
      .filter(({ db }) => db.some((each) => each !== null))
      .toSorted((a, b) => strength(b) - strength(a))
      .slice(0, EVIDENCE),
    observations: atoms.length,
    nextProbe: main.nextProbe,
  };
};

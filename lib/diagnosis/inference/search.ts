import { MIN_GAIN_DB } from './candidate.ts';
import type { Candidate } from './candidate.ts';

const MAX_CAUSES = 8;
const MAX_ROUNDS = 20;
/** Sums may differ by less than this, depending on their order. */
const EPSILON_DB = 1e-6;

/** Each atom's contribution, by index, under the cause that explains it best. NaN if no cause affects it. */
type Explained = Float64Array;
type Causes = readonly Candidate[];

/** What an atom adds to the score when another cause affects it. */
const effectIn = ({ places, db }: Candidate, i: number, explained: Explained): number => {
  const own = db[i] ?? 0;
  const known = explained[places[i] ?? 0] ?? Number.NaN;
  return Number.isNaN(known) ? own : Math.max(0, own - known);
};

/** What a cause adds to the score of the causes chosen so far. */
const gainIn = (candidate: Candidate, explained: Explained): number => {
  let gain = candidate.hypothesis.priorDb;
  for (let i = 0; i < candidate.places.length; i++) gain += effectIn(candidate, i, explained);
  return gain;
};

const add = ({ places, db }: Candidate, explained: Explained): void => {
  for (let i = 0; i < places.length; i++) {
    const [place, own] = [places[i] ?? 0, db[i] ?? 0];
    if (!((explained[place] ?? 0) >= own)) explained[place] = own;
  }
};

/** Whether a cause spans several nodes and so may replace several others. */
const isWide = ({ hypothesis: { cause } }: Candidate): boolean =>
  cause.subjects.length + cause.others.length > 1;

/**
 * Searches for the causes that explain a set of evidence. Abduction as set cover: each cause costs its prior, and
 * each piece of evidence counts for the cause that explains it best (Peng and Reggia, "Abductive Inference Models for
 * Diagnostic Problem-Solving", 1990).
 * @param size number of atoms in the evidence
 */
export const createSearch = (candidates: Causes, size: number) => {
  const explainedBy = (causes: Causes): Explained => {
    const explained = new Float64Array(size).fill(Number.NaN);
    for (const cause of causes) add(cause, explained);
    return explained;
  };
  const scoreOf = (causes: Causes): number => {
    const explained = explainedBy([]);
    let score = 0;
    for (const cause of causes) {
      score += gainIn(cause, explained);
      add(cause, explained);
    }
    return score;
  };
  const prune = (causes: Causes): Causes => {
    const score = scoreOf(causes);
    for (const cause of causes) {
      const rest = causes.filter((each) => each !== cause);
      if (scoreOf(rest) >= score - EPSILON_DB) return prune(rest);
    }
    return causes;
  };

  /** Adds the cause with the largest gain until none gains enough, dropping causes that become redundant. */
  const fill = (start: Causes, ruledOut: Candidate | null): Causes => {
    let causes = start;
    while (causes.length < MAX_CAUSES) {
      const explained = explainedBy(causes);
      let most = MIN_GAIN_DB;
      let found: Candidate | null = null;
      for (const candidate of candidates) {
        if (candidate === ruledOut || causes.includes(candidate)) continue;
        const gain = gainIn(candidate, explained);
        if (gain > most + EPSILON_DB) [most, found] = [gain, candidate];
      }
      if (found === null) break;
      causes = prune([...causes, found]);
    }
    return causes;
  };
  const without = (cause: Candidate, causes: Causes): Causes =>
    fill(
      causes.filter((each) => each !== cause),
      cause,
    );

  /** Every way to replace some of the causes by a wide one. */
  const merged = (causes: Causes): Causes[] => {
    const explained = explainedBy(causes);
    /** At best, all other causes become redundant, which saves their priors. */
    const saved = causes.reduce((sum, { hypothesis }) => sum - hypothesis.priorDb, 0);
    return candidates
      .filter((each) => isWide(each) && !causes.includes(each) && gainIn(each, explained) + saved > 0)
      .map((each) => prune([...causes, each]))
      .filter((each) => each.length <= MAX_CAUSES);
  };

  return {
    /** The best set of causes that adding, dropping and exchanging causes finds. */
    best: (): Causes => {
      let causes = fill([], null);
      for (let round = 0; round < MAX_ROUNDS; round++) {
        const before = scoreOf(causes);
        let most = before;
        for (const other of [...merged(causes), ...causes.map((cause) => without(cause, causes))]) {
          const score = scoreOf(other);
          if (score > most + EPSILON_DB) [most, causes] = [score, other];
        }
        if (most === before) break;
      }
      return causes;
    },
    /** The same with one cause ruled out. */
    without,
    scoreOf,
    /** What a cause adds to the score of others. */
    gainOf: (candidate: Candidate, others: Causes): number => gainIn(candidate, explainedBy(others)),
    /** The same for each of its atoms, without its prior. */
    effectsOf: (candidate: Candidate, others: Causes): readonly number[] => {
      const explained = explainedBy(others);
      return candidate.places.map((_place, i) => effectIn(candidate, i, explained));
    },
  };
};

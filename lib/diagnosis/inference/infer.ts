import { candidatesOf } from './candidate.ts';
import type { Candidate } from './candidate.ts';
import { keyOf } from './cause.ts';
import type { Cause, CauseKind, Scope } from './cause.ts';
import { certaintyOf } from './certainty.ts';
import type { Atom } from './evidence.ts';
import { createProbeFinder } from './next-probe.ts';
import type { Probe } from './next-probe.ts';
import { createSearch } from './search.ts';

/** A piece of evidence and its contribution to the score of a cause. */
export interface Weighed {
  readonly atom: Atom;
  readonly db: number;
}

/** One of the causes that together explain the evidence best. */
export interface ChosenCause {
  readonly cause: Cause;
  /** How much the score drops without this cause. */
  readonly gainDb: number;
  /** Strongest first. */
  readonly for: readonly Weighed[];
  readonly against: readonly Weighed[];
  /** The next best explanation for its part of the evidence; null if there is none. */
  readonly runnerUp: Cause | null;
  /** Other causes in the same nodes that explain the evidence nearly as well and can't be ruled out yet. */
  readonly alike: readonly CauseKind[];
  /** Its lead over the best explanation without it. */
  readonly marginDb: number;
  /** From 0.5 (as likely as the next best explanation) to 1. */
  readonly confidence: number;
  /** Certain if the evidence proves it, such as a refused connection on a host that responds. */
  readonly certainty: 'certain' | 'inferred';
  /** The observation that would best separate it from the runner-up; null if none can be made now. */
  readonly nextProbe: Probe | null;
}

/** Explanations closer than this (a ratio of four to one) aren't distinguished. */
const ALIKE_DB = 6;
/** Evidence with a smaller weight isn't shown. */
const SHOWN_DB = 1;

const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
const textOf = ({ kind, subject, observer, value }: Atom): string =>
  [kind, subject, observer, value].join(' ');

/** The evidence for a cause (1) or against it (-1), strongest first. */
const weighed = (candidate: Candidate, evidence: readonly Atom[], sign: 1 | -1): Weighed[] =>
  candidate.places
    .flatMap((place, i) => {
      const [atom, db] = [evidence[place], candidate.db[i] ?? 0];
      return atom === undefined || db * sign <= SHOWN_DB ? [] : [{ atom, db }];
    })
    .toSorted((a, b) => (b.db - a.db) * sign || byText(textOf(a.atom), textOf(b.atom)));

/** The causes that together explain the evidence best, strongest first. Empty if no known cause fits. */
export const infer = (scope: Scope, atoms: readonly Atom[]): ChosenCause[] => {
  const candidates = candidatesOf(scope, atoms);
  const search = createSearch(candidates, atoms.length);
  const causes = search.best();
  if (causes.length === 0) return [];
  const score = search.scoreOf(causes);
  const probeFor = createProbeFinder(scope, atoms);
  const findingOf = (candidate: Candidate): ChosenCause => {
    const { cause } = candidate.hypothesis;
    const rest = causes.filter((each) => each !== candidate);
    const gainDb = score - search.scoreOf(rest);
    const other = search.without(candidate, causes);
    const instead = other.find((each) => !causes.includes(each)) ?? null;
    const marginDb = score - search.scoreOf(other);
    const alike = candidates.filter(
      (each) =>
        !causes.includes(each) &&
        each.hypothesis.cause.subjects.join() === cause.subjects.join() &&
        search.gainOf(each, rest) > gainDb - ALIKE_DB,
    );
    return {
      cause,
      gainDb,
      for: weighed(candidate, atoms, 1),
      against: weighed(candidate, atoms, -1),
      runnerUp: instead?.hypothesis.cause ?? null,
      alike: alike.map(({ hypothesis }) => hypothesis.cause.kind),
      marginDb,
      confidence: 1 / (1 + 10 ** (-marginDb / 10)),
      certainty: certaintyOf(cause, atoms),
      nextProbe: instead === null ? null : probeFor(candidate.hypothesis, instead.hypothesis),
    };
  };
  return causes
    .map(findingOf)
    .toSorted((a, b) => b.gainDb - a.gainDb || byText(keyOf(a.cause), keyOf(b.cause)));
};

/** Like `infer`, but repeats its last result while the evidence is the same, as it is for most of an outage. */
export const inferOnChange = (): typeof infer => {
  let last: { readonly key: string; readonly causes: ChosenCause[] } | undefined;
  return (scope, atoms) => {
    const key = JSON.stringify([scope, atoms]);
    if (last?.key !== key) last = { key, causes: infer(scope, atoms) };
    return last.causes;
  };
};

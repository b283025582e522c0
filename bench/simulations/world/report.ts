import type { Ms } from '#lib/model/time.ts';

import type { Aspect } from './judge.ts';
import type { Outcome } from './run.ts';
import { falseText } from './transcript.ts';

const SHOWN: readonly Aspect[] = ['network', 'node', 'leader', 'margin', 'level', 'alert'];
const MAX_FAILURES = 20;

const quantile = (sorted: readonly Ms[], share: number): Ms =>
  sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? Number.NaN;
const seconds = (ms: Ms): string => (ms / 1000).toFixed(1);
const sum = (outcomes: readonly Outcome[], of: (outcome: Outcome) => number): number =>
  outcomes.reduce((total, outcome) => total + of(outcome), 0);
const grouped = (n: number): string => n.toLocaleString('en');

const delayTable = (outcomes: readonly Outcome[]): string[] => {
  const delays = outcomes.flatMap((outcome) => outcome.delays);
  const rows = [...Map.groupBy(delays, ({ cause }) => cause)].sort(([a], [b]) => (a < b ? -1 : 1));
  const cell = (of: typeof delays, aspect: Aspect): string => {
    const sorted = of
      .filter((delay) => delay.aspect === aspect)
      .map(({ ms }) => ms)
      .sort((a, b) => a - b);
    return sorted.length === 0
      ? '–'
      : `${seconds(quantile(sorted, 0.5))} / ${seconds(quantile(sorted, 0.99))}`;
  };
  const line = (cells: readonly string[]): string =>
    cells
      .map((text, i) => text.padEnd(i === 0 ? 26 : 13))
      .join('')
      .trimEnd();
  return [
    line(['last fault', ...SHOWN]),
    ...rows.map(([cause, of]) => line([cause, ...SHOWN.map((aspect) => cell(of, aspect))])),
  ];
};

/** False claims where the monitor could have known better, and evaluations that it should have made. */
export const failuresOf = ({ seed, falseClaims, skipped }: Outcome): string[] => [
  ...falseClaims
    .filter(({ isExcused }) => !isExcused)
    .map((claim) => `--seed ${seed}: at ${seconds(claim.at)} s ${falseText(claim)}`),
  ...(skipped.wrongly === null ? [] : [`--calm --seed ${seed}: ${skipped.wrongly}`]),
];

/** Summarizes many simulated worlds. */
export const reportOf = (outcomes: readonly Outcome[]): string => {
  const failed = outcomes.filter((outcome) => failuresOf(outcome).length > 0);
  const excused = outcomes.filter(({ falseClaims }) => falseClaims.some(({ isExcused }) => isExcused));
  const [right, late, unsure] = (['right', 'late', 'unsure'] as const).map((each) =>
    grouped(sum(outcomes, ({ counts }) => counts[each])),
  );
  const skipped = sum(outcomes, (each) => each.skipped.count);
  return [
    `${grouped(outcomes.length)} worlds with ${grouped(sum(outcomes, ({ groups }) => groups))} groups, ${grouped(sum(outcomes, ({ faults }) => faults.length))} faults`,
    `claims: ${right} right, ${late} true less than 10 s ago, ${unsure} "not known"`,
    ...(skipped === 0 ? [] : [`skipped evaluations that were checked: ${grouped(skipped)}`]),
    `worlds with a false claim: ${failed.length}`,
    `worlds with a claim that is false, though nobody in the monitor's place could know: ${excused.length} (neither it nor anybody whom it reaches hears a living node)`,
    ...failed.slice(0, MAX_FAILURES).flatMap((outcome) => failuresOf(outcome).slice(0, 1)),
    '',
    'Seconds until a claim was right after the truth had changed, median / 99th percentile:',
    ...delayTable(outcomes),
  ].join('\n');
};

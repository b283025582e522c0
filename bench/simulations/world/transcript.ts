import type { FalseClaim, Judge } from './judge.ts';
import { rangeText } from './judge.ts';
import { SEVERITIES } from './truth.ts';

export const falseText = ({ monitor, aspect, subject, claim, truth, isExcused, cause }: FalseClaim): string =>
  `${isExcused ? 'false, but nobody there could know' : 'FALSE'}: ${monitor} says of the ${aspect} of ${subject}: ${claim}; true is ${truth}; last fault: ${cause}`;

/** What a monitor reports about each group and node, next to the truth. */
const summaryOf = ({ watcher, facts }: Judge): ReadonlyMap<string, string> => {
  const projection = watcher.projection();
  const lines = new Map<string, string>();
  for (const { id, state } of projection?.nodes.values() ?? [])
    lines.set(id, `${id} is ${state}; it is ${facts.nodes.get(id)?.alive.value === true ? 'alive' : 'dead'}`);
  for (const { id, level, leader, quorum } of projection?.clusters.values() ?? []) {
    const truth = facts.groups.get(id);
    if (truth === undefined || quorum === null) continue;
    const { pessimistic, optimistic } = quorum.margin;
    const { margin } = truth;
    const [mildest, worst] = [truth.level.value.least, truth.level.value.most].map((i) => SEVERITIES[i]);
    lines.set(
      id,
      `${id} is ${level}, leader ${leader?.node ?? leader?.state}, margin ${rangeText(pessimistic, optimistic)}; ` +
        `it is ${rangeText(mildest, worst)}, leader ${truth.leader.value ?? 'none'}, margin ${rangeText(margin.value.least, margin.value.most)}`,
    );
  }
  return lines;
};

/** @returns a function that writes every change in what the monitors report, and every false claim */
export const createTranscript = (judges: readonly Judge[], write: (line: string) => void): (() => void) => {
  const said = new Map<Judge, ReadonlyMap<string, string>>();
  const written = new Map<Judge, number>();
  return () => {
    for (const judge of judges) {
      const before = said.get(judge);
      const now = summaryOf(judge);
      for (const [subject, line] of now)
        if (before?.get(subject) !== line) write(`  ${judge.watcher.name}: ${line}`);
      said.set(judge, now);
      for (const each of judge.falseClaims.slice(written.get(judge) ?? 0)) write(`  ${falseText(each)}`);
      written.set(judge, judge.falseClaims.length);
    }
  };
};

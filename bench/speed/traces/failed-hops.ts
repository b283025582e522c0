import { clockBounds, clockCorrections, clockOffsets, correctedTree } from '#lib/traces/clock-offsets.ts';
import { traceVerdict } from '#lib/traces/failed-hop.ts';
import type { SuspectedHop } from '#lib/traces/failed-hop.ts';
import { FAULTS, faultyTrace } from '#lib/traces/testdata/faulty-cluster.ts';
import type { FaultKind, FaultyTrace } from '#lib/traces/testdata/faulty-cluster.ts';
import { hostOf } from '#lib/traces/testdata/spans.ts';
import { traceTree } from '#lib/traces/trace-tree.ts';

/** The unit test uses lower ones, on which the rules were developed. */
const FIRST_SEED = 100_000;

const isRight = ({ fault }: FaultyTrace, { caller, callee }: SuspectedHop): boolean =>
  fault.kind === 'partition'
    ? [fault.node, fault.peer].every((node) => [caller?.node, callee.node].includes(node))
    : callee.node === fault.node;

/** The place of the right hop among the suspected ones, from 0; -1: it isn't among them. */
const rankIn = (made: FaultyTrace, isMonitored: boolean): number => {
  const tree = traceTree(made.spans);
  const offsets = clockOffsets(clockBounds(tree, hostOf), tree.originUs * 1000);
  const { hops } = traceVerdict(correctedTree(tree, hostOf, clockCorrections(offsets, 'web-1')), {
    nodeOf: hostOf,
    nodeAt: (address) => address,
    isAway: (node) => isMonitored && made.away.has(node),
  });
  return hops.findIndex((hop) => isRight(made, hop));
};

const tracesOf = (kind: FaultKind, count: number): FaultyTrace[] => {
  const found: FaultyTrace[] = [];
  for (let seed = FIRST_SEED; found.length < count; seed += 1) {
    const made = faultyTrace(seed, kind);
    if (made !== null) found.push(made);
  }
  return found;
};

const percent = (ranks: readonly number[], isFound: (rank: number) => boolean): string =>
  `${((100 * ranks.filter(isFound).length) / ranks.length).toFixed(1)}%`;
const rowOf = (name: string, seen: readonly (readonly [withStates: number, without: number])[]): string => {
  const shares = [0, 1].flatMap((i) => {
    const ranks = seen.map((pair) => pair[i] ?? -1);
    return [percent(ranks, (rank) => rank === 0), percent(ranks, (rank) => rank >= 0 && rank < 3)];
  });
  return `| ${name} | ${seen.length} | ${shares.join(' | ')} |`;
};

/**
 * Simulates requests through clusters in which one thing is broken.
 * @returns how often that hop is suspected first and among the first three, and a table by fault, also without the
 *   states of the nodes
 */
export const measureFailedHops = (perFault: number) => {
  const byFault = FAULTS.map((kind) => ({
    kind,
    seen: tracesOf(kind, perFault).map((made) => [rankIn(made, true), rankIn(made, false)] as const),
  }));
  const all = byFault.flatMap(({ seen }) => seen);
  const shareOf = (isFound: (rank: number) => boolean): number =>
    all.filter(([rank]) => isFound(rank)).length / all.length;
  return {
    requests: all.length,
    first: shareOf((rank) => rank === 0),
    ofThree: shareOf((rank) => rank >= 0 && rank < 3),
    table: [
      '| Fault | Requests | First hop right | One of three | First, without node states | One of three |',
      '| --- | ---: | ---: | ---: | ---: | ---: |',
      ...byFault.map(({ kind, seen }) => rowOf(kind, seen)),
      rowOf('all', all),
    ].join('\n'),
  };
};

import type { Conditions } from '#demo/conditions.ts';
import type { FaultCommand } from '#demo/description.ts';
import { refusal } from '#lib/model/refusal.ts';

export type Fault = FaultCommand & { readonly id: string; readonly at: number };

type Cut = Conditions['cuts'][number];

export const FAULT_KINDS = [
  'kill',
  'stop',
  'continue',
  'restart',
  'partition',
  'slow',
  'drop',
  'skew',
  'disk-full',
  'disk-stall',
  'disk-fill',
  'damage',
] as const;
export type FaultKind = (typeof FAULT_KINDS)[number];

const HOUR_MS = 3_600_000;
/** The meaning, default and bounds of each fault's value. */
const VALUES: Readonly<
  Record<
    string,
    { readonly what: string; readonly usual: number; readonly least: number; readonly most: number }
  >
> = {
  slow: { what: 'milliseconds by which answers and messages are late', usual: 250, least: 1, most: 10_000 },
  drop: { what: 'percent of the messages that are lost', usual: 30, least: 1, most: 100 },
  skew: { what: 'milliseconds by which the clock is ahead', usual: 5000, least: -HOUR_MS, most: HOUR_MS },
  'disk-fill': { what: 'seconds until the disk is full', usual: 300, least: 1, most: 86_400 },
};

/**
 * Returns the value of a fault or its default; undefined for kinds without a value.
 * @throws a bad-request error if the value is out of bounds
 */
export const valueOf = ({ kind, value }: FaultCommand): number | undefined => {
  const known = VALUES[kind];
  if (known === undefined) return undefined;
  const { what, usual, least, most } = known;
  if (value !== undefined && (value < least || value > most))
    throw refusal('bad-request', `value: the ${what}, from ${least} to ${most}`);
  return value ?? usual;
};

/** The monitor belongs to no group, but its link to a node can be broken like any other. */
export const MONITOR = 'monitor';

/**
 * The links that one node must break to enforce all partitions. Each link is broken at both ends.
 * @param othersOf the nodes that a node is isolated from if a partition names no peer
 */
const cutsOf = (
  node: string,
  faults: readonly Fault[],
  othersOf: (node: string) => readonly string[],
): Cut[] => {
  const cuts = new Map<string, Cut>();
  const cut = (peer: string, to: boolean, from: boolean): void => {
    const known = cuts.get(peer);
    cuts.set(peer, { peer, to: to || known?.to === true, from: from || known?.from === true });
  };
  for (const fault of faults) {
    if (fault.kind !== 'partition') continue;
    const to = fault.direction !== 'from';
    const from = fault.direction !== 'to';
    const peers = fault.peer === undefined ? othersOf(fault.node) : [fault.peer];
    if (fault.node === node) for (const peer of peers) cut(peer, to, from);
    else if (peers.includes(node)) cut(fault.node, from, to);
  }
  return [...cuts.values()];
};

/**
 * The faults that one node must simulate.
 * @param othersOf the nodes that a node is isolated from if a partition names no peer
 */
export const conditionsOf = (
  node: string,
  faults: readonly Fault[],
  othersOf: (node: string) => readonly string[],
): Conditions => {
  const own = (kind: FaultKind): Fault | undefined =>
    faults.find((fault) => fault.node === node && fault.kind === kind);
  const filling = own('disk-full') ?? own('disk-fill');
  return {
    cuts: cutsOf(node, faults, othersOf),
    delayMs: own('slow')?.value ?? 0,
    lossPercent: own('drop')?.value ?? 0,
    clockAheadMs: own('skew')?.value ?? 0,
    diskFill:
      filling === undefined ? null : { from: filling.at, to: filling.at + 1000 * (filling.value ?? 0) },
    isJournalDamaged: own('damage') !== undefined,
    // The members of a group share their storage.
    isDiskStalled: faults.some(
      (fault) => fault.kind === 'disk-stall' && [fault.node, ...othersOf(fault.node)].includes(node),
    ),
  };
};

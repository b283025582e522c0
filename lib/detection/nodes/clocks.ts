import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Instant } from '#lib/model/time.ts';

import { heardBeforeSilence } from './monitored-node.ts';
import type { MonitoredNode } from './monitored-node.ts';
import type { ClockOffset } from './remote-clock.ts';

/** Clocks that differ by less than this are in sync. */
export const SKEW_MS = 500;

const OWN: ClockOffset = { ms: 0, errorMs: 0 };

/** The offset that more than half of the clocks share; null if there is none. */
const sharedBy = (offsets: readonly ClockOffset[]): ClockOffset | null => {
  const middle = offsets.toSorted((a, b) => a.ms - b.ms)[Math.floor(offsets.length / 2)];
  if (middle === undefined) return null;
  const isSame = ({ ms, errorMs }: ClockOffset): boolean =>
    Math.abs(ms - middle.ms) <= errorMs + middle.errorMs + SKEW_MS;
  return 2 * offsets.filter(isSame).length > offsets.length ? middle : null;
};

/**
 * Each clock's offset from the time that most machines agree on, including our own: if most are off by the same
 * amount, our clock is the wrong one. Without a majority, as with two machines, all offsets are null.
 */
export const clocksOf = (
  nodes: Iterable<MonitoredNode>,
  at: Instant,
): ((node: NodeId) => ClockOffset | null) => {
  const known = new Map<NodeId, ClockOffset>();
  /** By host; null for our own machine. */
  const machines = new Map<string | null, ClockOffset[]>([[null, [OWN]]]);
  for (const { runtime, clock, isLocal } of nodes) {
    const offset = clock.offset(at);
    if (offset === null || heardBeforeSilence(runtime, at.mono) !== null) continue;
    const { id, host } = runtime.plan;
    known.set(id, offset);
    const machine = isLocal ? null : host;
    const offsets = machines.get(machine);
    if (offsets === undefined) machines.set(machine, [offset]);
    else offsets.push(offset);
  }
  // Of two machines, either may be wrong, even if the measurements are too vague to show a difference.
  const right =
    machines.size === 2
      ? null
      : sharedBy([...machines.values()].flatMap((offsets) => sharedBy(offsets) ?? []));
  return (node) => {
    const offset = known.get(node);
    return right === null || offset === undefined
      ? null
      : { ms: offset.ms - right.ms, errorMs: offset.errorMs + right.errorMs };
  };
};

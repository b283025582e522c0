import { isAbnormal } from './appearance.ts';
import type { NodeAppearance } from './appearance.ts';
import { naturalKey } from '#lib/model/strings/natural.ts';

interface Ranked extends NodeAppearance {
  readonly name: string;
}

const rank = (node: Ranked): number =>
  isAbnormal(node)
    ? node.status === 'down'
      ? 0
      : 1
    : node.status === 'unknown' || node.status === 'maintenance'
      ? 3
      : 2;

/** φ as displayed. Nodes with the same displayed value are sorted by name. */
const tenths = ({ phi }: Ranked): number => Math.round((phi ?? -1) * 10);

const compare = (a: Ranked, b: Ranked): number => {
  const byState = rank(a) - rank(b) || tenths(b) - tenths(a);
  if (byState !== 0) return byState;
  const [one, other] = [naturalKey(a.name), naturalKey(b.name)];
  return one < other ? -1 : one > other ? 1 : 0;
};

/**
 * The worst nodes, worst first: down, suspect, then by φ, then by name. A single pass keeps only `count` of them,
 * so that ten thousand nodes cost little more than one comparison each.
 */
export const worstOf = <T extends Ranked>(nodes: Iterable<T>, count: number): T[] => {
  const worst: T[] = [];
  for (const node of nodes) {
    const last = worst[count - 1];
    if (last !== undefined && compare(node, last) >= 0) continue;
    let place = worst.length;
    for (let before = worst[place - 1]; before !== undefined; before = worst[place - 1]) {
      if (compare(before, node) <= 0) break;
      place -= 1;
    }
    worst.splice(place, 0, node);
    if (worst.length > count) worst.pop();
  }
  return worst;
};

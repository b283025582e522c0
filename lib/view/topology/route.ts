import type { Layout, PlacedNode, Point } from './layout.ts';
import type { LinkKind } from './links.ts';

/** A cubic Bézier curve. */
export type Curve = readonly [Point, Point, Point, Point];

const CLEARANCE = 3;
const CORNER = 12;
/** The straight end of a line, which has room for an arrowhead. */
const STEM = 8;

/** The point at `t`, from 0 to 1. */
export const pointOn = ([a, b, c, d]: Curve, t: number): Point => {
  const u = 1 - t;
  const on = (axis: keyof Point): number =>
    u ** 3 * a[axis] + 3 * u * u * t * b[axis] + 3 * u * t * t * c[axis] + t ** 3 * d[axis];
  return { x: on('x'), y: on('y') };
};

/** A line through the channel, as curves that straight lines join. */
export const routeOf = (
  { along, channel }: Layout,
  from: PlacedNode,
  to: PlacedNode,
  kind: LinkKind,
): readonly [Curve, ...Curve[]] => {
  const across = along === 'x' ? 'y' : 'x';
  const at = (position: number, depth: number): Point =>
    along === 'x' ? { x: position, y: depth } : { x: depth, y: position };
  const shoreOf = (node: PlacedNode): number =>
    node[across] + Math.sign(channel - node[across]) * (node.radius + CLEARANCE);
  const [start, end] = [shoreOf(from), shoreOf(to)];
  const heading = Math.sign(to[along] - from[along]);
  const isLeaders = kind !== 'peer' && kind !== 'broken';
  // Other lines end beside the leader's, so that their arrows stay apart.
  const aside = isLeaders ? 0 : heading * from.radius * 0.55;
  const [a, b] = [from[along] + aside, to[along] - aside];
  // In a long list, the leader's lines share a trunk.
  if (isLeaders && along === 'y')
    return [
      [at(a, start), at(a, channel), at(a, channel), at(a + heading * CORNER, channel)],
      [at(b - heading * CORNER, channel), at(b, channel), at(b, channel), at(b, end)],
    ];
  const straight = (p: Point, q: Point): Curve => [p, p, q, q];
  if (kind === 'peer' && start !== end) return [straight(at(a, start), at(b, end))];
  // Longer arcs on one bank enclose shorter ones.
  const share = start === end ? Math.min(1.3, 0.65 + Math.abs(b - a) / 900) : 1;
  const depth = start + (channel - start) * share;
  const neck = at(b, kind === 'peer' ? end : end + Math.sign(channel - end) * STEM);
  return [[at(a, start), at(a, depth), at(b, depth), neck], straight(neck, at(b, end))];
};

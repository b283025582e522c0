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

/** How far from the top of a disc the shortest arc ends, in radians. The longest ends at the top. */
const FAN = 0.95;

/** An arc above a row. One that passes more members is higher and ends further up, so it encloses the others. */
const arcOf = ({ channel, nodes }: Layout, from: PlacedNode, to: PlacedNode): Curve => {
  const reach = Math.abs(nodes.indexOf(to) - nodes.indexOf(from)) / (nodes.length - 1);
  const angle = 0.2 + FAN * (1 - reach);
  const distance = from.radius + CLEARANCE;
  const inward = Math.sign(to.x - from.x) * distance * Math.sin(angle);
  const [start, end, y] = [from.x + inward, to.x - inward, from.y - distance * Math.cos(angle)];
  const lowest = from.y - distance - CORNER / 2;
  const top = lowest - (lowest - channel) * reach;
  // The curve gets three quarters of the way to its control points.
  const control = y - ((y - top) * 4) / 3;
  const lean = Math.sign(end - start) * Math.min(Math.abs(end - start) / 4, (y - control) * Math.tan(angle));
  return [
    { x: start, y },
    { x: start + lean, y: control },
    { x: end - lean, y: control },
    { x: end, y },
  ];
};

/** A line through the channel, as curves that straight lines join. */
export const routeOf = (
  layout: Layout,
  from: PlacedNode,
  to: PlacedNode,
  kind: LinkKind,
): readonly [Curve, ...Curve[]] => {
  if (layout.along === 'x') return [arcOf(layout, from, to)];
  const { channel } = layout;
  const at = (y: number, x: number): Point => ({ x, y });
  const edgeOf = ({ x, radius }: PlacedNode): number => x + Math.sign(channel - x) * (radius + CLEARANCE);
  const [start, end] = [edgeOf(from), edgeOf(to)];
  const heading = Math.sign(to.y - from.y);
  const isLeaders = kind !== 'peer' && kind !== 'broken';
  // Other lines end beside the leader's, so that their arrows stay apart.
  const aside = isLeaders ? 0 : heading * from.radius * 0.55;
  const [a, b] = [from.y + aside, to.y - aside];
  // In a list, the leader's lines share a trunk.
  if (isLeaders)
    return [
      [at(a, start), at(a, channel), at(a, channel), at(a + heading * CORNER, channel)],
      [at(b - heading * CORNER, channel), at(b, channel), at(b, channel), at(b, end)],
    ];
  const straight = (p: Point, q: Point): Curve => [p, p, q, q];
  if (kind === 'peer' && start !== end) return [straight(at(a, start), at(b, end))];
  // Longer arcs on one side enclose shorter ones.
  const share = start === end ? Math.min(1.3, 0.65 + Math.abs(b - a) / 900) : 1;
  const depth = start + (channel - start) * share;
  const neck = at(b, kind === 'peer' ? end : end + Math.sign(channel - end) * STEM);
  return [[at(a, start), at(a, depth), at(b, depth), neck], straight(neck, at(b, end))];
};

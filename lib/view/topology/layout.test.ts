import assert from 'node:assert/strict';
import { test } from 'node:test';

import fc from 'fast-check';

import { layoutMap, MIN_WIDTH } from './layout.ts';
import type { Box, Layout, PlacedNode, Point } from './layout.ts';
import { neighbour } from './neighbour.ts';
import { pointOn, routeOf } from './route.ts';

const RUNS = { seed: 1, numRuns: 200 };

const groupsUpTo = (maxLength: number) =>
  fc
    .array(fc.array(fc.nat(5), { minLength: 1, maxLength, size: 'max' }), { minLength: 1, maxLength: 4 })
    .map((groups) => groups.map((dice, g) => dice.map((die, i) => ({ id: `${g}-${i}`, leads: die === 3 }))));
const anyGroups = fc.oneof(groupsUpTo(3), groupsUpTo(10));
const anyOptions = fc.record({
  width: fc.integer({ min: MIN_WIDTH, max: 2400 }),
  nameWidth: fc.integer({ min: 16, max: 520 }),
  detailLines: fc.constantFrom(2, 3),
  captionLines: fc.nat(2),
  gap: fc.constantFrom(8, 36),
  isLinked: fc.boolean(),
  isSplit: fc.boolean(),
  isCompact: fc.boolean(),
});

const around = ({ x, y }: Point, r: number): Box => ({ x: x - r, y: y - r, width: 2 * r, height: 2 * r });
const discOf = (node: PlacedNode): Box => around(node, node.radius);
const shared = (a: Box, b: Box): number =>
  Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));
const contains = (outer: Box, inner: Box): boolean =>
  shared(outer, inner) > inner.width * inner.height - 0.01;
const textsOf = ({ nodes, frames }: Layout): Box[] => [
  ...nodes.map(({ label }) => label),
  ...frames.map(({ caption }) => caption),
];

test('every member is inside its frame, every frame inside the picture, and nothing overlaps', () => {
  fc.assert(
    fc.property(anyGroups, anyOptions, (groups, options) => {
      const layout = layoutMap(groups, options);
      const { frames, nodes, height } = layout;
      assert.equal(nodes.length, groups.flat().length);
      for (const [g, frame] of frames.entries()) {
        assert.ok(contains({ x: 0, y: 0, width: options.width, height }, frame));
        for (const node of nodes.filter(({ id }) => id.startsWith(`${g}-`)))
          assert.ok(contains(frame, node.label) && contains(frame, discOf(node)) && node.label.width > 80);
      }
      for (const boxes of [frames, [...textsOf(layout), ...nodes.map(discOf)]])
        assert.ok(boxes.every((a, i) => boxes.slice(0, i).every((b) => shared(a, b) === 0)));
    }),
    RUNS,
  );
});

test('no line crosses a text or a disc', () => {
  const anyLinks = fc.array(fc.tuple(fc.nat(), fc.nat(), fc.constantFrom('follows', 'broken')), {
    minLength: 12,
  });
  fc.assert(
    fc.property(anyGroups, anyOptions, anyLinks, (groups, options, links) => {
      const layout = layoutMap(groups, { ...options, isLinked: true });
      const { nodes } = layout;
      const obstacles = [...textsOf(layout), ...nodes.map(discOf)];
      for (const [a, b, kind] of links) {
        const [from, to] = [nodes[a % nodes.length], nodes[b % nodes.length]];
        if (from === undefined || to === undefined || from === to) continue;
        const points = routeOf(layout, from, to, kind).flatMap((curve) =>
          Array.from({ length: 13 }, (_, i) => pointOn(curve, i / 12)),
        );
        for (const [i, p] of points.entries()) {
          const q = points[i + 1] ?? p;
          const stroke = {
            x: Math.min(p.x, q.x) - 2,
            y: Math.min(p.y, q.y) - 2,
            width: Math.abs(p.x - q.x) + 4,
            height: Math.abs(p.y - q.y) + 4,
          };
          assert.ok(
            stroke.x > 0 && obstacles.every((box) => shared(box, stroke) === 0),
            `${from.id} to ${to.id}`,
          );
        }
      }
    }),
    RUNS,
  );
});

const PLAIN = {
  nameWidth: 48,
  detailLines: 2,
  captionLines: 0,
  gap: 12,
  isLinked: true,
  isSplit: false,
  isCompact: false,
};
const led = (count: number) => [Array.from({ length: count }, (_, i) => ({ id: `n${i}`, leads: i === 1 }))];

test('three members form a triangle with the leader on top, also on a phone', () => {
  const [top, left, right] = layoutMap(led(3), { ...PLAIN, width: 358 }).nodes;
  assert.ok(top !== undefined && left !== undefined && right !== undefined);
  assert.deepEqual([top.id, top.x, left.y], ['n1', (left.x + right.x) / 2, right.y]);
  assert.ok(top.y < left.y);
});

test('reaches every node with the arrow keys and never leaves the map', () => {
  for (const width of [358, 700, 1300]) {
    const { nodes } = layoutMap(led(9), { ...PLAIN, width });
    const reached = new Set([neighbour(nodes, null, 'ArrowDown')]);
    for (const id of reached)
      for (const key of ['ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight'])
        reached.add(neighbour(nodes, id, key));
    assert.equal(reached.size, 9);
  }
});

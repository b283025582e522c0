import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createReservations } from './reservations.ts';
import type { ReservationsOptions } from './reservations.ts';

const selection = { node: ['a'], host: [], rack: [], zone: [] };

/** Begins an approved maintenance of `a`. @param meanwhile what happens while its write waits for the store */
const begin = (meanwhile: (world: { now: number; planned: object[] }) => void) => {
  const world = { now: 1000, planned: [] };
  const options = {
    clock: { wall: () => world.now, mono: () => world.now },
    holds: { among: () => [] },
    projection: () => ({ nodes: new Map(), clusters: new Map() }),
    advice: () => ({
      okToStop: async () => ({ answer: 'yes', nodes: ['a'], hosts: [] }),
      flagMaintenance: async () => undefined,
    }),
    silences: {
      planned: () => world.planned,
      silence: () => undefined,
      edit: async (_edit: object, check: () => void) => {
        meanwhile(world);
        check();
      },
    },
  };
  const request = {
    id: 'm',
    selection,
    force: false,
    endsAt: 60_000,
    createdBy: 'ops',
    comment: '',
    title: 'a',
  };
  return createReservations(options as unknown as ReservationsOptions).begin(request);
};

test('nothing is reserved if another node was reserved after the check, or the check is old', async () => {
  assert.equal(await begin(() => undefined), null);
  const other = {
    startsAt: 0,
    endsAt: 60_000,
    matchers: [],
    reservation: { selection, nodes: ['b'], hosts: [], isReleased: false },
  };
  await assert.rejects(
    begin(({ planned }) => planned.push(other)),
    /out of date/,
  );
  await assert.rejects(
    begin((world) => (world.now += 5000)),
    /out of date/,
  );
});

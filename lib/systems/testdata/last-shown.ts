import assert from 'node:assert/strict';

import { explained } from '#lib/diagnosis/summary/testdata/explained.ts';

import type { System } from '../system.ts';

import type { Simulation } from './simulate.ts';

/** The last status of a simulation, with its cause and next step in English. */
export const lastShown = (system: System, simulation: Simulation) => {
  const { last, moments } = explained(simulation, system, simulation.port);
  return { ...(moments.at(-1) ?? assert.fail()).cluster.status, said: last };
};

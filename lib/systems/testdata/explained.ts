import assert from 'node:assert/strict';

import { clusterSummary } from '#lib/diagnosis/summary/cluster-summary.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import { renderText } from '#lib/messages/render.ts';

import type { System } from '../system.ts';

import { simulate } from './simulate.ts';
import type { Simulation } from './simulate.ts';

/** The last status of a simulation, with its cause and next step in English. */
export const explained = (system: System, simulation: Simulation): ClusterStatus & { readonly said: string } => {
  const { cluster, nodes } = simulate(system, simulation).at(-1) ?? assert.fail();
  const { cause, next } = clusterSummary(cluster.status, (id) => nodes.get(id)?.status);
  const said = [cause, next ?? []].flat().map((text) => renderText(text, 'en'));
  return { ...cluster.status, said: said.join(' ') };
};

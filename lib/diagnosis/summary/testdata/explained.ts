import { renderText } from '#lib/messages/render.ts';
import { raft } from '#lib/systems/generic/generic.ts';
import { simulate } from '#lib/systems/testdata/simulate.ts';
import type { Simulation } from '#lib/systems/testdata/simulate.ts';

import { clusterSummary } from '../cluster-summary.ts';

/** The causes and next steps that were shown, one after the other. */
export const explained = (simulation: Omit<Simulation, 'port'>, system = raft, port = 2379) => {
  const said: string[] = [];
  const moments = simulate(system, {
    port,
    ...simulation,
    inspect: (state, _at, tMs) => {
      const { clusters, nodes } = state.projection();
      const cluster = clusters.get('simulated');
      if (cluster === undefined || tMs < 0) return;
      const { cause, next } = clusterSummary(cluster, (id) => nodes.get(id));
      const text = [cause, next ?? []]
        .flat()
        .map((each) => renderText(each, 'en'))
        .join(' ');
      if (text !== said.at(-1)) said.push(text);
    },
  });
  return { all: said.join('\n'), last: said.at(-1) ?? '', moments };
};

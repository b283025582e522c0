import { setTimeout as sleep } from 'node:timers/promises';

import { endpointsWith } from '#lib/consensus/readings/endpoints.ts';
import { probeKey } from '#lib/detection/plan.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import type { Clock, Ms } from '#lib/model/time.ts';

const WAIT_MS: Ms = 5000;
const POLL_MS: Ms = 250;

/**
 * Reads again how many replicas the partitions of some clusters need. Probers remember that for as long as their connection.
 * @param reconnect repeats a probe over a new connection
 * @returns the clusters that haven't answered in time
 */
export const rereadSettings = async (
  state: MonitorState,
  clusters: readonly string[],
  reconnect: (key: string) => void,
  mono: Clock['mono'],
): Promise<ReadonlySet<string>> => {
  const began = mono();
  const dueProbes = (id: string): string[] => {
    const group = state.groups.get(id);
    if (group?.plan.adapter == null) return [];
    if (group.memory.recovery.replicaSetsAskedAt() >= began) return [];
    // An observer takes no requests.
    const probed = group.plan.members.filter(
      ({ node }) => state.nodes.get(node)?.runtime.plan.via === undefined,
    );
    return endpointsWith(group.plan.adapter, 'replicaSets').flatMap((endpoint) =>
      probed.map(({ node }) => probeKey(id, node, endpoint)),
    );
  };
  for (;;) {
    const due = clusters.filter((id) => dueProbes(id).length > 0);
    if (due.length === 0 || mono() - began >= WAIT_MS) return new Set(due);
    for (const key of due.flatMap(dueProbes)) reconnect(key);
    await sleep(POLL_MS);
  }
};

import type { MessagePort } from 'node:worker_threads';

import type { Input } from '#lib/detection/machine.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import type { NodeNames } from '#lib/model/clusters/node-identity.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Symptom } from '#lib/model/clusters/symptom.ts';
import { link } from '#lib/runtime/rpc.ts';

/**
 * Serves the names of all nodes to thread `telemetry`, which asks for them while it receives something.
 * @param step gets what it found out about them
 */
export const serveNodeNames = (
  port: MessagePort,
  { nodes }: MonitorState,
  step: (input: Input) => unknown,
): void => {
  link(port, {
    symptoms: (symptoms) => void step({ kind: 'symptoms', symptoms }),
    nodeNames: () =>
      nodes
        .values()
        .map(({ runtime: { plan } }) => ({
          id: plan.id,
          name: plan.name,
          address: plan.address,
          labels: plan.labels,
        }))
        .toArray(),
    awayNodes: () =>
      nodes
        .values()
        .filter(({ decision: { state } }) => state === 'suspect' || state === 'down')
        .map(({ runtime }) => runtime.plan.id)
        .toArray(),
  } satisfies NodeNamesPeer);
};

/** What thread `watch` serves to `telemetry`. */
export interface NodeNamesPeer {
  nodeNames(): readonly NodeNames[];
  /** Nodes that are suspect or down. */
  awayNodes(): readonly NodeId[];
  /** Takes what logs and traces say about nodes. */
  symptoms(symptoms: readonly Symptom[]): void;
}

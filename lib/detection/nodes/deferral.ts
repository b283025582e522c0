import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';

import type { DueNodes } from './due-nodes.ts';
import { HeartbeatBacklog } from './heartbeat-backlog.ts';
import type { MonitoredNode } from './monitored-node.ts';

/** Fewer nodes stay in the processor's cache anyway, and their class needs each heartbeat to learn its delays. */
const MIN_NODES = 500;
const NO_NODE = -1;

/** Decides which heartbeats go to the backlog, without touching their nodes. It lasts as long as a plan. */
export class Deferral {
  readonly #due: DueNodes;
  readonly #backlog: HeartbeatBacklog;
  /** By the position of a probe: the `index` of its node, if its responses are nothing but heartbeats. */
  readonly #nodes: Int32Array;
  readonly #isLocal: Uint8Array;

  /** Gives the nodes their backlog. @param probes in the order of the plan */
  constructor(
    probes: readonly { readonly spec: ProbeSpec; readonly entry: MonitoredNode | undefined }[],
    due: DueNodes,
  ) {
    const isLarge = due.size >= MIN_NODES;
    this.#due = due;
    this.#backlog = new HeartbeatBacklog(isLarge ? due.size : 0);
    this.#nodes = new Int32Array(probes.length).fill(NO_NODE);
    this.#isLocal = new Uint8Array(probes.length);
    for (const [position, { spec, entry }] of probes.entries()) {
      if (!isLarge || entry === undefined || spec.endpoint !== 'liveness' || spec.reads !== null) continue;
      entry.backlog = this.#backlog;
      this.#nodes[position] = entry.index;
      this.#isLocal[position] = Number(entry.isLocal);
    }
  }

  /** Whether the responses of a probe can be deferred at all. */
  takes(position: number): boolean {
    return (this.#nodes[position] ?? NO_NODE) !== NO_NODE;
  }

  /** Defers a heartbeat if its node is steady. @returns what is known of that node; null: it must process it now */
  defer(position: number, answer: ProbeAnswer): Pick<MonitoredNode, 'isLocal'> | null {
    const index = this.#nodes[position] ?? NO_NODE;
    if (index === NO_NODE || !this.#due.isSteady(index, answer.monoAt) || !this.#backlog.add(index, answer))
      return null;
    this.#due.heard(index, answer.monoAt);
    return { isLocal: this.#isLocal[position] === 1 };
  }
}

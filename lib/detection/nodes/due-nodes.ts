import type { Ms } from '#lib/model/time.ts';

import type { MonitoredNode } from './monitored-node.ts';

const NEVER = Number.NEGATIVE_INFINITY;

/**
 * Which nodes a round must look at. Most of a large fleet is on time. Their times lie side by side here, because reading
 * them from each node ten times a second would take as long as evaluating its heartbeats.
 */
export class DueNodes {
  readonly #nodes: readonly MonitoredNode[];
  readonly #heardAt: Float64Array;
  readonly #onTimeMs: Float64Array;
  readonly #unchangedMs: Float64Array;

  /** All nodes are due at first. Sets their `index`. */
  constructor(nodes: readonly MonitoredNode[]) {
    this.#nodes = nodes;
    this.#heardAt = new Float64Array(nodes.length).fill(NEVER);
    this.#onTimeMs = new Float64Array(nodes.length);
    this.#unchangedMs = new Float64Array(nodes.length);
    for (const [index, entry] of nodes.entries()) entry.index = index;
  }

  /**
   * Leaves out a node that is up.
   * @param heardAt its last heartbeat, monotonic
   * @param onTimeMs for how long after it the next one isn't late
   * @param unchangedMs for how long everything that is shown of the node stays as it is; 0: it may change any time
   */
  postpone({ index }: MonitoredNode, heardAt: Ms, onTimeMs: Ms, unchangedMs: Ms): void {
    this.#heardAt[index] = heardAt;
    this.#onTimeMs[index] = onTimeMs;
    this.#unchangedMs[index] = unchangedMs === 0 ? NEVER : unchangedMs;
  }

  /** Whether a node is known to be up with a φ of 0, so that nothing else of it has to be loaded. */
  isUnchanged({ index }: MonitoredNode, at: Ms): boolean {
    return at < (this.#heardAt[index] ?? NEVER) + (this.#unchangedMs[index] ?? NEVER);
  }

  /** Includes a node in the next round. */
  include({ index }: MonitoredNode): void {
    this.#heardAt[index] = NEVER;
  }

  /** The nodes that aren't known to be on time. */
  late(at: Ms): MonitoredNode[] {
    return this.#past(this.#onTimeMs, at);
  }

  /** The nodes of which something else may have to be shown. */
  changed(at: Ms): MonitoredNode[] {
    return this.#past(this.#unchangedMs, at);
  }

  #past(spansMs: Float64Array, at: Ms): MonitoredNode[] {
    const due: MonitoredNode[] = [];
    const heardAt = this.#heardAt;
    for (let index = 0; index < spansMs.length; index += 1) {
      const entry = at < (heardAt[index] ?? 0) + (spansMs[index] ?? 0) ? undefined : this.#nodes[index];
      if (entry !== undefined) due.push(entry);
    }
    return due;
  }
}

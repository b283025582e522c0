import type { Product } from '#bench/harness/product.ts';

export interface FleetShape {
  readonly nodes: number;
  readonly perRack: number;
  readonly racksPerZone: number;
  readonly intervalMs?: number;
  /** What all names begin with. */
  readonly prefix?: string;
}

/** Nodes that push heartbeats, grouped into racks and zones. */
export interface PushedFleet {
  /** The IDs of the nodes in a rack. Racks are numbered from 1. */
  rack(number: number): readonly string[];
  silence(nodes: readonly string[]): void;
  /** Makes all nodes push again. */
  wake(): void;
  stop(): Promise<void>;
}

const BATCH = 1000;
const two = (number: number): string => String(number).padStart(2, '0');

/** Starts pushing. Quorate must have a heartbeat job that accepts pushes. */
export const pushFleet = (
  product: Product,
  { nodes, perRack, racksPerZone, intervalMs = 1000, prefix = 'e' }: FleetShape,
): PushedFleet => {
  const all = Array.from({ length: nodes }, (_, i) => {
    const rack = Math.floor(i / perRack);
    return {
      node: `${prefix}-${two(rack + 1)}-${two((i % perRack) + 1)}`,
      rack: rack + 1,
      labels: {
        zone: String.fromCharCode(97 + Math.floor(rack / racksPerZone)),
        rack: `r${two(rack + 1)}`,
      },
    };
  });
  const silent = new Set<string>();
  let seq = 0;
  let sending: Promise<unknown> = Promise.resolve();
  const push = (): void => {
    seq += 1;
    const beats = all
      .filter(({ node }) => !silent.has(node))
      .map(({ node, labels }) => ({ node, seq, incarnation: 'one', labels }));
    const batches = Array.from({ length: Math.ceil(beats.length / BATCH) }, (_, i) =>
      fetch(`${product.url}/api/heartbeats`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(beats.slice(i * BATCH, (i + 1) * BATCH)),
      }).then((response) => response.arrayBuffer()),
    );
    sending = Promise.allSettled([sending, ...batches]);
  };
  push();
  const timer = setInterval(push, intervalMs);
  return {
    rack: (number) => all.filter(({ rack }) => rack === number).map(({ node }) => node),
    silence: (chosen) => chosen.forEach((node) => silent.add(node)),
    wake: () => silent.clear(),
    stop: async () => {
      clearInterval(timer);
      await sending;
    },
  };
};

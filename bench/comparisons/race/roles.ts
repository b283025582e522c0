import { setTimeout as sleep } from 'node:timers/promises';

import type { Random } from '#bench/harness/random.ts';
import type { Ms } from '#lib/model/time.ts';

import type { FleetNode } from './fleet.ts';
import type { Behavior } from './node.ts';

/** What happens to one node. */
export interface Role {
  readonly kind: string;
  readonly usual?: Behavior;
  /** Plays it for about so long. */
  readonly play?: (node: FleetNode, ms: Ms, random: Random) => Promise<void>;
}

const during =
  (begin: (node: FleetNode) => void, end: (node: FleetNode) => void | Promise<void>) =>
  async (node: FleetNode, ms: Ms): Promise<void> => {
    begin(node);
    await sleep(ms);
    await end(node);
  };
const killed = during(
  (node) => node.signal('SIGKILL'),
  (node) => node.start(),
);
const frozen = during(
  (node) => node.signal('SIGSTOP'),
  (node) => node.signal('SIGCONT'),
);
const dropping = (match: string) =>
  during(
    (node) => node.drop(match),
    (node) => node.drop(null),
  );
const behaving = (changes: Behavior) =>
  during(
    (node) => node.behave(changes),
    (node) => node.behave({}),
  );
const times = (length: number, role: Role): Role[] => Array.from({ length }, () => role);

/** Faults that every new client notices. */
export const OUTAGES: readonly Role[] = [
  ...times(4, { kind: 'kill', play: killed }),
  ...times(7, { kind: 'freeze', play: frozen }),
  ...times(6, { kind: 'blackhole', play: dropping('') }),
  { kind: 'closed listener', play: behaving({ isListenerClosed: true }) },
  { kind: 'dropped SYN', play: dropping('tcp flags & syn == syn') },
];

export const PARTIAL_FAULTS: readonly Role[] = [
  ...[30, 50].map((percent) => ({
    kind: `${percent} % errors`,
    play: behaving({ errors: { share: percent / 100, status: 500 } }),
  })),
  {
    kind: 'crash loop',
    play: async (node, ms) => {
      for (let left = ms; left >= 17_000; left -= 17_000)
        await Promise.all([killed(node, 5000), sleep(17_000)]);
    },
  },
  { kind: '20 ms becomes 400 ms', play: behaving({ latencyMs: 400 }) },
  { kind: '100 ms becomes 2 s', usual: { latencyMs: 100 }, play: behaving({ latencyMs: 2000 }) },
];

/** Healthy nodes, about which every message is false. */
export const NOISE: readonly Role[] = [
  ...[1, 2, 3, 5, 8].map((seconds): Role => ({
    kind: `pauses of ${seconds} s`,
    play: async (node, ms, random) => {
      const end = Date.now() + ms;
      while (Date.now() < end) {
        await sleep(60_000 + random.below(60_000));
        await frozen(node, seconds * 1000);
      }
    },
  })),
  ...[2, 5, 10, 30].map((percent) => ({
    kind: `${percent} % packet loss`,
    play: dropping(`numgen random mod 100 < ${percent}`),
  })),
  ...[1, 1.5].map((tailShape) => ({ kind: `heavy tail (Pareto ${tailShape})`, usual: { tailShape } })),
  { kind: 'closed connections', usual: { closeShare: 0.2 } },
  ...[429, 502].map((status) => ({ kind: `2 % of ${status}`, usual: { errors: { share: 0.02, status } } })),
  {
    kind: '20 ms becomes 60 ms',
    play: async (node, ms) => {
      await sleep(ms / 2);
      node.behave({ latencyMs: 60 });
    },
  },
];

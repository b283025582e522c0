import { execFileSync } from 'node:child_process';
import { setTimeout as pause } from 'node:timers/promises';

import { z } from 'zod';

import { NFT } from '#bench/harness/hosts.ts';
import type { Ms } from '#lib/model/time.ts';

/** What was sent to one port of a host. */
export interface Sent {
  readonly host: string;
  readonly port: number;
  /** TCP packets with the flag PSH, which ends each write. So the steps of a login count, and a pipeline counts once. */
  readonly requests: number;
  readonly connections: number;
}

const ElementSchema = z.object({
  elem: z.object({
    val: z.object({ concat: z.tuple([z.string(), z.number()]) }),
    counter: z.object({ packets: z.number() }),
  }),
});
const ListingSchema = z.object({
  nftables: z.array(
    z.object({ set: z.object({ name: z.string(), elem: z.array(ElementSchema).default([]) }).optional() }),
  ),
});

const nft = (...args: string[]): string => execFileSync(NFT, args, { encoding: 'utf8' });

/** Packets from lower ports are a server's responses, such as those of the API server to Kubernetes's controllers. */
const FIRST_EPHEMERAL_PORT = 32_768;

const rulesFor = (hosts: readonly string[]): string => `table ip sent {
  set requests { type ipv4_addr . inet_service; flags dynamic; counter; }
  set connections { type ipv4_addr . inet_service; flags dynamic; counter; }
  chain out {
    type filter hook output priority 0;
    ip daddr != { ${hosts.join()} } accept
    tcp sport < ${FIRST_EPHEMERAL_PORT} accept
    tcp flags & psh == psh update @requests { ip daddr . tcp dport }
    tcp flags & (syn | ack) == syn update @connections { ip daddr . tcp dport }
  }
}`;

/** Lets the kernel count what the processes of this network namespace send to some hosts. */
export const countSent = async (hosts: readonly string[], durationMs: Ms): Promise<Sent[]> => {
  nft(rulesFor(hosts));
  await pause(durationMs);
  const listing = nft('--json', 'list table ip sent');
  nft('delete table ip sent');
  return ListingSchema.parse(JSON.parse(listing)).nftables.flatMap(
    ({ set }) =>
      set?.elem.map(({ elem: { val, counter } }) => ({
        host: val.concat[0],
        port: val.concat[1],
        requests: set.name === 'requests' ? counter.packets : 0,
        connections: set.name === 'connections' ? counter.packets : 0,
      })) ?? [],
  );
};

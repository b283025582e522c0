import { z } from 'zod';

import { addressAt } from '#lib/consensus/readings/client-addresses.ts';
import type { Body, Rules } from '#lib/consensus/readings/rules.ts';
import { text } from '#lib/consensus/readings/statement.ts';
import type { MemberSeen, PeerSeen } from '#lib/model/clusters/reading.ts';
import { hostOf, parseHostPort } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';

const neighbors = z.object({
  /** The port on which it listens itself. A replica doesn't tell its own, so this is the best guess. */
  port: z.number(),
  /** Null: it has none, or several. */
  source: z
    .object({ host: z.string(), port: z.number(), isHeard: z.boolean(), lastHeardMs: z.number().nullable() })
    .nullable(),
  /** All of its sources, each with the `serverId` that it has found there; empty: none yet, or the system has none. */
  upstreams: z.array(z.object({ host: z.string(), port: z.number(), id: z.string() })).default([]),
  replicaHosts: z.array(z.string()),
});
/** Whom a server replicates from, and who replicates from it. A system with `listsNeighbors` has this in its status. */
export type Neighbors = z.infer<typeof neighbors>;

const NONE: Neighbors = { port: 0, source: null, upstreams: [], replicaHosts: [] };

const neighborsIn = (body: Body): Neighbors =>
  (body.kind === 'json' ? z.object({ neighbors }).safeParse(body.value).data?.neighbors : null) ?? NONE;

const probedAt = (url: unknown): HostPort | null => {
  const parsed = parseHostPort(String(url).replace(/^\w+:\/\//, ''));
  return parsed.ok ? parsed.address : null;
};

/** A neighbor on the server's own machine isn't on ours. A path is that of a Unix socket. */
const addressOf = (host: string, port: number, own: HostPort | null): HostPort | null =>
  addressAt(own !== null && /^(?:\/.*|localhost|127\.0\.0\.1|::1|)$/.test(host) ? hostOf(own) : host, port);

const placesIn = (url: unknown, body: Body) => {
  const { port, source, upstreams, replicaHosts } = neighborsIn(body);
  const own = probedAt(url);
  const guessed = replicaHosts.flatMap((host) => addressOf(host, port, own) ?? []);
  return {
    own,
    source,
    sourceAt: source && addressOf(source.host, source.port, own),
    upstreams: upstreams.map((each) => `${addressOf(each.host, each.port, own) ?? ''} ${each.id}`),
    replicas: [...new Set(guessed)].filter((address) => address !== own).sort(),
  };
};

const entryOf = (id: string, more: Partial<MemberSeen> = {}): MemberSeen => ({
  id,
  otherId: null,
  name: null,
  isLearner: false,
  urls: [`http://${id}`],
  peerUrls: [],
  ...more,
});

const peerOf = (id: string, up: true | null, lastHeardMs: number | null = null): PeerSeen => ({
  id,
  up,
  lastHeardMs,
  rttMs: null,
  rtts: null,
});

/** Reads `neighbors` in a status. These rules must come after that for `memberId`, which tells one server from all others. */
export const neighborRules: Rules = {
  leader: { derive: ({ url }, _before, body) => placesIn(url, body).sourceAt },
  members: {
    derive: ({ url, memberId }, _before, body) => {
      const { own, sourceAt, replicas } = placesIn(url, body);
      return own === null || memberId == null
        ? null
        : [
            entryOf(own, { otherId: text(memberId) }),
            ...(sourceAt === null ? [] : [entryOf(sourceAt)]),
            ...replicas.map((address) => entryOf(address, { isLearner: true })),
          ];
    },
  },
  peers: {
    derive: ({ url }, _before, body) => {
      const { source, sourceAt, replicas } = placesIn(url, body);
      return [
        ...(source?.isHeard === true && sourceAt !== null
          ? [peerOf(sourceAt, true, source.lastHeardMs)]
          : []),
        // A source may go on sending to a dead replica for many minutes.
        ...replicas.map((address) => peerOf(address, null)),
      ];
    },
  },
  upstreams: { derive: ({ url }, _before, body) => placesIn(url, body).upstreams },
  replicaHosts: { strings: 'neighbors.replicaHosts[*]' },
};

import { createServer } from 'node:http';
import type { RequestListener, Server } from 'node:http';

/** What the engine under test monitors and notifies: HTTP servers on free loopback ports. */

export interface Served {
  /** `host:port`. */
  readonly address: string;
  stop(): Promise<void>;
}

/** @param port a free one if absent */
export const serve = (listener: RequestListener, port = 0): Promise<Served & { readonly server: Server }> =>
  new Promise((resolve, reject) => {
    const server = createServer(listener);
    server.once('error', reject);
    server.listen(port, '127.0.0.1', () => {
      const bound = server.address();
      resolve({
        server,
        address: `127.0.0.1:${typeof bound === 'object' && bound !== null ? bound.port : 0}`,
        stop: () =>
          new Promise((closed) => {
            server.close(() => closed());
            server.closeAllConnections();
          }),
      });
    });
  });

/**
 * Serves metrics that may change.
 * @param text called for every scrape; null: the target fails
 */
export const serveMetrics = (
  text: () => string | Uint8Array | null,
  type = 'text/plain; version=0.0.4',
): Promise<Served> =>
  serve((_request, response) => {
    const metrics = text();
    response.writeHead(metrics === null ? 500 : 200, { 'content-type': type });
    response.end(metrics ?? 'broken');
  });

export interface Delivery {
  readonly url: string;
  readonly authorization: string;
  /** Its `Idempotency-Key`. */
  readonly key: string;
  readonly body: unknown;
}

/** Serves a webhook that records what it receives. @param status what it responds */
export const serveWebhook = async (
  status: () => number = () => 200,
): Promise<Served & { readonly received: readonly Delivery[] }> => {
  const received: Delivery[] = [];
  const served = await serve((request, response) => {
    let text = '';
    request.on('data', (chunk: Buffer) => (text += chunk.toString()));
    request.on('end', () => {
      const { url = '', headers } = request;
      const { authorization = '' } = headers;
      received.push({ url, authorization, key: String(headers['idempotency-key']), body: text === '' ? null : JSON.parse(text) });
      response.writeHead(status()).end();
    });
  });
  return { ...served, received };
};

export interface Raft {
  addressOf(id: string): string;
  /** Cuts a follower off from the other members; null heals. */
  isolate(id: string | null): void;
  /** The cluster's entry in `clusters` of a `quorate.yml`. */
  readonly config: string;
  kill(id: string): Promise<void>;
  revive(id: string): Promise<void>;
  /** Messages from one member don't reach another any more; null: all links work again. */
  cut(link: { readonly from: string; readonly to: string } | null): void;
  stop(): Promise<void>;
}

const HEARD_MS = 20;
const SILENT_MS = 60_000;

/**
 * A Raft cluster as a monitor sees it: its members report their status over HTTP, but reach no consensus. If the leader
 * is killed, the first other member leads the next term, as long as a majority is alive.
 * @param commitIndex a decimal integer of any size
 */
export const startRaft = async (name: string, ids: readonly string[], commitIndex: string): Promise<Raft> => {
  const startedAt = new Date().toISOString();
  const alive = new Map<string, Served>();
  const ports = new Map<string, number>();
  const runs = new Map<string, number>();
  let term = 1;
  let leader: string | null = ids[0] ?? null;
  let isolated: string | null = null;
  let broken: Parameters<Raft['cut']>[0] = null;

  const elect = (): void => {
    if (leader !== null && alive.has(leader) && alive.size > ids.length / 2) return;
    leader = alive.size > ids.length / 2 ? (ids.find((id) => alive.has(id)) ?? null) : null;
    term += 1;
  };
  const statusOf = (id: string): string => {
    const peers = ids
      .filter((peer) => peer !== id)
      .map((peer) => {
        const up = alive.has(peer) && !(broken?.from === peer && broken.to === id) && isolated !== id && isolated !== peer;
        return { id: peer, up, lastHeardMs: up ? HEARD_MS : SILENT_MS, rttMs: 1 };
      });
    const status = {
      ...{ id, incarnation: `${id}/${runs.get(id)}`, startedAt },
      ...{ state: leader === id ? 'leader' : leader === null ? 'candidate' : 'follower', term, leader },
      ...{ voters: ids, learners: [], peers },
    };
    // Written by hand, because JavaScript can't represent every index.
    const log = `"commitIndex":${commitIndex},"appliedIndex":${commitIndex},"lastIndex":${commitIndex}`;
    return `${JSON.stringify(status).slice(0, -1)},${log}}`;
  };
  const start = async (id: string): Promise<void> => {
    runs.set(id, (runs.get(id) ?? 0) + 1);
    const served = await serve((request, response) => {
      response.writeHead(200, { 'content-type': 'application/json' });
      response.end(request.url === '/status' ? statusOf(id) : '{}');
    }, ports.get(id));
    ports.set(id, Number(served.address.split(':')[1]));
    alive.set(id, served);
  };
  for (const id of ids) await start(id);

  return {
    config: `{ name: ${name}, system: raft, members: [${ids
      .map((id, i) => `{ node: ${id}, address: "127.0.0.1:${ports.get(id)}", zone: ${'abc'.charAt(i % 3)}, host: h${i} }`)
      .join(', ')}] }`,
    kill: async (id) => {
      const served = alive.get(id);
      alive.delete(id);
      elect();
      await served?.stop();
    },
    revive: async (id) => {
      await start(id);
      elect();
    },
    isolate: (id) => void (isolated = id),
    addressOf: (id) => `127.0.0.1:${ports.get(id)}`,
    cut: (link) => {
      broken = link;
    },
    stop: async () => {
      for (const served of alive.values()) await served.stop();
    },
  };
};

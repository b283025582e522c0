import type { Ms } from '#lib/model/time.ts';

import type { Agenda } from '../world/agenda.ts';
import { httpResponse } from '../world/socket.ts';
import type { Peer, VirtualSocket } from '../world/socket.ts';
import { SLOW_MS } from './calendar.ts';
import type { Effect, Episode } from './calendar.ts';
import { CHECKS, CLUSTERS } from './company.ts';

const LATENCY_MS: Ms = 1;
const FIRST_RESEND_MS: Ms = 200;
/** Linux doubles its wait up to this. */
const LAST_RESEND_MS: Ms = 120_000;
/** etcd's election timeout, and half of its random part. */
const ELECTION_MS: Ms = 1500;

/** A process that speaks HTTP, and the path to it. */
class Server implements Peer {
  effect: Effect | null = null;
  readonly #sockets = new Set<VirtualSocket>();
  #held: (() => void)[] = [];
  readonly #agenda: Agenda;
  readonly #answer: (path: string) => string | null;

  /** @param answer returns the body; null: there is no such path */
  constructor(agenda: Agenda, answer: (path: string) => string | null) {
    this.#agenda = agenda;
    this.#answer = answer;
  }

  suffer(effect: Effect | null): void {
    this.effect = effect;
    if (effect === 'dead') for (const socket of this.#sockets) socket.reset();
    for (const serve of this.#held.splice(0)) serve();
  }

  carry(direction: 'out' | 'back', arrive: () => void, resendMs = FIRST_RESEND_MS): void {
    if (this.effect !== 'cut') return this.#agenda.after(LATENCY_MS, arrive);
    this.#agenda.after(resendMs, () => this.carry(direction, arrive, Math.min(2 * resendMs, LAST_RESEND_MS)));
  }

  accept(socket: VirtualSocket): boolean {
    if (this.effect === 'dead') return false;
    this.#sockets.add(socket.once('close', () => this.#sockets.delete(socket)));
    return true;
  }

  receive(socket: VirtualSocket, request: string): void {
    const { effect } = this;
    const [, path = ''] = request.split(' ', 2);
    const serve = (): void => {
      const body = this.#answer(path);
      socket.respond(httpResponse(body === null ? 404 : 200, body ?? ''));
    };
    if (effect === 'frozen') this.#held.push(() => this.receive(socket, request));
    else if (effect === 'dead' || !path.startsWith('/')) socket.reset();
    else if (effect === 'lost') socket.isForgotten = true;
    else if (effect === 'slow') this.#agenda.after(SLOW_MS, serve);
    else if (typeof effect === 'number') socket.respond(httpResponse(effect, ''));
    else serve();
  }
}

/** Members that answer like etcd. Without a majority they have no leader, and each election takes its time. */
const startCluster = (agenda: Agenda, { members }: (typeof CLUSTERS)[number], number: number) => {
  const idOf = (i: number): string => String(1000 * (number + 1) + i + 1);
  const listed = members.map(({ name, address }, i) => ({
    ID: idOf(i),
    name,
    peerURLs: [`http://${address.replace(':2379', ':2380')}`],
    clientURLs: [`http://${address}`],
  }));
  let [leader, term] = [0, 2];
  let leaderlessSince: Ms | null = null;
  const servers = members.map(
    (_, i) =>
      new Server(agenda, (path) => {
        const header = { cluster_id: idOf(-1), member_id: idOf(i) };
        if (path === '/v3/cluster/member/list') return JSON.stringify({ header, members: listed });
        if (path !== '/v3/maintenance/status') return null;
        const led =
          leaderlessSince === null ? { leader: idOf(leader) } : { errors: ['etcdserver: no leader'] };
        return JSON.stringify({ header, ...led, raftTerm: String(term) });
      }),
  );
  agenda.every(100, () => {
    const running = servers.flatMap(({ effect }, i) => (effect === null ? i : []));
    if (2 * running.length <= servers.length) leaderlessSince = agenda.now;
    else if (leaderlessSince === null && !running.includes(leader)) leaderlessSince = agenda.now;
    else if (leaderlessSince !== null && agenda.now - leaderlessSince >= ELECTION_MS)
      [leader, term, leaderlessSince] = [running[term % running.length] ?? 0, term + 1, null];
  });
  return servers.map((server, i) => [members[i]?.address ?? '', server] as const);
};

/** Starts the company's servers, and lets the episodes happen to them. @returns the server at an address */
export const startServers = (agenda: Agenda, episodes: readonly Episode[]): ((address: string) => Peer) => {
  const servers = new Map([
    ...CHECKS.map(({ address }) => [address, new Server(agenda, () => 'ok')] as const),
    ...CLUSTERS.flatMap((cluster, number) => startCluster(agenda, cluster, number)),
  ]);
  const serverAt = (address: string): Server => {
    const server = servers.get(address);
    if (server === undefined) throw new Error(`nothing has the address ${address}`);
    return server;
  };
  for (const { at, faults } of episodes)
    for (const { address, effect, afterMs, lengthMs } of faults) {
      agenda.after(at + afterMs - agenda.now, () => serverAt(address).suffer(effect));
      agenda.after(at + afterMs + lengthMs - agenda.now, () => serverAt(address).suffer(null));
    }
  return serverAt;
};

import type { Reachable } from '../connection.ts';

interface Entry {
  readonly id: string;
  readonly server: Server;
  hasStarted: boolean;
}

/** The servers that share one log and one member list. Elections take no time. */
export class Part {
  readonly id: string;
  entries: Entry[] = [];
  term = 1;
  #leader: Server | null = null;

  constructor(id: string) {
    this.id = id;
  }

  get running(): Server[] {
    return this.entries.flatMap(({ id, server }) =>
      server.life === 'running' && server.part === this && server.id === id ? server : [],
    );
  }

  /** How many more members may stop; negative: writes fail. */
  get margin(): number {
    return this.running.length - Math.floor(this.entries.length / 2) - 1;
  }

  leader(): Server | null {
    if (this.margin < 0) this.#leader = null;
    else if (this.#leader === null || !this.running.includes(this.#leader)) {
      this.#leader = this.running.at(-1) ?? null;
      this.term += 1;
    }
    return this.#leader;
  }

  /** Announces a server, which takes part once it starts. */
  add(server: Server, id: string): void {
    this.entries.push({ id, server, hasStarted: false });
    server.part = this;
    server.id = id;
  }

  remove(server: Server): void {
    this.entries = this.entries.filter((entry) => entry.server !== server);
  }
}

/** A process that answers like an etcd member, or a load balancer in front of some. */
export class Server implements Reachable {
  readonly seat: Reachable['seat'];
  readonly onEnd = new Set<() => void>();
  readonly #now: () => number;
  life: Reachable['life'] = 'gone';
  incarnation = 0;
  id = '';
  part: Part | null = null;
  /** Chooses who answers in its place. */
  backend: (() => Server | undefined) | null = null;

  constructor(name: string, now: () => number) {
    this.seat = { id: name, host: `${name}.invalid`, zone: '', group: null };
    this.#now = now;
  }

  get wall(): number {
    return this.#now();
  }

  start(): void {
    this.life = 'running';
    this.incarnation += 1;
    for (const entry of this.part?.entries ?? []) entry.hasStarted ||= entry.server === this;
  }

  stop(): void {
    this.life = 'gone';
    for (const hear of this.onEnd) hear();
  }

  arrive(read: () => void): void {
    read();
  }

  answer(path: string): object | null {
    const { part, backend } = this;
    if (part === null) return backend?.()?.answer(path) ?? null;
    const header = { cluster_id: part.id, member_id: this.id };
    if (path === '/v3/maintenance/status')
      return { header, leader: part.leader()?.id, raftTerm: String(part.term) };
    if (path !== '/v3/cluster/member/list') return null;
    const members = part.entries.map(({ id, server: { seat }, hasStarted }) => ({
      ID: id,
      peerURLs: [`http://${seat.host}:2380`],
      ...(hasStarted ? { name: seat.id, clientURLs: [`http://${seat.host}:2379`] } : {}),
    }));
    return { header, members };
  }
}

/** The truth about a cluster that people operate. */
export class Site {
  readonly servers: Server[] = [];
  readonly #now: () => number;
  #ids = 1000;
  main: Part;
  /** How many voters were lost, and neither replaced nor given up. */
  missing = 0;
  rebuilds = 0;

  constructor(size: number, now: () => number) {
    this.#now = now;
    this.main = this.found(Array.from({ length: size }, () => this.newServer()));
  }

  newId(): string {
    return String((this.#ids += 1));
  }

  newServer(): Server {
    const server = new Server(`n${this.servers.length + 1}`, this.#now);
    this.servers.push(server);
    return server;
  }

  /** Starts servers with empty data folders as a new cluster. */
  found(servers: readonly Server[]): Part {
    const part = new Part(this.newId());
    for (const server of servers) part.add(server, this.newId());
    for (const server of servers) server.start();
    return part;
  }

  /** Starts a server as the only member of its cluster, with the same ids. */
  force(server: Server): Part {
    const part = new Part(this.main.id);
    part.term = this.main.term;
    part.add(server, server.id);
    server.start();
    return part;
  }

  /** How many parts accept writes. */
  get writable(): number {
    return new Set(this.servers.flatMap(({ part }) => (part !== null && part.margin >= 0 ? part : []))).size;
  }
}

import type { Effects, Json, Machine } from '#demo/machine.ts';
import { createPaxos } from '#demo/paxos/paxos.ts';
import { createRaft } from '#demo/raft/raft.ts';
import { heartbeatOf, statusOf } from '#demo/statement.ts';
import { ELECTION_MS, HEARTBEAT_MS } from '#demo/supervisor/roster.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Agenda } from './agenda.ts';
import type { Network } from './network.ts';

export interface Seat {
  readonly id: string;
  readonly host: string;
  readonly zone: string;
  /** Null for a plain node without a consensus group. */
  readonly group: { readonly id: string; readonly protocol: 'raft' | 'paxos' } | null;
}

export interface Surroundings {
  readonly agenda: Agenda;
  readonly network: Network;
  readonly random: () => number;
  /** Wall clock time at the start of the simulation. */
  readonly epoch: Ms;
  readonly process: (id: string) => Process | undefined;
  readonly isHostUp: (host: string) => boolean;
}

/** How many messages a socket buffers for a process that isn't reading. The rest is lost. */
const MAX_HELD = 200;

/** A process of the sample cluster without sockets and disk, with the same state machine and responses. */
export class Process {
  readonly seat: Seat;
  life: 'running' | 'frozen' | 'gone' = 'gone';
  /** When it last started or resumed. */
  runningSince: Ms = 0;
  /** When it last ended; -1: never. */
  endedAt: Ms = -1;
  /** Number of starts so far. */
  incarnation = 0;
  /** How far its wall clock is off. */
  skewMs: Ms = 0;
  isDiskFull = false;
  voters: readonly string[];
  /** Called when the process ends, so that its open connections can be reset. */
  readonly onEnd = new Set<() => void>();
  machine: Machine | null = null;
  /** Everything that it has written to disk. */
  readonly journal: Json[] = [];
  /** Fields that its status leaves out, as other implementations do. */
  unreported: readonly string[] = [];
  readonly #around: Surroundings;
  #held: (() => void)[] = [];
  #startedAt = '';
  #beats = 0;
  #requests = 0;

  constructor(seat: Seat, voters: readonly string[], around: Surroundings) {
    this.seat = seat;
    this.voters = voters;
    this.#around = around;
  }

  /** Does nothing while the host is down or if the member was removed. */
  start(): void {
    const { agenda, random, isHostUp } = this.#around;
    const { id, group, host } = this.seat;
    if (this.life !== 'gone' || !isHostUp(host) || (group !== null && !this.voters.includes(id))) return;
    this.life = 'running';
    this.runningSince = agenda.now;
    this.incarnation += 1;
    this.#startedAt = new Date(this.wall).toISOString();
    this.#beats = 0;
    if (group === null) return;
    const create = group.protocol === 'raft' ? createRaft : createPaxos;
    this.machine = create({
      id,
      peers: this.voters,
      random,
      heartbeatMs: HEARTBEAT_MS,
      electionMs: ELECTION_MS,
    });
    this.machine.restore(this.journal, agenda.now);
  }

  /** Ends the process as SIGKILL or a host crash does. */
  end(): void {
    if (this.life === 'gone') return;
    this.life = 'gone';
    this.endedAt = this.#around.agenda.now;
    this.machine = null;
    this.#held = [];
    for (const hear of this.onEnd) hear();
  }

  freeze(): void {
    if (this.life === 'running') this.life = 'frozen';
  }

  thaw(): void {
    if (this.life !== 'frozen') return;
    this.life = 'running';
    this.runningSince = this.#around.agenda.now;
    const held = this.#held;
    this.#held = [];
    for (const read of held) read();
  }

  /** Delivers a message, which is read at once, after a thaw, or never. */
  arrive(read: () => void): void {
    if (this.life === 'running') read();
    else if (this.life === 'frozen' && this.#held.length < MAX_HELD) this.#held.push(read);
  }

  tick(): void {
    if (this.life === 'running' && this.machine !== null)
      this.#apply(this.machine.tick(this.#around.agenda.now));
  }

  write(): void {
    if (this.life !== 'running' || this.machine === null) return;
    this.#requests += 1;
    const command = { key: `k${this.#requests % 5}`, value: String(this.#requests) };
    this.#apply(this.machine.propose(`r${this.#requests}`, command, this.#around.agenda.now));
  }

  /** Current time on the process's wall clock. */
  get wall(): Ms {
    return this.#around.epoch + this.#around.agenda.now + this.skewMs;
  }

  /** The response body for a path, or null if the path doesn't exist. */
  answer(path: string): object | null {
    const { id, group } = this.seat;
    const life = { id, incarnation: `${id}/${this.incarnation}`, startedAt: this.#startedAt };
    if (path === '/heartbeat') return heartbeatOf(life, (this.#beats += 1));
    if (path !== '/status' || this.machine === null || group === null) return null;
    const status = statusOf(life, group.id, this.machine, this.#around.agenda.now);
    return Object.fromEntries(Object.entries(status).filter(([name]) => !this.unreported.includes(name)));
  }

  #receive(from: string, body: Json): void {
    if (this.machine !== null) this.#apply(this.machine.receive(from, body, this.#around.agenda.now));
  }

  /**
   * Safety depends on the order: records go to disk before messages are sent. A member that can't write exits, as
   * the real one does.
   */
  #apply({ records, messages }: Effects): void {
    if (records.length > 0 && this.isDiskFull) return this.end();
    this.journal.push(...records);
    const { agenda, network, process } = this.#around;
    const { id } = this.seat;
    for (const { to, body } of messages) {
      const ms = network.travelMs(id, to);
      if (ms === null) continue;
      agenda.after(ms, () => {
        const peer = process(to);
        peer?.arrive(() => peer.#receive(id, body));
      });
    }
  }
}

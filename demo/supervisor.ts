import { randomBytes } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { entryFile } from '#lib/runtime/installation.ts';
import type { DemoDescription, DemoMember, FaultCommand } from '#demo/description.ts';
import { refusal } from '#lib/model/refusal.ts';

import { nameLeader, untilStarted } from '#demo/starting.ts';
import { Child } from '#demo/supervisor/child.ts';
import type { Fault, FaultKind } from '#demo/supervisor/faults.ts';
import { conditionsOf, FAULT_KINDS, MONITOR, valueOf } from '#demo/supervisor/faults.ts';
import { forgetProcesses, killLeftovers, rememberProcesses } from '#demo/supervisor/leftovers.ts';
import { choosePorts } from '#demo/supervisor/ports.ts';
import type { Seat } from '#demo/supervisor/roster.ts';
import {
  ELECTION_MS,
  HEARTBEAT_MS,
  LISTEN_HOST,
  nodesOf,
  PROTOCOLS,
  ROSTER,
  SERVICES,
  STOCK,
  WRITES_PER_SECOND,
} from '#demo/supervisor/roster.ts';

/** A process that was just resumed, or that runs on a busy machine, may need several attempts. */
const SEND_TIMEOUT_MS = 2000;
const SEND_WITHIN_MS = 20_000;
const RESEND_MS = 100;

export interface SampleNode {
  readonly node: string;
  readonly address: string;
  readonly zone: string;
  readonly host: string;
}

/** How to monitor the sample cluster. Addresses stay the same across runs. */
export interface SampleConfig {
  readonly clusters: readonly {
    readonly name: 'kv' | 'px';
    readonly system: 'raft' | 'paxos';
    readonly members: readonly SampleNode[];
    readonly electionTimeoutMs: number;
  }[];
  readonly heartbeats: { readonly job: 'services'; readonly nodes: readonly SampleNode[] };
  readonly scrapeTargets: readonly {
    readonly address: string;
    readonly job: Seat['group'];
    readonly labels: { readonly node: string; readonly zone: string; readonly host: string };
  }[];
}

export interface SampleCluster {
  config(): SampleConfig;
  describe(): DemoDescription;
  /**
   * Injects a fault and returns its ID.
   * @throws if the kind or the node is unknown, or if a restarted process doesn't come up
   */
  inject(command: FaultCommand): Promise<string>;
  heal(id: string): Promise<void>;
  /** Restarts dead processes, resumes stopped ones and clears every other fault. */
  healAll(): Promise<void>;
  /** Stops every process and waits until it has exited. */
  stop(): Promise<void>;
}

export interface SampleClusterOptions {
  /** Holds the journals, ports and process IDs. */
  readonly dir: string;
  readonly log: (line: string) => void;
  /** Receives the spans and log lines of all processes as OTLP/HTTP; absent: none are written. */
  readonly telemetryUrl?: string;
  readonly telemetryToken?: string;
  /** Stops the cluster when aborted. */
  readonly signal: AbortSignal;
  /** A folder with other programs in its `demo/`, for tests. */
  readonly root?: string;
}

/**
 * Starts the sample cluster: a Raft group of five members, a Multi-Paxos group of three and two services, each in
 * its own process.
 */
export const startSampleCluster = async (options: SampleClusterOptions): Promise<SampleCluster> => {
  options.signal.throwIfAborted();
  await mkdir(options.dir, { recursive: true });
  const left = await killLeftovers(options.dir);
  if (left.length > 0) options.log(`killed ${left.length} processes that an earlier run had left behind`);
  const ports = await choosePorts(
    options.dir,
    ROSTER.map((seat) => seat.node),
    LISTEN_HOST,
  );
  const supervisor = new Supervisor(options, ports);
  const abort = (): void => void supervisor.stop();
  options.signal.addEventListener('abort', abort, { once: true });
  try {
    await supervisor.startAll();
    options.signal.throwIfAborted();
  } catch (error) {
    await supervisor.stop();
    throw error;
  }
  return supervisor;
};

class Supervisor implements SampleCluster {
  readonly #options: SampleClusterOptions;
  readonly #ports: ReadonlyMap<string, number>;
  readonly #token = randomBytes(24).toString('hex');
  readonly #children: ReadonlyMap<string, Child>;
  #faults: Fault[] = [];
  #nextFault = 1;
  #stopped: Promise<void> | null = null;
  #work: Promise<unknown> = Promise.resolve();

  constructor(options: SampleClusterOptions, ports: ReadonlyMap<string, number>) {
    this.#options = options;
    this.#ports = ports;
    this.#children = new Map(ROSTER.map((seat) => [seat.node, this.#childOf(seat)]));
  }

  async startAll(): Promise<void> {
    await Promise.all([...this.#children.keys()].map((node) => this.#start(node)));
    // Before the first election, each member would refuse the monitor's write check.
    const members = this.config().clusters.flatMap((cluster) =>
      cluster.members.map(({ address }) => address),
    );
    await untilStarted(
      async () => this.#options.signal.aborted || (await nameLeader(members)).every(Boolean),
    );
  }

  config(): SampleConfig {
    const nodes = (group: Seat['group']): SampleNode[] =>
      nodesOf(group).map(({ node, zone, host }) => ({ node, address: this.#address(node), zone, host }));
    return {
      clusters: (['kv', 'px'] as const).map((name) => ({
        name,
        system: PROTOCOLS[name],
        members: nodes(name),
        electionTimeoutMs: ELECTION_MS.max,
      })),
      heartbeats: { job: 'services', nodes: nodes('services') },
      scrapeTargets: ROSTER.map(({ node, group, zone, host }) => ({
        address: this.#address(node),
        job: group,
        labels: { node, zone, host },
      })),
    };
  }

  describe(): DemoDescription {
    const members = (group: Seat['group']): DemoMember[] =>
      nodesOf(group).map(({ node, zone }) => {
        const child = this.#child(node);
        return { node, zone, pid: child.pid, address: this.#address(node), alive: child.alive };
      });
    return {
      groups: [
        { id: 'kv', members: members('kv') },
        { id: 'px', members: members('px') },
      ],
      services: members('services'),
      faults: [...this.#faults],
    };
  }

  inject(command: FaultCommand): Promise<string> {
    return this.#inTurn(async () => {
      const kind = FAULT_KINDS.find((candidate) => candidate === command.kind);
      if (kind === undefined)
        throw refusal(
          'bad-request',
          `the sample cluster cannot do '${command.kind}'; it can do ${FAULT_KINDS.join(', ')}`,
        );
      this.#child(command.node);
      if (command.peer !== undefined && command.peer !== MONITOR) this.#child(command.peer);
      if (command.peer === command.node)
        throw refusal('bad-request', `peer: ${command.node} cannot be cut off from itself`);
      const value = valueOf(command);
      const fault = { ...command, value, id: `fault-${this.#nextFault++}`, at: Date.now() };
      await this.#apply(kind, fault);
      return fault.id;
    });
  }

  heal(id: string): Promise<void> {
    return this.#inTurn(async () => {
      const fault = this.#faults.find((candidate) => candidate.id === id);
      if (fault === undefined) throw refusal('not-found', `no fault has the id "${id}"`);
      if (fault.kind === 'kill') await this.#revive(fault.node);
      else if (fault.kind === 'stop') await this.#continue(fault.node);
      else {
        this.#faults = this.#faults.filter((candidate) => candidate !== fault);
        if (fault.kind === 'damage') await this.#revive(fault.node);
        await this.#tellAll();
      }
    });
  }

  healAll(): Promise<void> {
    return this.#inTurn(async () => {
      this.#faults = this.#faults.filter(({ kind }) => kind === 'kill' || kind === 'stop');
      for (const child of this.#children.values()) if (child.paused) await this.#continue(child.node);
      await Promise.all(
        [...this.#children.values()].map((child) => (child.alive ? null : this.#revive(child.node))),
      );
      await this.#tellAll();
    });
  }

  stop(): Promise<void> {
    this.#stopped ??= (async () => {
      await Promise.all([...this.#children.values()].map((child) => child.stop()));
      await this.#work.catch(() => undefined);
      await Promise.all([...this.#children.values()].map((child) => child.kill())); // started meanwhile
      forgetProcesses(this.#options.dir);
    })();
    return this.#stopped;
  }

  async #apply(kind: FaultKind, fault: Fault): Promise<void> {
    const child = this.#child(fault.node);
    switch (kind) {
      case 'kill':
        await child.kill();
        this.#forget(fault.node, ['kill', 'stop']);
        this.#faults.push(fault);
        return;
      case 'stop':
        if (!child.alive) throw refusal('conflict', `${fault.node} is not running; restart it first`);
        child.signal('SIGSTOP');
        this.#forget(fault.node, ['stop']);
        this.#faults.push(fault);
        return;
      case 'continue':
        return this.#continue(fault.node);
      case 'restart':
        await child.kill();
        return this.#revive(fault.node);
      case 'partition':
        this.#faults.push(fault);
        return this.#tellAll();
      case 'damage':
      case 'disk-stall':
      case 'disk-fill':
      case 'disk-full':
        if (ROSTER.some((seat) => seat.node === fault.node && seat.group === 'services'))
          throw refusal('bad-request', `node: ${fault.node} writes nothing to its disk`);
      // falls through
      case 'slow':
      case 'drop':
      case 'skew':
        this.#forget(fault.node, [kind]);
        this.#faults.push(fault);
        return kind === 'disk-stall' ? this.#tellAll() : this.#tell(fault.node);
    }
  }

  async #revive(node: string): Promise<void> {
    this.#forget(node, ['kill', 'stop']);
    if (!this.#child(node).alive) await this.#start(node);
  }

  async #continue(node: string): Promise<void> {
    this.#forget(node, ['stop']);
    this.#child(node).signal('SIGCONT');
    await this.#tell(node);
  }

  async #start(node: string): Promise<void> {
    if (this.#stopped !== null) throw refusal('unavailable', 'the sample cluster is stopping');
    const { ready } = this.#child(node).start();
    rememberProcesses(
      this.#options.dir,
      [...this.#children.values()].flatMap((child) => child.pid ?? []),
    );
    await ready;
    if (this.#faults.length > 0) await this.#tell(node);
  }

  #forget(node: string, kinds: readonly string[]): void {
    this.#faults = this.#faults.filter((fault) => fault.node !== node || !kinds.includes(fault.kind));
  }

  async #tellAll(): Promise<void> {
    await Promise.all([...this.#children.keys()].map((node) => this.#tell(node)));
  }

  /** Sends a process the faults it must simulate. A dead or stopped process receives them when it runs again. */
  async #tell(node: string): Promise<void> {
    const child = this.#child(node);
    for (const end = performance.now() + SEND_WITHIN_MS; child.alive && !child.paused;) {
      const rejected = await this.#tellOnce(node);
      // A member with a damaged journal ends by itself. Whatever comes next must find it gone.
      if (rejected === null && this.#faults.some((each) => each.node === node && each.kind === 'damage'))
        return child.exited();
      if (rejected === null) return;
      if (performance.now() > end) throw new Error(`${node} does not take its faults: ${rejected}`);
      await sleep(RESEND_MS);
    }
  }

  /** @returns the error, or null on success */
  async #tellOnce(node: string): Promise<string | null> {
    try {
      const response = await fetch(`http://${this.#address(node)}/admin/conditions`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', 'x-demo-token': this.#token },
        body: JSON.stringify(conditionsOf(node, this.#faults, (isolated) => this.#othersOf(isolated))),
        signal: AbortSignal.timeout(SEND_TIMEOUT_MS),
      });
      const text = await response.text();
      return response.ok ? null : `HTTP ${response.status} ${text}`;
    } catch (cause) {
      return cause instanceof Error ? cause.message : String(cause);
    }
  }

  /** The nodes that an isolated node can't reach: its group, or for a service the members it writes to. */
  #othersOf(node: string): string[] {
    const group = ROSTER.find((seat) => seat.node === node)?.group;
    return ROSTER.filter(
      (seat) => seat.node !== node && (seat.group === group) !== (group === 'services'),
    ).map((seat) => seat.node);
  }

  /** Runs one change at a time, so that a restart and a partition of the same node never overlap. */
  #inTurn<T>(change: () => Promise<T>): Promise<T> {
    const done = this.#work
      .catch(() => undefined)
      .then(() => {
        if (this.#stopped !== null) throw refusal('unavailable', 'the sample cluster is stopping');
        return change();
      });
    this.#work = done.catch(() => undefined);
    return done;
  }

  #child(node: string): Child {
    const child = this.#children.get(node);
    if (child === undefined)
      throw refusal(
        'bad-request',
        `'${node}' is not in the sample cluster; its nodes are ${ROSTER.map((seat) => seat.node).join(', ')}`,
      );
    return child;
  }

  #address(node: string): string {
    return `${LISTEN_HOST}:${this.#ports.get(node)}`;
  }

  #childOf(seat: Seat): Child {
    const shared = {
      id: seat.node,
      port: this.#ports.get(seat.node),
      host: LISTEN_HOST,
      zone: seat.zone,
      hostLabel: seat.host,
    };
    const portsOf = (group: Seat['group']) =>
      Object.fromEntries(nodesOf(group).map(({ node }) => [node, this.#ports.get(node)]));
    const addressesOf = (group: Seat['group']) =>
      Object.fromEntries(nodesOf(group).map(({ node }) => [node, this.#address(node)]));
    const env =
      seat.group === 'services'
        ? {
            QUORATE_DEMO_SERVICE: JSON.stringify({
              ...shared,
              writesPerSecond: WRITES_PER_SECOND,
              targets: { kv: addressesOf('kv'), px: addressesOf('px') },
              stock: seat.node === STOCK ? null : { node: STOCK, address: this.#address(STOCK) },
            }),
          }
        : {
            QUORATE_DEMO_MEMBER: JSON.stringify({
              ...shared,
              group: seat.group,
              protocol: PROTOCOLS[seat.group],
              dir: path.resolve(this.#options.dir, seat.node),
              peers: Object.fromEntries(
                Object.entries(portsOf(seat.group)).filter(([id]) => id !== seat.node),
              ),
              heartbeatMs: HEARTBEAT_MS,
              electionMs: ELECTION_MS,
            }),
          };
    const { root } = this.#options;
    const source = seat.group === 'services' ? 'demo/service.ts' : 'demo/member.ts';
    return new Child({
      node: seat.node,
      file: root === undefined ? entryFile(source) : path.join(root, source),
      env: {
        ...env,
        QUORATE_DEMO_TOKEN: this.#token,
        OTEL_SERVICE_NAME: SERVICES[seat.node] ?? seat.group,
        ...(this.#options.telemetryUrl === undefined
          ? {}
          : { OTEL_EXPORTER_OTLP_ENDPOINT: this.#options.telemetryUrl }),
        ...(this.#options.telemetryToken === undefined
          ? {}
          : { OTEL_EXPORTER_OTLP_HEADERS: `authorization=Bearer%20${this.#options.telemetryToken}` }),
      },
      log: this.#options.log,
    });
  }
}

import type { Random } from '#bench/random.ts';
import { LAG_LIMIT } from '#lib/consensus/view/log/member-numbers.ts';
import type { NodeSnapshot, ProbeSeen, Snapshot } from '#lib/diagnosis/snapshot.ts';

import { isPaused, works } from './cluster.ts';
import type { Cluster, Process } from './cluster.ts';
import type { Telemetry } from './telemetry.ts';

const PROBES = 30;
const DOWN_LIMIT = 6.4;
const MEMORY_SECONDS = 600;
const PEER_SECONDS = 3;
const FRESH_SECONDS = 3;

/** What a monitor remembers about a node from its own probes. */
interface Memory {
  readonly probes: ProbeSeen[];
  heardAt: number;
  /** When it last read the node's report. */
  readAt: number;
  startedAt: number | null;
  worked: number;
  readonly restarts: number[];
  bootedAt: number | null;
  workedWhileSilent: { readonly at: number; readonly did: boolean } | null;
  accepts: boolean | null;
  hostAnswers: boolean | null;
  report: Pick<NodeSnapshot, 'measures' | 'peers'> | null;
  /** Peers that the node hadn't heard from in its previous report. */
  missed: ReadonlySet<string>;
}

export type Offer = 'exporter' | 'work' | 'canary' | 'starts' | 'peers' | 'connects' | 'errors' | 'memory';

export interface Monitor {
  readonly id: string;
  readonly zone: string | null;
  /** Whether it reaches the nodes over a different network than the nodes use among themselves. */
  readonly isApart: boolean;
  isBlind: boolean;
  isStalling: boolean;
  rivalSeconds: number;
  leaderlessSeconds: number;
  /** Types of evidence. Some systems and configurations don't provide all of them. */
  readonly offers: Readonly<Record<Offer, boolean>>;
  readonly memory: Map<string, Memory>;
}

const createMonitor = (id: string, cluster: Cluster, needs: readonly Offer[]): Monitor => {
  const { random } = cluster;
  const isApart = random.chance(0.5);
  return {
    id,
    zone: isApart ? null : random.pick(cluster.processes).machine.zone,
    isApart,
    isBlind: false,
    isStalling: false,
    rivalSeconds: 0,
    leaderlessSeconds: 0,
    offers: {
      exporter: random.chance(0.7),
      work: random.chance(0.7),
      canary: needs.includes('canary') || random.chance(0.7),
      starts: needs.includes('starts') || random.chance(0.85),
      peers: needs.includes('peers') || random.chance(0.9),
      connects: random.chance(0.85),
      errors: random.chance(0.6),
      memory: random.chance(0.4),
    },
    memory: new Map(
      cluster.processes.map((process) => [
        process.id,
        {
          probes: [],
          heardAt: 0,
          readAt: 0,
          startedAt: null,
          worked: 0,
          restarts: [],
          bootedAt: null,
          workedWhileSilent: null,
          accepts: null,
          hostAnswers: null,
          report: null,
          missed: new Set(),
        },
      ]),
    ),
  };
};

const isOpen = (cluster: Cluster, monitor: Monitor, { id }: Process): boolean =>
  !monitor.isBlind &&
  !cluster.blocked.has(`${monitor.id} ${id}`) &&
  !cluster.blocked.has(`${id} ${monitor.id}`);

const failed = (outcome: ProbeSeen['outcome'], error: string): ProbeSeen => ({
  outcome,
  error,
  rttMs: null,
});
const LATE = failed('timeout', 'no answer after 1.0 s');

/** Sends one probe. The result is what a real connection to a process in this state would yield. */
const probe = (cluster: Cluster, monitor: Monitor, process: Process): ProbeSeen => {
  const { random, now } = cluster;
  if (process.isRenamed) return failed('unreachable', 'getaddrinfo ENOTFOUND');
  if (!isOpen(cluster, monitor, process) || !process.machine.isUp) {
    const isNear = !process.machine.isUp && monitor.zone === process.machine.zone;
    return isNear && random.chance(0.5) ? failed('unreachable', 'EHOSTUNREACH') : LATE;
  }
  if (random.chance(cluster.loss)) return LATE;
  if (process.state === 'dead') return failed('refused', 'ECONNREFUSED');
  if (isPaused(cluster, process)) return LATE;
  if (process.certificate !== 'good')
    return failed(
      'tls',
      process.certificate === 'expired' ? 'certificate has expired' : 'self-signed certificate',
    );
  const rttMs =
    (0.5 + random.next()) *
      Math.exp(random.next() * 0.8) *
      process.slowness *
      (random.chance(0.003) ? 50 : 1) +
    (monitor.isStalling ? random.next() * 1800 : 0);
  if (rttMs > 1000) return LATE;
  if (process.isMoved) return { outcome: 'http-status', error: 'answered 404', rttMs };
  if (now - process.startedAt < 2 || random.chance(process.errorShare / 2))
    return { outcome: 'http-status', error: 'answered 503', rttMs };
  return { outcome: 'ok', error: null, rttMs };
};

const measuresOf = ({ random, committed, load }: Cluster, process: Process): NodeSnapshot['measures'] => ({
  isLagging: committed - process.applied - (random.chance(0.002) ? -2000 : 0) > LAG_LIMIT,
  clockOffset: { ms: process.clockOffsetMs + (random.next() - 0.5) * 20, errorMs: 10 },
  diskFreeShare: process.isDiskFull ? 0.001 : 0.4,
  cpuShare: Math.min(1, process.cpuShare + (random.chance(0.01) ? 0.5 : random.next() * 0.03)),
  gcShare: process.gcShare + (random.chance(0.005) ? 0.2 : 0),
  errorShare: process.errorShare * (0.8 + random.next() * 0.4) * Math.min(1.2, load),
  wasKilledForMemory: process.wasKilledForMemory,
});

const read = (cluster: Cluster, memory: Memory, process: Process): void => {
  const { now } = cluster;
  const isOther = memory.startedAt !== null && memory.startedAt !== process.startedAt;
  if (isOther) memory.restarts.push(now);
  const silent = now - memory.readAt;
  if (!isOther && memory.startedAt !== null && silent > 4)
    memory.workedWhileSilent = { at: now, did: process.worked - memory.worked > silent / 2 };
  const hears = (peer: Process): boolean =>
    now - (process.heard.get(peer.id) ?? process.startedAt) <= PEER_SECONDS;
  const peers = cluster.processes.filter((peer) => peer !== process);
  memory.report = {
    measures: measuresOf(cluster, process),
    peers: peers.map((peer) => ({
      id: peer.id,
      up: hears(peer),
      isRepeated: hears(peer) || memory.missed.has(peer.id),
    })),
  };
  memory.missed = new Set(peers.filter((peer) => !hears(peer)).map(({ id }) => id));
  memory.startedAt = process.startedAt;
  memory.worked = process.worked;
  memory.readAt = now;
};

const reporting = ({ processes, now }: Cluster, { memory }: Monitor): Process[] =>
  processes.filter(
    (process) => works(process) && now - (memory.get(process.id)?.readAt ?? 0) <= FRESH_SECONDS,
  );
const isLeading = (process: Process): boolean => process.leader === process.id;

/** One second of monitoring: probes each node and checks whether its port and host still respond. */
export const watch = (cluster: Cluster, monitor: Monitor): void => {
  for (const process of cluster.processes) {
    const memory = monitor.memory.get(process.id);
    if (memory === undefined) continue;
    const seen = probe(cluster, monitor, process);
    memory.probes.push(seen);
    if (memory.probes.length > PROBES) memory.probes.shift();
    const isThere = isOpen(cluster, monitor, process) && process.machine.isUp && !process.isRenamed;
    memory.accepts = seen.outcome === 'timeout' ? isThere && process.state !== 'dead' : null;
    memory.hostAnswers = monitor.offers.exporter ? isThere && !cluster.random.chance(cluster.loss) : null;
    if (monitor.offers.exporter && isThere) memory.bootedAt = process.machine.bootedAt;
    if (seen.outcome !== 'ok') continue;
    memory.heardAt = cluster.now;
    read(cluster, memory, process);
  }
  const leaders = reporting(cluster, monitor).filter(isLeading).length;
  monitor.rivalSeconds = leaders > 1 ? monitor.rivalSeconds + 1 : 0;
  monitor.leaderlessSeconds = leaders === 0 ? monitor.leaderlessSeconds + 1 : 0;
};

/** Suspicion (φ) from silence alone. It rises steeply, as for a node with regular heartbeats. */
const phiOf = (silentSeconds: number, noise: number): number =>
  silentSeconds < 1 ? noise * 0.5 : Math.min(99, noise * 0.8 + silentSeconds * 1.7);

const nodeOf = (
  cluster: Cluster,
  monitor: Monitor,
  process: Process,
  memory: Memory,
  telemetry: Telemetry,
): NodeSnapshot => {
  const { now, random } = cluster;
  const silent = now - memory.heardAt;
  const isReporting = now - memory.readAt <= FRESH_SECONDS;
  const isRecent = (at: number): boolean => now - at < MEMORY_SECONDS;
  return {
    id: process.id,
    host: process.machine.host,
    rack: null,
    zone: process.machine.zone,
    probes: [...memory.probes],
    phi: phiOf(silent, random.next()),
    downLimit: DOWN_LIMIT,
    silentMs: silent * 1000,
    usualRttMs: process.usualSlowness * 1.5,
    accepts: monitor.offers.connects ? memory.accepts : null,
    hostAnswers: memory.hostAnswers,
    isReporting,
    restartsAgoMs: monitor.offers.starts
      ? memory.restarts.filter(isRecent).map((at) => (now - at) * 1000)
      : null,
    isRebooted: memory.bootedAt === null ? null : isRecent(memory.bootedAt),
    workedWhileSilent:
      monitor.offers.work && memory.workedWhileSilent !== null && isRecent(memory.workedWhileSilent.at)
        ? memory.workedWhileSilent.did
        : null,
    symptoms: telemetry(process, silent, (sender) => isOpen(cluster, monitor, sender)),
    peers: isReporting && monitor.offers.peers ? (memory.report?.peers ?? []) : [],
    measures:
      isReporting && memory.report !== null
        ? {
            ...memory.report.measures,
            errorShare: monitor.offers.errors ? memory.report.measures.errorShare : null,
            wasKilledForMemory: monitor.offers.memory ? memory.report.measures.wasKilledForMemory : null,
          }
        : {
            isLagging: null,
            clockOffset: null,
            diskFreeShare: null,
            cpuShare: null,
            gcShare: null,
            errorShare: null,
            wasKilledForMemory: null,
          },
  };
};

const clusterOf = (cluster: Cluster, monitor: Monitor): Snapshot['cluster'] => {
  const { now, processes, newTerms, random, load } = cluster;
  const heard = reporting(cluster, monitor);
  const needs = Math.floor(processes.length / 2) + 1;
  const leaders = heard.filter(isLeading);
  const backed = leaders.filter(
    (leader) =>
      processes.filter((each) => each.leader === leader.id && each.term === leader.term).length >= needs,
  );
  const claims = leaders.map(({ id, term }) => ({
    node: id,
    term: { kind: 'term' as const, text: String(term), major: String(term), minor: null },
    valid: backed.some((each) => each.id === id),
    why: { code: 'claim', params: {} },
  }));
  const isKnown = heard.length >= needs;
  return {
    id: 'C',
    leader: {
      state: backed.length === 1 ? 'one' : leaders.length > 1 ? 'contested' : isKnown ? 'none' : 'unknown',
      claims,
    },
    leaderlessMs: monitor.leaderlessSeconds * 1000,
    rivalMs: monitor.rivalSeconds * 1000,
    electionTimeoutMs: 2000,
    peerSilenceMs: 4000,
    newTerms: isKnown ? newTerms.filter((at) => now - at < 60).length : null,
    isCommitStalled: isKnown ? now - cluster.committedAt > 5 : null,
    isDiverging: isKnown && new Set(heard.map(({ group }) => group)).size > 1 ? random.chance(0.5) : null,
    latencyRatio:
      processes.filter(({ slowness }) => slowness > 10).length > processes.length / 2
        ? 5
        : 0.8 + random.next() * 0.5,
    rateRatio: load * (0.9 + random.next() * 0.3),
    isDeploying: cluster.isDeploying,
    alarms: [],
  };
};

/** What the monitor currently knows. */
export const snapshotOf = (cluster: Cluster, monitor: Monitor, telemetry: Telemetry): Snapshot => ({
  monitor: {
    id: monitor.id,
    host: null,
    rack: null,
    zone: monitor.zone,
    canaryAnswers: monitor.offers.canary ? !monitor.isBlind : null,
    isDelayed: monitor.isStalling,
  },
  cluster: clusterOf(cluster, monitor),
  nodes: cluster.processes.flatMap((process) => {
    const memory = monitor.memory.get(process.id);
    return memory === undefined ? [] : [nodeOf(cluster, monitor, process, memory, telemetry)];
  }),
});

export const monitorsOf = (cluster: Cluster, random: Random, needs: readonly Offer[]): Monitor[] =>
  (random.chance(0.7) ? ['M'] : ['M', 'M2']).map((id) => createMonitor(id, cluster, needs));

import type { Random } from '#bench/harness/random.ts';
import { LAG_LIMIT } from '#lib/consensus/view/log/member-numbers.ts';
import { isWrongAnswer } from '#lib/detection/nodes/failed-checks.ts';
import type { Measures, NodeSnapshot, ProbeSeen, Snapshot } from '#lib/diagnosis/inference/snapshot.ts';

import { isPaused, works } from './cluster.ts';
import type { Cluster, Process } from './cluster.ts';
import type { Telemetry } from './telemetry.ts';

const PROBES = 30;
const DOWN_LIMIT = 6.4;
const MEMORY_SECONDS = 600;
const SLOW_TIMES = 10;
const MANY_TERMS = 4;
const PEER_SECONDS = 3;
const FRESH_SECONDS = 3;
/** The use of a machine's CPU is averaged over this time. */
export const CPU_SECONDS = 120;
/** Without a canary, a monitor suspects its own network only if it loses at least this many hosts. */
const ISOLATED_HOSTS = 3;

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
  report: (Pick<Measures, 'isLagging' | 'clockOffset'> & Pick<NodeSnapshot, 'peers'>) | null;
  /** The use of its machine's CPU in each of the last seconds. */
  readonly cpuShares: number[];
  /** Peers that the node hadn't heard from in its previous report. */
  missed: ReadonlySet<string>;
}

export type Offer = 'exporter' | 'work' | 'canary' | 'starts' | 'peers' | 'connects';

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

const createMonitor = (id: string, cluster: Cluster, offers: Monitor['offers']): Monitor => {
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
    offers,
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
          cpuShares: Array.from({ length: CPU_SECONDS }, () => process.machine.cpuShare),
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

const failed = (outcome: ProbeSeen['outcome'], error: string): ProbeSeen => ({ outcome, error });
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
  if (process.isMoved) return { outcome: 'http-status', error: 'answered 404' };
  if (now - process.startedAt < 2 || random.chance(process.errorShare / 2))
    return { outcome: 'http-status', error: 'answered 503' };
  return { outcome: 'ok', error: null };
};

const read = (cluster: Cluster, memory: Memory, process: Process): void => {
  const { now, random, committed } = cluster;
  const isOther = memory.startedAt !== null && memory.startedAt !== process.startedAt;
  if (isOther) memory.restarts.push(now);
  const silent = now - memory.readAt;
  if (!isOther && memory.startedAt !== null && silent > 4)
    memory.workedWhileSilent = { at: now, did: process.worked - memory.worked > silent / 2 };
  const hears = (peer: Process): boolean =>
    now - (process.heard.get(peer.id) ?? process.startedAt) <= PEER_SECONDS;
  const peers = cluster.processes.filter((peer) => peer !== process);
  memory.report = {
    isLagging: committed - process.applied + (random.chance(0.002) ? 2000 : 0) > LAG_LIMIT,
    // The dates of responses have whole seconds.
    clockOffset: { ms: process.machine.clockOffsetMs + (random.next() - 0.5) * 1000, errorMs: 500 },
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

/** Members that lead different clusters, or the same term. A deposed leader that hasn't noticed yet is no rival. */
const areRivals = (leaders: readonly Process[]): boolean =>
  leaders.some((a) => leaders.some((b) => a !== b && (a.group !== b.group || a.term === b.term)));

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
    memory.cpuShares.push(process.machine.cpuShare);
    memory.cpuShares.shift();
    if (seen.outcome !== 'ok') continue;
    memory.heardAt = cluster.now;
    read(cluster, memory, process);
  }
  const leaders = reporting(cluster, monitor).filter(isLeading);
  monitor.rivalSeconds = areRivals(leaders) ? monitor.rivalSeconds + 1 : 0;
  monitor.leaderlessSeconds = leaders.length === 0 ? monitor.leaderlessSeconds + 1 : 0;
};

/** Suspicion (φ) from silence alone. It rises steeply, as for a node with regular heartbeats. */
const phiOf = (silentSeconds: number, noise: number): number =>
  silentSeconds < 1 ? noise * 0.5 : Math.min(99, noise * 0.8 + silentSeconds * 1.7);

/** What the exporter on a machine says, if there is one and it can be read. */
const exportedBy = (
  { machine }: Process,
  { hostAnswers, cpuShares }: Memory,
  isSilent: boolean,
): Omit<Measures, 'isLagging' | 'clockOffset'> =>
  hostAnswers === true
    ? {
        isDiskFull: machine.isDiskFull,
        cpuShare: cpuShares.reduce((sum, share) => sum + share, 0) / cpuShares.length,
        wasKilledForMemory: isSilent ? machine.hasKilledForMemory : null,
      }
    : { isDiskFull: false, cpuShare: null, wasKilledForMemory: null };

/** What a monitor knows of a node from its own probes. A wrong answer is no silence. */
const probedIn = ({ now, random }: Cluster, { offers }: Monitor, memory: Memory) => {
  const silent = now - memory.heardAt;
  return {
    probes: [...memory.probes],
    phi: isWrongAnswer(memory.probes.at(-1)?.outcome) ? 0 : phiOf(silent, random.next()),
    silentMs: silent * 1000,
    accepts: offers.connects ? memory.accepts : null,
    isReporting: now - memory.readAt <= FRESH_SECONDS,
  };
};

const nodeOf = (
  cluster: Cluster,
  monitor: Monitor,
  process: Process,
  memory: Memory,
  telemetry: Telemetry,
): NodeSnapshot => {
  const { now } = cluster;
  const probed = probedIn(cluster, monitor, memory);
  const answers = isWrongAnswer(memory.probes.at(-1)?.outcome);
  const report = probed.isReporting ? memory.report : null;
  const isRecent = (at: number): boolean => now - at < MEMORY_SECONDS;
  return {
    ...probed,
    id: process.id,
    host: process.machine.host,
    rack: null,
    zone: process.machine.zone,
    downLimit: DOWN_LIMIT,
    // The failure detector decides this, and has its own tests.
    isSlow: process.slowness > SLOW_TIMES * process.usualSlowness,
    hostAnswers: answers || memory.hostAnswers,
    isReporting: probed.isReporting || answers,
    restartsAgoMs: monitor.offers.starts
      ? memory.restarts.filter(isRecent).map((at) => (now - at) * 1000)
      : null,
    isRebooted: memory.bootedAt === null ? null : isRecent(memory.bootedAt),
    workedWhileSilent:
      monitor.offers.work && memory.workedWhileSilent !== null && isRecent(memory.workedWhileSilent.at)
        ? memory.workedWhileSilent.did
        : null,
    symptoms: telemetry(process, now - memory.heardAt, (sender) => isOpen(cluster, monitor, sender)),
    // The parts of a split cluster reject each other, so what they say of their peers is left out.
    peers: monitor.offers.peers && monitor.rivalSeconds === 0 ? (report?.peers ?? []) : [],
    measures: {
      isLagging: report?.isLagging ?? null,
      clockOffset: report?.clockOffset ?? null,
      ...exportedBy(process, memory, !answers && !probed.isReporting),
    },
  };
};

const clusterOf = (cluster: Cluster, monitor: Monitor): Snapshot['cluster'] => {
  const { now, processes, newTerms } = cluster;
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
    isChurning: isKnown ? newTerms.filter((at) => now - at < 60).length >= MANY_TERMS : null,
    isCommitStalled: isKnown ? now - cluster.committedAt > 5 : null,
  };
};

/** Whether a monitor takes its own network for broken. */
const isIsolated = ({ processes, now }: Cluster, { offers, isBlind, memory }: Monitor): boolean =>
  offers.canary
    ? isBlind
    : new Set(processes.map(({ machine }) => machine)).size >= ISOLATED_HOSTS &&
      memory
        .values()
        .every(({ heardAt, hostAnswers }) => now - heardAt > FRESH_SECONDS && hostAnswers !== true);

/**
 * What the diagnosis is given, as `monitored.ts` and `witnessed.ts` build it. Only the first monitor reads the members'
 * reports. The others are observers: they add their probes, as long as their reports arrive.
 */
export const snapshotsOf = (
  cluster: Cluster,
  [main, ...observers]: readonly Monitor[],
  telemetry: Telemetry,
): Snapshot[] => {
  if (main === undefined) return [];
  const seen = cluster.processes.flatMap((process) => {
    const memory = main.memory.get(process.id);
    return memory === undefined ? [] : nodeOf(cluster, main, process, memory, telemetry);
  });
  const heard = new Set(seen.flatMap(({ peers }) => peers.flatMap(({ id, up }) => (up === true ? id : []))));
  const isOffline = isIsolated(cluster, main);
  const own: Snapshot = {
    monitor: { id: main.id, canaryAnswers: !isOffline, isDelayed: main.isStalling },
    cluster: clusterOf(cluster, main),
    nodes: seen.map((node) => ({
      ...node,
      ...(heard.has(node.id) && { accepts: null }),
      ...(isOffline && { phi: null, hostAnswers: null }),
    })),
  };
  const witnessed = (observer: Monitor): Snapshot => ({
    monitor: { id: observer.id, canaryAnswers: true, isDelayed: observer.isStalling },
    cluster: own.cluster,
    nodes: own.nodes.flatMap((node) => {
      const memory = observer.memory.get(node.id);
      return memory === undefined
        ? []
        : { ...node, ...probedIn(cluster, observer, memory), isSlow: null, hostAnswers: null };
    }),
  });
  return [own, ...observers.filter(({ isBlind }) => !isBlind && !main.isBlind).map(witnessed)];
};

export const monitorsOf = (cluster: Cluster, random: Random, needs: readonly Offer[]): Monitor[] => {
  const offers = {
    exporter: random.chance(0.7),
    work: random.chance(0.7),
    canary: needs.includes('canary') || random.chance(0.7),
    starts: needs.includes('starts') || random.chance(0.85),
    peers: needs.includes('peers') || random.chance(0.9),
    connects: random.chance(0.85),
  };
  return (random.chance(0.7) ? ['M'] : ['M', 'M2']).map((id) => createMonitor(id, cluster, offers));
};

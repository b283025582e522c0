import type { Random } from '#bench/harness/random.ts';

/**
 * The host that a process runs on. The simulation runs second by second and doesn't know how evidence is weighed.
 */
export interface Machine {
  readonly host: string;
  readonly zone: string;
  isUp: boolean;
  bootedAt: number;
  cpuShare: number;
  isDiskFull: boolean;
  clockOffsetMs: number;
  hasKilledForMemory: boolean;
}
export interface Process {
  readonly id: string;
  readonly machine: Machine;
  state: 'running' | 'dead' | 'frozen';
  startedAt: number;
  /** Seconds of work since the process started. */
  worked: number;
  /** Factor on response times. */
  slowness: number;
  readonly usualSlowness: number;
  /** End of the current pause, for example for garbage collection. */
  pausedUntil: number;
  errorShare: number;
  certificate: 'good' | 'expired' | 'untrusted';
  isRenamed: boolean;
  isMoved: boolean;
  /** The cluster that the process believes it is in. There are two after a bad bootstrap. */
  group: number;
  /** When it last received a message from each peer. */
  readonly heard: Map<string, number>;
  term: number;
  leader: string | null;
  leaderAt: number;
  electionAfter: number;
  applied: number;
}

export interface Cluster {
  readonly random: Random;
  readonly processes: readonly Process[];
  /** Directed links that drop all messages, as `from to`. */
  readonly blocked: Set<string>;
  readonly loss: number;
  /** Probability per second that a process pauses. */
  readonly pauses: number;
  /**
   * A member that lost contact checks with its peers before it campaigns, so that it doesn't disrupt a leader
   * (Ongaro, "Consensus", 2014, §9.6).
   */
  readonly hasPreVote: boolean;
  now: number;
  committed: number;
  committedAt: number;
  /** Times at which a new term started, in seconds. */
  readonly newTerms: number[];
  /** Heartbeats are too infrequent for the election timeout. */
  isImpatient: boolean;
  load: number;
}

const ELECTION_SECONDS = 2;

export const createCluster = (random: Random): Cluster => {
  const count = 3 + random.below(7);
  const zones = random.pick([1, 2, 3, 3]);
  const shares = random.chance(0.15);
  const machines = new Map<string, Machine>();
  const processes = Array.from({ length: count }, (_, i): Process => {
    const zone = `z${i % zones}`;
    const host = shares ? `h${Math.floor(i / zones / 2)}-${zone}` : `h${i}`;
    const usualSlowness = 1 + random.next() * 2;
    const machine = machines.get(host) ?? {
      host,
      zone,
      isUp: true,
      bootedAt: -1e6,
      cpuShare: random.chance(0.03) ? 0.97 : 0.1 + random.next() * 0.7,
      isDiskFull: false,
      clockOffsetMs: (random.next() - 0.5) * 300,
      hasKilledForMemory: false,
    };
    machines.set(host, machine);
    return {
      id: `n${i + 1}`,
      machine,
      state: 'running',
      startedAt: -1e5,
      worked: 1e5,
      slowness: usualSlowness,
      usualSlowness,
      pausedUntil: 0,
      errorShare: 0.002,
      certificate: 'good',
      isRenamed: false,
      isMoved: false,
      group: 0,
      heard: new Map(),
      term: 1,
      leader: 'n1',
      leaderAt: 0,
      electionAfter: ELECTION_SECONDS + random.next() * 2,
      applied: 0,
    };
  });
  return {
    random,
    processes,
    blocked: new Set(),
    loss: random.pick([0.0005, 0.002, 0.002, 0.01]),
    pauses: random.pick([0, 1 / 10_000, 1 / 2000]),
    hasPreVote: random.chance(0.5),
    now: 0,
    committed: 0,
    committedAt: 0,
    newTerms: [],
    isImpatient: false,
    load: 1,
  };
};

export const works = (process: Process): boolean => process.machine.isUp && process.state === 'running';
export const isPaused = (cluster: Cluster, process: Process): boolean =>
  process.state === 'frozen' || cluster.now < process.pausedUntil;

/** Whether a message from one process reaches another right now. */
const arrives = (cluster: Cluster, from: Process, to: Process): boolean =>
  works(from) &&
  works(to) &&
  !isPaused(cluster, from) &&
  !isPaused(cluster, to) &&
  !cluster.blocked.has(`${from.id} ${to.id}`) &&
  !cluster.random.chance(cluster.loss) &&
  (from.certificate === 'good' || cluster.random.chance(0.7));

const learnTerm = (cluster: Cluster, process: Process, term: number): void => {
  if (term <= process.term) return;
  process.term = term;
  process.leader = null;
  if (cluster.newTerms.at(-1) !== cluster.now) cluster.newTerms.push(cluster.now);
};

const campaign = (cluster: Cluster, process: Process): void => {
  const { random, now, processes, hasPreVote } = cluster;
  const voters = processes.filter(({ group }) => group === process.group);
  const reached = voters.filter(
    (peer) =>
      peer !== process &&
      arrives(cluster, process, peer) &&
      arrives(cluster, peer, process) &&
      peer.term <= process.term &&
      (cluster.isImpatient || peer.leader === null || now - peer.leaderAt >= ELECTION_SECONDS),
  );
  const wins = reached.length + 1 > voters.length / 2;
  process.electionAfter = ELECTION_SECONDS + random.next() * 2;
  process.leaderAt = now;
  if (hasPreVote && !wins) {
    process.leader = null;
    return;
  }
  const term = process.term + 1;
  learnTerm(cluster, process, term);
  for (const peer of voters) if (arrives(cluster, process, peer)) learnTerm(cluster, peer, term);
  if (wins) process.leader = process.id;
};

const lead = (cluster: Cluster, process: Process): void => {
  const voters = cluster.processes.filter(({ group }) => group === process.group);
  const following = voters.filter((peer) => peer !== process && arrives(cluster, process, peer));
  const newer = following.find((peer) => peer.term > process.term && arrives(cluster, peer, process));
  const answering = following.filter((peer) => peer.term <= process.term && arrives(cluster, peer, process));
  if (newer !== undefined) return learnTerm(cluster, process, newer.term);
  for (const peer of following) {
    if (peer.term > process.term) continue;
    [peer.term, peer.leader, peer.leaderAt] = [process.term, process.id, cluster.now];
  }
  if (answering.length + 1 <= voters.length / 2) {
    if (cluster.now - process.leaderAt >= ELECTION_SECONDS) process.leader = null;
    return;
  }
  process.leaderAt = cluster.now;
  if (process.machine.isDiskFull) return;
  cluster.committed += Math.round(300 * cluster.load);
  cluster.committedAt = cluster.now;
  for (const peer of [process, ...answering])
    if (!peer.machine.isDiskFull && peer.slowness < 20) peer.applied = cluster.committed;
};

/** Advances the simulation by one second. */
export const step = (cluster: Cluster): void => {
  cluster.now += 1;
  const { processes, now, random } = cluster;
  for (const process of processes) {
    if (random.chance(cluster.pauses)) process.pausedUntil = now + 1 + random.below(2);
    if (!works(process) || isPaused(cluster, process)) continue;
    process.worked += 1;
    for (const peer of processes)
      if (peer !== process && arrives(cluster, peer, process)) process.heard.set(peer.id, now);
  }
  for (const process of processes)
    if (works(process) && process.leader === process.id) lead(cluster, process);
  for (const process of processes) {
    if (!works(process) || process.leader === process.id) continue;
    const isLate = now - process.leaderAt >= process.electionAfter;
    if (isLate || (cluster.isImpatient && random.chance(0.08))) campaign(cluster, process);
  }
};

export const restart = (cluster: Cluster, process: Process): void => {
  process.state = 'running';
  process.startedAt = cluster.now;
  process.worked = 0;
  process.leader = null;
  process.leaderAt = cluster.now;
  process.heard.clear();
};

import type { NodeSnapshot, ProbeSeen, Snapshot } from '../inference/snapshot.ts';

const OK: ProbeSeen = { outcome: 'ok', error: null };

/** Peers still hear from a node if only the monitor fails on its name, its certificate or its path. */
const isHeard = ({ isReporting, probes }: Partial<NodeSnapshot> = {}): boolean =>
  isReporting !== false || ['tls', 'unreachable', 'http-status'].includes(probes?.at(-1)?.outcome ?? '');

/** A monitor's snapshot of five healthy nodes, with changes by node. */
export const healthy = (change: Readonly<Record<string, Partial<NodeSnapshot>>> = {}): Snapshot => ({
  monitor: { id: 'M', canaryAnswers: true, isDelayed: false },
  cluster: {
    id: 'C',
    leader: { state: 'one', claims: [] },
    leaderlessMs: 0,
    rivalMs: 0,
    electionTimeoutMs: 1000,
    peerSilenceMs: 0,
    isChurning: false,
    isCommitStalled: false,
  },
  nodes: ['n1', 'n2', 'n3', 'n4', 'n5'].map((id, _i, ids) => ({
    id,
    host: null,
    rack: null,
    zone: null,
    probes: Array.from({ length: 20 }, () => OK),
    isSlow: false,
    phi: 0.1,
    downLimit: 6.4,
    silentMs: 300,
    accepts: null,
    hostAnswers: true,
    isReporting: true,
    restartsAgoMs: [],
    isRebooted: null,
    workedWhileSilent: null,
    peers: ids
      .filter((peer) => peer !== id)
      .map((peer) => ({ id: peer, up: isHeard(change[peer]), isRepeated: true })),
    measures: {
      isLagging: false,
      clockOffset: null,
      isDiskFull: false,
      cpuShare: null,
      wasKilledForMemory: null,
    },
    symptoms: [],
    ...change[id],
  })),
});

/** A node that doesn't respond. */
export const silentNode = (silentMs: number, probe: ProbeSeen): Partial<NodeSnapshot> => ({
  probes: [OK, probe, probe],
  phi: 20,
  silentMs,
  isReporting: false,
  restartsAgoMs: null,
  peers: [],
});

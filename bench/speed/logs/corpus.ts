import type { Random } from '#bench/harness/random.ts';

/** Writes one line. Each template is the source of truth for the patterns that are found. */
type Template = (make: Maker) => string;

/** The variable parts of lines. */
interface Maker {
  /** An integer below a limit. */
  int(limit: number): number;
  hex(digits: number): string;
  pick<T>(list: readonly T[]): T;
  /** The time of the line. */
  readonly at: Date;
  ip(): string;
  /** Counts up in each line. */
  readonly sequence: number;
}

const pad = (value: number, digits: number): string => String(value).padStart(digits, '0');
const clockTime = (at: Date, separator: string): string =>
  `${at.toISOString().slice(0, 10)} ${at.toISOString().slice(11, 19)}${separator}${pad(at.getUTCMilliseconds(), 3)}`;

const zookeeper = (level: string, thread: Template, source: string, message: Template): Template => {
  return (make) =>
    `${clockTime(make.at, ',')} [myid:${1 + make.int(3)}] - ${level} [${thread(make)}:${source}] - ${message(make)}`;
};
const connectionThread: Template = (make) => `NIOWorkerThread-${make.int(16)}`;
const peerThread: Template = (make) =>
  `QuorumPeer[myid=${1 + make.int(3)}](plain=/0.0.0.0:2181)(secure=disabled)`;
const session: Template = (make) => `0x${1 + make.int(3)}000${make.hex(11)}`;

const ZOOKEEPER: readonly Template[] = [
  zookeeper(
    'INFO',
    connectionThread,
    'o.a.z.s.NIOServerCnxnFactory@222',
    (make) => `Accepted socket connection from /${make.ip()}:${30_000 + make.int(30_000)}`,
  ),
  zookeeper(
    'WARN',
    connectionThread,
    'o.a.z.s.NIOServerCnxn@380',
    (make) =>
      `Unable to read additional data from client sessionid ${session(make)}, likely client has closed socket`,
  ),
  zookeeper(
    'INFO',
    () => 'SessionTracker',
    'o.a.z.s.ZooKeeperServer@632',
    (make) =>
      `Expiring session ${session(make)}, timeout of ${make.pick([4000, 6000, 10_000, 30_000])}ms exceeded`,
  ),
  zookeeper(
    'INFO',
    () => 'ProcessThread(sid:1 cport:-1):',
    'o.a.z.s.PrepRequestProcessor@892',
    (make) =>
      `Got user-level KeeperException when processing sessionid:${session(make)} type:create cxid:0x${make.hex(2)} zxid:0x${make.hex(9)} txntype:-1 reqpath:n/a Error Path:/brokers/topics/t${make.int(40)}/partitions Error:KeeperErrorCode = NodeExists`,
  ),
  zookeeper(
    'INFO',
    connectionThread,
    'o.a.z.s.q.Learner@137',
    (make) => `Revalidating client: 0x${make.hex(15)}`,
  ),
  zookeeper(
    'INFO',
    peerThread,
    'o.a.z.s.q.FastLeaderElection@979',
    (make) =>
      `Notification: my state:LOOKING; n.sid:${1 + make.int(3)}, n.state:LOOKING, n.leader:${1 + make.int(3)}, n.round:0x${make.hex(1)}, n.peerEpoch:0x${make.hex(1)}, n.zxid:0x${make.hex(9)}, message format version:0x2, n.config version:0x0`,
  ),
  zookeeper(
    'INFO',
    peerThread,
    'o.a.z.s.q.QuorumPeer@863',
    () => 'Peer state changed: following - broadcast',
  ),
  zookeeper(
    'WARN',
    () => 'SendWorker:2',
    'o.a.z.s.q.QuorumCnxManager$SendWorker@1288',
    () => 'Interrupted while waiting for message on queue',
  ),
  zookeeper(
    'WARN',
    peerThread,
    'o.a.z.s.q.QuorumCnxManager@401',
    (make) => `Cannot open channel to ${1 + make.int(3)} at election address /${make.ip()}:3888`,
  ),
  zookeeper(
    'INFO',
    () => 'SyncThread:1',
    'o.a.z.s.p.FileTxnLog@284',
    (make) => `Creating new log file: log.${make.hex(9)}`,
  ),
];

const etcd = (level: string, caller: string, message: string, fields: (make: Maker) => object): Template => {
  return (make) =>
    JSON.stringify({
      level,
      ts: `${make.at.toISOString().slice(0, -1)}${pad(make.int(1000), 3)}Z`,
      caller,
      msg: message,
      ...fields(make),
    });
};
const MEMBERS = ['8e9e05c52164694d', '91bc3c398fb3c146', 'fd422379fda50e48'];

const ETCD: readonly Template[] = [
  etcd('warn', 'etcdserver/util.go:170', 'apply request took too long', (make) => ({
    took: `${100 + make.int(900)}.${make.int(1_000_000)}ms`,
    'expected-duration': '100ms',
    prefix: 'read-only range ',
    request: `key:"/registry/pods/default/web-${make.hex(10)}" `,
    response: `range_response_count:1 size:${1000 + make.int(9000)}`,
  })),
  etcd('info', 'mvcc/index.go:214', 'compact tree index', (make) => ({
    revision: 1_000_000 + make.sequence,
  })),
  etcd('info', 'mvcc/kvstore_compaction.go:66', 'finished scheduled compaction', (make) => ({
    'compact-revision': 1_000_000 + make.sequence,
    took: `${make.int(90)}.${make.int(1_000_000)}ms`,
    hash: make.int(2 ** 32),
  })),
  etcd('info', 'raft/raft.go:923', 'raft state changed', (make) => ({
    'local-member-id': make.pick(MEMBERS),
    term: 2 + make.int(9),
    vote: make.pick(MEMBERS),
  })),
  etcd('warn', 'rafthttp/probing_status.go:68', 'prober detected unhealthy status', (make) => ({
    'round-tripper-name': 'ROUND_TRIPPER_RAFT_MESSAGE',
    'remote-peer-id': make.pick(MEMBERS),
    rtt: `${make.int(9)}.${make.int(1_000_000)}ms`,
    error: `dial tcp ${make.ip()}:2380: connect: connection refused`,
  })),
  etcd('info', 'etcdserver/server.go:1395', 'triggering snapshot', (make) => ({
    'local-member-id': make.pick(MEMBERS),
    'local-member-applied-index': 5_000_000 + make.sequence,
    'local-member-snapshot-index': 4_900_000 + make.sequence,
    'local-member-snapshot-count': 100_000,
  })),
  etcd('info', 'wal/wal.go:784', 'created a new WAL segment', (make) => ({
    path: `member/wal/${make.hex(16)}-${make.hex(16)}.wal`,
  })),
  etcd('error', 'rafthttp/stream.go:421', 'failed to find remote peer in cluster', (make) => ({
    'local-member-id': make.pick(MEMBERS),
    'remote-peer-id': make.pick(MEMBERS),
  })),
];

const kafka = (level: string, source: string, message: Template): Template => {
  return (make) => `[${clockTime(make.at, ',')}] ${level} ${message(make)} (${source})`;
};
const TOPICS = ['orders', 'payments', 'clicks', 'inventory', '__consumer_offsets'];
const partition: Template = (make) => `${make.pick(TOPICS)}-${make.int(50)}`;

const KAFKA: readonly Template[] = [
  kafka(
    'INFO',
    'kafka.log.UnifiedLog',
    (make) =>
      `[UnifiedLog partition=${partition(make)}, dir=/var/lib/kafka] Rolled new log segment at offset ${10_000_000 + make.sequence} in ${make.int(20)} ms.`,
  ),
  kafka(
    'INFO',
    'kafka.log.LocalLog',
    (make) =>
      `[LocalLog partition=${partition(make)}, dir=/var/lib/kafka] Deleting segment files LogSegment(baseOffset=${9_000_000 + make.sequence}, size=${make.int(2 ** 30)}, lastModifiedTime=${make.at.getTime()}, largestRecordTimestamp=${make.at.getTime() - make.int(1e7)})`,
  ),
  kafka(
    'INFO',
    'kafka.coordinator.group.GroupCoordinator',
    (make) =>
      `[GroupCoordinator ${1 + make.int(3)}]: Preparing to rebalance group ${make.pick(TOPICS)}-consumer in state PreparingRebalance with old generation ${make.int(900)} (__consumer_offsets-${make.int(50)})`,
  ),
  kafka(
    'INFO',
    'kafka.coordinator.group.GroupCoordinator',
    (make) =>
      `[GroupCoordinator ${1 + make.int(3)}]: Member consumer-${make.int(9)}-${make.hex(8)}-${make.hex(4)}-${make.hex(4)}-${make.hex(4)}-${make.hex(12)} in group ${make.pick(TOPICS)}-consumer has left`,
  ),
  kafka(
    'INFO',
    'kafka.cluster.Partition',
    (make) =>
      `[Partition ${partition(make)} broker=${1 + make.int(3)}] Shrinking ISR from 1,2,3 to 1,3. Leader: (highWatermark: ${8_000_000 + make.sequence}, endOffset: ${8_000_001 + make.sequence}).`,
  ),
  kafka(
    'WARN',
    'org.apache.kafka.clients.NetworkClient',
    (make) =>
      `[Controller id=${1 + make.int(3)}, targetBrokerId=${1 + make.int(3)}] Connection to node ${1 + make.int(3)} (/${make.ip()}:9092) could not be established. Node may not be available.`,
  ),
  kafka(
    'ERROR',
    'kafka.server.ReplicaFetcherThread',
    (make) =>
      `[ReplicaFetcher replicaId=${1 + make.int(3)}, leaderId=${1 + make.int(3)}, fetcherId=0] Error for partition ${partition(make)} at offset ${7_000_000 + make.sequence}`,
  ),
  kafka(
    'INFO',
    'org.apache.kafka.raft.QuorumState',
    (make) =>
      `[RaftManager id=${1 + make.int(3)}] Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=${make.int(90)}, leaderId=${1 + make.int(3)}, voters=[1, 2, 3])`,
  ),
];

const postgres = (message: Template): Template => {
  return (make) => `${clockTime(make.at, '.')} UTC [${1000 + make.int(200)}] ${message(make)}`;
};
const TABLES = ['orders', 'customers', 'events', 'sessions'];

const POSTGRESQL: readonly Template[] = [
  postgres(
    (make) =>
      `LOG:  checkpoint complete: wrote ${make.int(20_000)} buffers (${make.int(99)}.${make.int(9)}%); 0 WAL file(s) added, ${make.int(9)} removed, ${make.int(40)} recycled; write=${make.int(270)}.${pad(make.int(1000), 3)} s, sync=0.${pad(make.int(1000), 3)} s, total=${make.int(270)}.${pad(make.int(1000), 3)} s`,
  ),
  postgres(
    (make) =>
      `LOG:  duration: ${make.int(9000)}.${pad(make.int(1000), 3)} ms  statement: SELECT id, state FROM ${make.pick(TABLES)} WHERE id = ${make.int(1e7)}`,
  ),
  postgres((make) => `LOG:  connection received: host=${make.ip()} port=${30_000 + make.int(30_000)}`),
  postgres(
    (make) => `LOG:  connection authorized: user=app database=shop application_name=web-${make.int(12)}`,
  ),
  postgres((make) => `ERROR:  deadlock detected at character ${make.int(200)}`),
  postgres(
    (make) =>
      `DETAIL:  Process ${1000 + make.int(200)} waits for ShareLock on transaction ${5_000_000 + make.sequence}; blocked by process ${1000 + make.int(200)}.`,
  ),
  postgres((make) => `FATAL:  terminating walreceiver due to timeout after ${make.int(60)} s`),
  postgres(
    (make) =>
      `LOG:  automatic vacuum of table "shop.public.${make.pick(TABLES)}": index scans: ${make.int(3)}, pages: 0 removed, ${make.int(1e5)} remain, tuples: ${make.int(1e5)} removed, ${make.int(1e7)} remain`,
  ),
  postgres(
    (make) =>
      `LOG:  started streaming WAL from primary at ${make.hex(1)}/${make.hex(6)}00 on timeline ${1 + make.int(5)}`,
  ),
];

export const SYSTEMS = { zookeeper: ZOOKEEPER, etcd: ETCD, kafka: KAFKA, postgresql: POSTGRESQL } as const;
export type LogSystem = keyof typeof SYSTEMS;

export interface CorpusLine {
  readonly line: string;
  readonly system: LogSystem;
  readonly node: string;
  /** The template that wrote the line, unique among all systems. */
  readonly template: string;
  readonly at: number;
}

/** Lines as servers write them, with few frequent templates and many rare ones. Their parameters don't repeat. */
export const writeCorpus = function* (random: Random, start: number, stepMs: number): Generator<CorpusLine> {
  const names = Object.keys(SYSTEMS) as LogSystem[]; // the keys of a constant
  const digits = '0123456789abcdef';
  const int = (limit: number): number => random.below(limit);
  for (let sequence = 0; ; sequence += 1) {
    const at = start + sequence * stepMs;
    const make: Maker = {
      int,
      hex: (count) => {
        let text = '';
        for (let i = 0; i < count; i += 1) text += digits[int(16)] ?? '';
        return text;
      },
      pick: (list) => random.pick(list),
      at: new Date(at),
      ip: () => `10.0.${int(4)}.${1 + int(250)}`,
      sequence,
    };
    const system = make.pick(names);
    const templates = SYSTEMS[system];
    const index = Math.floor(templates.length * random.next() ** 2);
    const template = templates[index];
    if (template !== undefined)
      yield { line: template(make), system, node: `n${1 + int(9)}`, template: `${system} ${index}`, at };
  }
};

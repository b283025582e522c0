import type { MemberRules, PeerRules, Rule, Rules } from '#lib/consensus/readings/rules.ts';

import { gauge, LAG_BYTES, LOG_BYTES } from '../key-charts.ts';
import type { System } from '../system.ts';

import { connections } from './connections.ts';
import { inspections } from './inspections.ts';
import { WITH_SENTINEL } from './kubernetes.ts';
import { limits } from './limits.ts';
import { login } from './login.ts';
import { persistence, SAVING, saving } from './persistence.ts';
import { rules } from './rules.ts';
import { INFO_STATES, SENTINEL_STATES } from './states.ts';
import { VERSION, version } from './version.ts';
import { SECTIONS, SETTING, setting, writes } from './writes.ts';

/** Replies that turn us away. */
export const REJECTED: readonly Rule[] = [
  { text: '^-(WRONGPASS .*)$(?=[^]*^-NOAUTH )' },
  { text: '^-((?:NOAUTH|NOPERM) .*|(?:DENIED|BUSY) [^.]*|ERR max number of clients.*)' },
];

/**
 * `INFO` of a server or a sentinel; each leaves out the section of the other. A sentinel may monitor several masters.
 * `group` is the one with the name of the cluster, or the only one.
 */
const info: Rules<'group' | 'neverLinked'> = {
  nativeRole: { text: '^role:(\\w+)$' },
  role: { field: 'nativeRole', map: { master: 'leader', slave: 'follower' }, mapDefault: null },
  leader: { host: { text: '^master_host:(.+)$' }, port: { text: '^master_port:(\\d+)$' } },
  commitIndex: { text: '^master_repl_offset:(\\d+)$' },
  appliedIndex: { field: 'commitIndex' },
  // Replicas that need older bytes copy everything.
  firstIndex: { text: '^repl_backlog_first_byte_offset:(\\d+)$' },
  lastIndex: [{ text: '^slave_read_repl_offset:(\\d+)$' }, { field: 'commitIndex' }],
  // What the master shares with its predecessor: the other part of that one's log is lost.
  termStart: { text: '^second_repl_offset:(\\d+)$' },
  standby: [
    { text: '^(slave_priority:0|replica_announced:0|master_sync_in_progress:1)$', map: { '~.*': 'unfit' } },
    { text: '^master_link_status:(\\w+)$', map: { up: 'ready', down: 'detached' } },
  ],
  confirmsWrites: { text: '^master_sync_in_progress:(1)$', map: { 1: false } },
  quorate_redis_master_link_up: { text: '^master_link_status:(\\w+)$', map: { up: 1, down: 0 } },
  // A server that was pointed at a wrong address is no standby: its clients have lost their master.
  neverLinked: { text: '^master_link_down_since_seconds:(-1)$' },
  sources: {
    derive: ({ role, neverLinked }) => (role === 'follower' && neverLinked == null ? ['master'] : null),
  },
  runningSources: { derive: ({ quorate_redis_master_link_up: link }) => (link === 1 ? ['master'] : []) },
  isPrimaryCluster: { field: 'role', map: { leader: true }, mapDefault: null },
  ...writes,
  ...persistence,
  ...connections,
  ...limits,
  states: { table: INFO_STATES },
  groups: { strings: '^master\\d+:name=([^,]+),' },
  group: [
    { text: '^master\\d+:name=({cluster}),' },
    { text: '^sentinel_masters:1$[^]*^master0:name=([^,]+),' },
  ],
  denial: [
    ...REJECTED,
    { text: '^cluster_enabled:(1)$', map: { 1: 'it is in a Redis Cluster: set `system: redis-cluster`' } },
    { text: '^sentinel_masters:(0)$', map: { '0': 'it monitors no master' } },
    {
      text: '^sentinel_masters:(?!1$)(\\d+)$(?![^]*^master\\d+:name={cluster},)',
      map: { '~.*': 'it monitors several masters: give the cluster the name of one of them' },
    },
  ],
};

/** The replies to the commands of `sentinel`, from the last one: a login adds one at the front. */
const [SENTINELS, REPLICAS, MASTER, ADDRESS, OWN_ID] = ['[-1]', '[-2]', '[-3]', '[-4]', '[-5]'] as const;

const address: Rule = { host: { json: 'ip' }, port: { json: 'port' } };
const server: MemberRules = { id: address, isLearner: { const: true }, urls: address };
const sentinel: MemberRules = { id: { json: 'runid' }, urls: address };

/**
 * Sentinels ping each other and all servers every second. After a failover, they start again as if they had just heard from
 * each server: only one that also sent its `INFO` was really heard. Until then, the age of that reply is 0 or decades.
 */
const heard = (id: Rule, proof: string): PeerRules => ({
  id,
  up: [
    {
      join: [{ json: 'last-ok-ping-reply' }, { json: proof }],
      map: { '~[12]?\\d{1,3} [1-9]\\d{0,4}': true },
      mapDefault: null,
    },
    { json: 'last-ok-ping-reply', map: { '~[12]?\\d{1,3}': null }, mapDefault: false },
  ],
  lastHeardMs: { json: 'last-ok-ping-reply', scale: 1 },
});

/**
 * What a sentinel tells clients about the master, and since which failover: the configuration epoch. While it is failing
 * over, only `GET-MASTER-ADDR-BY-NAME` returns the new address.
 */
const appointment: Rules<'masterFlags'> = {
  memberId: { json: OWN_ID },
  term: { json: `${MASTER}[pairs].config-epoch` },
  termText: { field: 'term' },
  role: { field: 'term', map: { '~.*': 'sentinel' } },
  nativeRole: { field: 'role' },
  leader: { host: { json: `${ADDRESS}[0]` }, port: { json: `${ADDRESS}[1]` } },
  votesNeeded: { json: `${MASTER}[pairs].quorum`, scale: 1 },
  votersCounted: { json: `${MASTER}[pairs].num-other-sentinels`, scale: 1, plus: 1 },
  masterFlags: { json: `${MASTER}[pairs].flags` },
  states: { table: SENTINEL_STATES },
  // Whether enough sentinels agree that it is down.
  quorate_redis_master_objectively_down: {
    field: 'masterFlags',
    map: { '~.*\\bo_down\\b.*': 1 },
    mapDefault: 0,
  },
  members: {
    lists: [
      { members: OWN_ID, fields: { id: { json: '' } } },
      { members: `${SENTINELS}[*][pairs]`, fields: sentinel },
      { members: `${MASTER}[pairs]`, fields: server },
      { members: `${REPLICAS}[*][pairs]`, fields: server },
    ],
  },
  peers: {
    lists: [
      { peers: { json: `${SENTINELS}[*][pairs]` }, fields: heard({ json: 'runid' }, 'last-hello-message') },
      { peers: { json: `${MASTER}[pairs]` }, fields: heard(address, 'info-refresh') },
      { peers: { json: `${REPLICAS}[*][pairs]` }, fields: heard(address, 'info-refresh') },
    ],
  },
};

/** What `INFO` counts. */
export const MEASURES: readonly string[] = [
  'offset',
  'changes',
  'keys',
  'keyCounts',
  'allKeys',
  'expiringKeys',
  'evictedKeys',
  'offsetHeld',
  'changesHeld',
  'keysHeld',
  'usedMemory',
  'freeableMemory',
  'clients',
];

/** Redis 6.2 and later, or Valkey, alone or with Sentinel. Each sentinel lists all servers and the other sentinels. */
export const redis: System = {
  id: 'redis',
  name: 'Redis',
  tried: 'Redis 7.0, 8.8, Valkey 9.1',
  kubernetes: WITH_SENTINEL,
  form: { writeGrant: 'ACL SETUSER quorate +set ~quorate:write-check*', isNamedAsIs: true },
  charts: [
    gauge('chart.memory', 'quorate_redis_memory_used_bytes', {
      unit: 'bytes',
      limit: 'quorate_redis_memory_max_bytes',
    }),
    LOG_BYTES,
    LAG_BYTES,
  ],
  rules,
  protocol: 'primary-backup',
  expects: ['password', 'token'],
  endpoints: {
    info: {
      send: `INFO replication\r\nINFO sentinel\r\n${SECTIONS}`,
      login,
      isLast: true,
      parse: 'text',
      intervalMs: 1000,
      timeoutMs: 1000,
    },
    sentinel: {
      send: [
        'MYID',
        'GET-MASTER-ADDR-BY-NAME {group}',
        'MASTER {group}',
        'REPLICAS {group}',
        'SENTINELS {group}',
      ]
        .map((command) => `SENTINEL ${command}\r\n`)
        .join(''),
      login,
      isLast: true,
      parse: 'resp',
      intervalMs: 1000,
      timeoutMs: 1000,
    },
    setting: { ...SETTING, login },
    saving: { ...SAVING, login },
    version: { ...VERSION, login },
  },
  clients: {
    writers: 'leader',
    // Sentinels publish their greetings through the master.
    logGrowsIdle: true,
    hasRead: true,
    write: 'own',
    addressOf: (probed, { group }) => (group == null ? probed : null),
  },
  isProbedAtClientPort: true,
  liveness: 'info',
  fields: { info, sentinel: appointment, setting, saving, version },
  measures: MEASURES,
  termKind: 'epoch',
  logUnit: 'byte',
  indexPerTerm: true,
  leadership: 'appointed',
  electionTimeoutMs: 2000,
  peerSilenceMs: 5000,
  inspections,
  commands: {
    requests: 'redis-cli CLIENT LIST',
    replication: 'redis-cli INFO replication',
    election: 'redis-cli -p 26379 SENTINEL MASTERS',
  },
};

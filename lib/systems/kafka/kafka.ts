import { listedAddressOf } from '#lib/consensus/readings/client-addresses.ts';
import type { Rules } from '#lib/consensus/readings/rules.ts';
import type { FieldValue, GroupSeen } from '#lib/model/clusters/reading.ts';

import { CONSUMER_LAG, LEADERLESS, UNDER_REPLICATED } from '../key-charts.ts';
import type { System } from '../system.ts';
import { inspections } from './inspections.ts';

import { KUBERNETES } from './kubernetes.ts';
import { rules } from './rules.ts';
import { BROKER_STATES } from './states.ts';

/**
 * What a node knows itself: see `requests.ts`. Controllers elect a leader among themselves. Brokers replicate the
 * log of the controllers; all they say about it is how much of it they have applied.
 */
const member: Rules = {
  groupId: { json: 'clusterId' },
  leader: { json: 'leaderId', map: { '-1': null } },
  role: [
    { json: 'role', map: { broker: 'observer', leader: 'leader' }, mapDefault: null },
    { field: 'leader', map: { '~.*': 'follower' } },
    { json: 'leaderId', map: { '-1': 'candidate' }, mapDefault: null },
    // We may not ask whom it follows.
    { json: 'role', map: { controller: 'follower' }, mapDefault: null },
  ],
  nativeRole: { json: 'role', map: { leader: 'active controller' } },
  memberId: { json: 'nodeId' },
  term: { json: 'leaderEpoch' },
  termText: { field: 'term' },
  voters: { strings: 'voters[*]' },
  commitIndex: { json: 'committedOffset' },
  lastIndex: { json: 'lastOffset' },
  appliedIndex: { json: 'metadataOffset' },
  peers: {
    peers: { json: 'replicas[*]' },
    fields: {
      id: { json: 'replicaId' },
      up: { json: 'fetches' },
      lastHeardMs: { json: 'lastFetchMs' },
      index: { json: 'lastOffset' },
    },
  },
  denial: { json: 'denial' },
};

const members: Rules = {
  peers: { peers: { json: 'fenced[*]' }, fields: { id: { json: 'id' }, states: { table: BROKER_STATES } } },
  clientAddresses: { strings: 'clientAddresses[*]' },
  members: {
    members: 'members[*]',
    fields: {
      id: { json: 'id' },
      name: { json: 'name' },
      isLearner: { json: 'isVoter', map: { true: false, false: true } },
      urls: { strings: 'urls[*]' },
    },
  },
};

export const partitions: Rules = {
  groups: {
    groups: 'partitions[*]',
    fields: {
      id: { json: 'id' },
      leader: { json: 'leader' },
      replicas: { json: 'replicas' },
      inSync: { json: 'inSync' },
      minInSync: { json: 'minInSync' },
      replicaIds: { json: 'replicaIds' },
      inSyncIds: { json: 'inSyncIds' },
      isExempt: { json: 'isExempt' },
    },
  },
};

/** With only one broker, there is no other place for a copy. */
const hasSingleCopy = (list: FieldValue | undefined): boolean => {
  const groups = Array.isArray(list) ? list.filter((each): each is GroupSeen => 'inSync' in each) : [];
  return (
    groups.some(({ replicas, isExempt }) => replicas === 1 && isExempt !== true) &&
    groups.some(({ replicaIds }) => replicaIds !== groups[0]?.replicaIds)
  );
};

const replicaSets: Rules = {
  replicaSets: { strings: 'replicaSets[*]', isLong: true },
  offlineLogs: { strings: 'offlineLogs[*]', isLong: true },
  risks: { derive: ({ groups }) => (hasSingleCopy(groups) ? 'single-copy' : null) },
  // A controller returns nothing, not even an empty list.
  knowsGroups: { json: '[keys]', map: { '~.*': true }, default: false },
};

export const consumers: Rules = { consumerGroups: { consumerGroups: true } };

const elections: Rules = {
  electionsReadTo: { json: 'readTo' },
  uncleanElections: { strings: 'unclean[*]', isLong: true },
};

/** The default topic of the write check. */
export const WRITE_TOPIC = 'quorate-write-check';

/** Kafka 3.9 and later without ZooKeeper (KRaft), by its own protocol. */
export const kafka: System = {
  id: 'kafka',
  name: 'Kafka',
  tried: 'Kafka 3.9, 4.1, 4.4',
  form: {
    writeGrant:
      'kafka-acls.sh --bootstrap-server BROKER --add --allow-principal User:quorate --operation Create --operation Write --topic quorate-write-check',
  },
  kubernetes: KUBERNETES,
  settings: ['sasl_mechanism', 'exempt_topics'],
  charts: [UNDER_REPLICATED, LEADERLESS, CONSUMER_LAG],
  rules,
  protocol: 'raft',
  endpoints: {
    member: {
      protocol: 'kafka',
      request: 'member',
      parse: 'json',
      intervalMs: 1000,
      timeoutMs: 1000,
      hasRelay: true,
    },
    members: {
      protocol: 'kafka',
      request: 'members',
      parse: 'json',
      intervalMs: 10_000,
      timeoutMs: 3000,
      ofCluster: true,
    },
    partitions: {
      protocol: 'kafka',
      request: 'partitions',
      parse: 'json',
      intervalMs: 10_000,
      timeoutMs: 5000,
      ofCluster: true,
    },
    elections: {
      protocol: 'kafka',
      request: 'elections',
      parse: 'json',
      intervalMs: 10_000,
      timeoutMs: 5000,
      ofCluster: true,
    },
    consumers: {
      protocol: 'kafka',
      request: 'consumers',
      parse: 'json',
      intervalMs: 30_000,
      timeoutMs: 10_000,
      ofCluster: true,
    },
  },
  liveness: 'member',
  fields: { member, members, partitions: { ...partitions, ...replicaSets }, elections, consumers },
  groups: 'partition',
  clients: { writers: 'each', hasRead: true, write: 'own', addressOf: listedAddressOf },
  inspections,
  commands: {
    requests: 'kafka-topics.sh --describe --under-min-isr-partitions',
    replication: 'kafka-topics.sh --describe --under-replicated-partitions',
    election: 'kafka-metadata-quorum.sh describe --status',
  },
  termKind: 'epoch',
  leadership: 'controllers',
  // Followers elect a new leader if they can't fetch for `controller.quorum.fetch.timeout.ms`: 2 s by default.
  electionTimeoutMs: 2000,
  peerSilenceMs: 4000,
};

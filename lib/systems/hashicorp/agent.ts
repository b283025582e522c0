import type { Rule, Rules } from '#lib/consensus/readings/rules.ts';
import type { Ms } from '#lib/model/time.ts';

import { agentStates } from './states.ts';

/** Where the agents of one product have the parts that both report. */
interface Paths {
  /** Numbers of the Raft library. */
  readonly raft: string;
  /** Numbers of the product itself. */
  readonly product: string;
  /** The agent as a gossip member. */
  readonly member: string;
  /** What has its own leader: a data center or a region. */
  readonly group: string;
  /** The ports of the HTTP API, without and with TLS. */
  readonly httpPort: string;
  readonly httpsPort: string;
  readonly defaultPort: number;
  /** After how long without a message followers may begin an election. */
  readonly electionTimeoutMs: Ms;
}

const CLIENT = 'it is a client, and only servers elect a leader';

/**
 * Response of `/v1/agent/self`. A server doesn't ask others for it. Raft calls a server by its id, but the leader by its
 * RPC address; followers name one that has stopped until they elect another.
 */
export const agentRules = (at: Paths): Rules<'lastContactMs' | 'httpPort' | 'httpsPort'> => ({
  memberId: { json: `${at.member}.Tags.id` },
  otherId: { host: { json: `${at.member}.Addr` }, port: { json: `${at.member}.Tags.port` } },
  groupId: { json: at.group },
  leader: { json: `${at.product}.leader_addr` },
  nativeRole: { json: `${at.raft}.state` },
  role: {
    json: `${at.raft}.state`,
    map: { Leader: 'leader', Follower: 'follower', Candidate: 'candidate' },
    mapDefault: 'unknown',
  },
  states: { table: agentStates(at.raft, at.member) },
  // The other voters in its own configuration. It is also 0 in a server without a vote.
  votersCounted: { json: `${at.raft}.num_peers`, map: { 0: null }, scale: 1, plus: 1 },
  term: { json: `${at.raft}.term` },
  termText: { field: 'term' },
  // Consul adds its commit after a colon.
  version: { json: `${at.member}.Tags.build`, capture: '^([^:]+)' },
  commitIndex: { json: `${at.raft}.commit_index` },
  appliedIndex: { json: `${at.raft}.applied_index` },
  lastIndex: { json: `${at.raft}.last_log_index` },
  lastTerm: { json: `${at.raft}.last_log_term` },
  // A follower knows when it last heard from its leader; `never` isn't a duration.
  peers: {
    peers: { json: `${at.raft}[?state=Follower]` },
    fields: {
      id: { field: 'leader' },
      up: { json: 'last_contact', ms: 'duration', below: at.electionTimeoutMs },
      lastHeardMs: { json: 'last_contact', ms: 'duration' },
    },
  },
  lastContactMs: { json: `${at.raft}[?state=Follower].last_contact`, ms: 'duration' },
  quorate_raft_leader_last_contact_seconds: { field: 'lastContactMs', scale: 1e-3 },
  httpPort: { json: at.httpPort, map: { '-1': null }, default: at.defaultPort },
  httpsPort: { json: at.httpsPort, map: { '-1': null }, default: at.defaultPort },
  denial: [
    { json: `${at.raft}.state`, map: { '~.*': false } },
    { json: `${at.member}.Name`, map: { '~.*': CLIENT } },
  ],
});

/** Servers advertise their RPC address, not the port of their HTTP API, which is usually the same everywhere. */
const httpAt = (scheme: 'http' | 'https', address: string) =>
  ({
    strings: address,
    match: String.raw`^(\[.+?\]|[^:]+):\d+$`,
    as: `${scheme}://$1:{${scheme}Port}`,
  }) as const;

/** Response of `/v1/operator/raft/configuration`. */
export const configurationRules = (name: Rule): Rules => ({
  members: {
    members: 'Servers[*]',
    fields: {
      id: { json: 'ID' },
      otherId: { json: 'Address' },
      name,
      isLearner: { json: 'Voter', map: { true: false, false: true } },
      urls: { lists: [httpAt('http', 'Address'), httpAt('https', 'Address')] },
    },
  },
});

/** An address, and Raft's list of servers in which it has no vote: `[{Suffrage:Nonvoter ID:1f… Address:10.0.0.4:4647} …]`. */
const WITHOUT_VOTE = String.raw`~(\S+) .*\{Suffrage:(?:Nonvoter|Staging) ID:\S+ Address:\1\}.*`;

/** Response of `/v1/status/peers`: the same without ids, names and votes. The field `raftServers` has the votes. */
export const peersRules: Rules = {
  members: {
    members: '[*]',
    fields: {
      id: { json: '' },
      isLearner: {
        join: [{ json: '' }, { field: 'raftServers' }],
        map: { [WITHOUT_VOTE]: true },
        mapDefault: false,
      },
      urls: { lists: [httpAt('http', ''), httpAt('https', '')] },
    },
  },
};

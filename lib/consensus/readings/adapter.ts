import type { StateSeen } from '#lib/model/clusters/member-state.ts';
import type { LogUnit, Protocol } from '#lib/model/clusters/node.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';
import type { GroupUnit } from '#lib/model/clusters/replication-group.ts';
import type { Term } from '#lib/model/clusters/term.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { hostOf, portOf } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import type { ProbeTarget, WireTarget } from '#lib/model/targets/probe-target.ts';
import { accessFor } from '#lib/model/targets/withheld-credentials.ts';
import type { CredentialKind } from '#lib/model/targets/withheld-credentials.ts';
import type { Ms } from '#lib/model/time.ts';

import type { ListedAddress } from './client-addresses.ts';
import { loginText } from './login.ts';
import type { Login } from './login.ts';
import { fillIn, placeholdersIn } from './rules.ts';
import type { JsonValue, MetricSample, Rules } from './rules.ts';

/** Who decides on the leader of a system. `view/DESIGN.md` describes each. */
export type LeadershipPolicy =
  | 'named'
  | 'remembered'
  | 'newest-term'
  | 'controllers'
  | 'metadata'
  | 'coordinator'
  | 'monitors'
  | 'placement'
  | 'appointed'
  | 'lock'
  | 'lease'
  | 'primary'
  | 'operator'
  | 'component'
  | 'view'
  | 'none';

/** How to read one kind of system: plain data that a single interpreter evaluates. */
export interface Adapter<Own extends string = never> {
  /** Its name in configuration files and in the API. */
  readonly id: string;
  readonly protocol: Protocol;
  readonly endpoints: Readonly<Record<string, Endpoint>>;
  /** The credentials that its members expect as a header or a text. Any others are sent only where they are asked for. */
  readonly expects?: readonly CredentialKind[];
  /** HTTP statuses with which members reject credentials, besides 401 and 403. */
  readonly deniedStatus?: readonly number[];
  /** In an error with such a status, this text shows that the member's role is the reason, not our credentials. */
  readonly wrongRoleText?: string;
  /** The endpoint whose responses count as heartbeats. It shows that a process is alive, not that it's healthy. */
  readonly liveness: string;
  /**
   * Rules by endpoint, which fill the common fields that `statementOf` reads. Role, leader and term all come from
   * the first endpoint that has a role or term; any other field comes from the first endpoint that has it.
   */
  readonly fields: Readonly<Record<string, Rules<Own>>>;
  /** Its own fields that change all the time in a healthy cluster. Any other change has the cluster evaluated. */
  readonly measures?: readonly string[];
  readonly termKind: Term['kind'];
  readonly leadership: LeadershipPolicy;
  /** The alarms that members report while another one is in maintenance. */
  readonly maintenanceAlarms?: RegExp;
  /** Members disappear from the member list while they are down, so every member that was ever listed stays. */
  readonly forgets?: true;
  /**
   * Each member lists only itself, its source and its replicas, by addresses that may be wrong. So these are tried before they
   * count: see `detection/service/neighbors.ts`.
   */
  readonly listsNeighbors?: true;
  /**
   * The states of a replica that show only beside the report of its leader. They replace its own symptoms.
   * @param isDirect whether it is set up to replicate from the leader, and not from another server
   */
  readonly statesBeside?: (replica: Fields, leader: Fields, isDirect: boolean) => readonly StateSeen[];
  /**
   * Where the writes of a leader begin that other leaders lack, in the system's notation. Empty: it has none. Null: not known.
   * It is stored, so it must not change with each write.
   */
  readonly writesBeside?: (own: Fields, others: readonly Fields[]) => string | null;
  /** Members list only the peers that they are connected to. So messages from any other member don't reach them. */
  readonly listsConnected?: true;
  readonly electionTimeoutMs: Ms;
  /** Peers also hear a member that doesn't serve clients, because it is joining or paused. It refuses our connections. */
  readonly joinsClosed?: true;
  /** How long a member may keep reporting a stopped peer as up, or following a stopped leader that it doesn't name. */
  readonly peerSilenceMs: Ms;
  /** A peer's `lastHeardMs` is the age of a real message, which proves sooner than that whether it is alive. */
  readonly timesPeers?: true;
  /** What it calls its replication groups; absent: it has none. */
  readonly groups?: GroupUnit;
  /** Each group needs its own majority, which limits the margin. `held`: a member reports only those that it holds. */
  readonly groupMajorities?: 'listed' | 'held';
  /** Each group works for as long as one copy is left, which limits the margin. */
  readonly groupsNeedCopy?: true;
  /** Absent: entries. */
  readonly logUnit?: LogUnit;
  /** Log indexes begin again in every term. */
  readonly indexPerTerm?: true;
  /** Clients use the port that is probed, so they fail as the probes do if its certificate expires. */
  readonly isProbedAtClientPort?: true;
  /** Absent: clients may use any member, at the address that is probed. */
  readonly clients?: Clients;
  /** Its own read-only commands, for the next step if a cause isn't known. Without one, that step names only the log. */
  readonly commands?: Readonly<Partial<Record<Topic, string>>>;
}

/** What a command shows: why requests wait or fail, why a member doesn't replicate, or why there is no leader. */
export type Topic = 'requests' | 'replication' | 'election';

/** How clients use a system. The requests are in `systems/service/registry.ts`. */
export interface Clients {
  /** Which members take writes: any one for the whole cluster, only the leader, or each for its part of the data. */
  readonly writers: 'any' | 'leader' | 'each';
  /** Members with this `nativeRole` neither take writes nor pass them on. */
  readonly roleWithoutWrites?: string;
  /** Whether it has a request of its own for checking a member. Otherwise, the heartbeat is sent over a new connection. */
  readonly hasRead?: true;
  /** `request`: the user gives the HTTP request. Absent: it has no write check. */
  readonly write?: 'own' | 'request';
  /** Where clients connect to a member; null: nowhere, or that isn't known yet. Absent: where it is probed. */
  readonly addressOf?: (probed: HostPort, known: Fields, listed: readonly ListedAddress[]) => HostPort | null;
  /** Clients use another server than the one that is probed. Neither gets the other's credentials. */
  readonly hasOwnLogin?: true;
  /** The servers run without the part that the system's read and write use, as NATS does without JetStream. */
  readonly storesNothing?: true;
  /** Its read needs to know whether the member leads. */
  readonly needsRole?: true;
  /** The leader's log grows every few seconds without any client, so that shows no writes. */
  readonly logGrowsIdle?: true;
}

export interface HttpRequest {
  readonly path: string;
  /** JSON body of a POST request; absent: GET. */
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly okStatus: readonly number[];
  /** Where a user and a password are exchanged for a token, if the member asks for one. Absent: they are a header. */
  readonly tokenPath?: string;
  /** The longest response. Absent: 4 MiB. */
  readonly maxBytes?: number;
  /** Replaces `expects` of the system. */
  readonly expects?: readonly CredentialKind[];
}

/** A text sent over TCP, with TLS if the scheme is `https`. The reply ends when the member closes the connection. */
export interface TextRequest {
  /** `{name}` stands for a field that the member has reported at another endpoint. Nothing is sent before. */
  readonly send: string;
  /**
   * A text to send before, over a connection of its own: the member closes each one after its reply. Both replies are one
   * response, of which this one is the older.
   */
  readonly first?: string;
  /** Sent first if there are credentials. */
  readonly login?: Login;
  /** The member waits for more requests, so we close our side of the connection. */
  readonly isLast?: true;
}

/** A request over the system's own protocol, by the names that its prober knows. */
export interface WireCall extends Pick<WireTarget, 'protocol' | 'request' | 'statements'> {
  /** A path in its URL would name a database, so that has none. */
  readonly isSql?: true;
}

/** Converts metrics to JSON, if they list thousands of things that belong together by several labels. */
export interface MetricsReader {
  readonly families: readonly string[];
  readonly toJson: (samples: readonly MetricSample[]) => JsonValue;
}

/** What is sent to a member, and how its response is read. */
export type RequestKind = (HttpRequest | TextRequest | WireCall) & {
  /** Absent: the port of the member's address. */
  readonly port?: number;
  /** Replaces `port` if the member's address has one of these ports. */
  readonly portBy?: Readonly<Record<number, number>>;
  /** `resp`: replies of Redis; `properties`: lines of `key=value`. */
  readonly parse: 'json' | 'metrics' | 'text' | 'resp' | 'properties' | 'none' | MetricsReader;
  /** Requested only if there are credentials. */
  readonly needsLogin?: true;
  /** Any member can respond for the whole cluster, so one is asked at a time. It counts as a report of the leader. */
  readonly ofCluster?: true;
  /** Other members can respond in its place, so its prober gets their addresses. */
  readonly hasRelay?: true;
  /** Many members don't offer it, and another service may respond in its place. So a rejection isn't worth reporting. */
  readonly optional?: true;
};

export type Endpoint = RequestKind & {
  readonly intervalMs: Ms;
  /** The interval while the cluster is calm: a multiple of the other. Absent: the same. */
  readonly calmMs?: Ms;
  readonly timeoutMs: Ms;
  /** All members of a healthy cluster would give the same response, so one of them is asked for all. */
  readonly isShared?: true;
  /** Its responses may take more than a second, even if the member was never suspended. */
  readonly isSlow?: true;
  /** Used only for members that don't have that other endpoint. */
  readonly insteadOf?: string;
  /** Requested from the leader only. Unless it needs a login, a denial means that the member no longer leads. */
  readonly ofLeader?: true;
  /** Requested only if the members were found by their list: its ids aren't those of configured members. False: only if they weren't. */
  readonly ofSeeds?: boolean;
};

/** Where a member responds, and how to connect to it. */
export interface MemberAccess {
  readonly scheme: 'http' | 'https';
  readonly address: HostPort;
  readonly access: Access;
  /** Other addresses of the cluster. */
  readonly others?: readonly HostPort[];
  readonly exemptTopics?: readonly string[] | undefined;
}

type Fields = Readonly<Record<string, FieldValue>>;

/** The names of the fields that a member must have reported before an endpoint is requested. */
const neededBy = (endpoint: Endpoint): readonly string[] =>
  'send' in endpoint ? placeholdersIn(endpoint.send) : [];

/** The names of all fields that some endpoint needs. */
export const neededFields = (adapter: Adapter): readonly string[] =>
  Object.values(adapter.endpoints).flatMap(neededBy);

/** Whether an endpoint needs fields of another one. */
export const isDependent = (adapter: Adapter, endpoint: string): boolean => {
  const found = adapter.endpoints[endpoint];
  return found !== undefined && neededBy(found).length > 0;
};

/** A name that can be part of a command. Anything else could add another one. */
const wordOf = (value: FieldValue | undefined): string | null =>
  typeof value === 'string' && /^[\w.:-]+$/.test(value) ? value : null;

/** Another service may respond at an optional port, and must not get the credentials by asking for them. */
const accessAt = ({ expects, optional, port }: RequestKind & HttpRequest, access: Access): Access => {
  if (expects !== undefined) return accessFor(expects, access);
  return optional === true && port !== undefined ? { ...access, authorization: null } : access;
};

/**
 * The request of an endpoint to one member; null if the member has yet to report a field that it needs.
 * @param known what the member has reported at its other endpoints
 */
export const requestTo = (
  { scheme, address, access, others = [], exemptTopics }: MemberAccess,
  endpoint: RequestKind,
  known: Fields = {},
): { readonly url: string; readonly target: ProbeTarget } | null => {
  const host = hostOf(address);
  const own = portOf(address, scheme === 'https' ? 443 : 80);
  const port = endpoint.portBy?.[own] ?? endpoint.port ?? own;
  const place = endpoint.port === undefined ? address : `${host.includes(':') ? `[${host}]` : host}:${port}`;
  if ('send' in endpoint) {
    const text = fillIn(endpoint.send, (name) => wordOf(known[name]));
    if (text === null) return null;
    const login = loginText(endpoint.login, access);
    const target: ProbeTarget = {
      kind: 'tcp',
      host,
      port,
      send: `${login}${text}`,
      ...(login === '' ? {} : { login: { authorization: access.authorization ?? '', length: login.length } }),
      ...(endpoint.first === undefined ? {} : { first: endpoint.first }),
      ...(scheme === 'https' ? { tls: access } : {}),
    };
    return {
      url: `${scheme === 'https' ? 'tls' : 'tcp'}://${place}`,
      target: endpoint.isLast === true ? { ...target, isLast: true } : target,
    };
  }
  if ('protocol' in endpoint) {
    const { protocol, request, statements, ofCluster, hasRelay, isSql } = endpoint;
    return {
      url: `${protocol}://${place}${request === 'ping' || isSql === true ? '' : `/${request}`}`,
      target: {
        kind: 'wire',
        protocol,
        request,
        ...(statements === undefined ? {} : { statements }),
        host,
        port,
        isTls: scheme === 'https',
        others: (ofCluster ?? hasRelay) === true ? others : [],
        ...(exemptTopics === undefined ? {} : { exemptTopics }),
        access,
      },
    };
  }
  const url = `${scheme}://${place}${endpoint.path}`;
  const { okStatus: status, body = null, headers, tokenPath, maxBytes } = endpoint;
  const target: ProbeTarget = {
    kind: 'http',
    url,
    status,
    body,
    access: accessAt(endpoint, access),
    ...(tokenPath === undefined ? {} : { tokenPath }),
    ...(maxBytes === undefined ? {} : { maxBytes }),
  };
  return { url, target: headers === undefined ? target : { ...target, headers } };
};

/** The endpoint that reports a member's own status: the first one with rules. */
export const statementEndpoint = (adapter: Adapter): string | undefined => Object.keys(adapter.fields)[0];

/** The other endpoints that fill fields which the rules of an endpoint refer to. */
export const sourcesOf = (adapter: Adapter, endpoint: string): readonly string[] => {
  const rules = adapter.fields[endpoint] ?? {};
  const needed = [...JSON.stringify(rules).matchAll(/"field":"(\w+)"/g)].flatMap(([, name = '']) =>
    name in rules ? [] : name,
  );
  return Object.entries(adapter.fields).flatMap(([other, filled]) =>
    other !== endpoint && needed.some((name) => name in filled) ? other : [],
  );
};

/** Whether members of this system list the whole group. */
export const listsMembers = (adapter: Adapter): boolean =>
  Object.values(adapter.fields).some((rules) => 'members' in rules);

/** Whether members report who belongs to the group now. Otherwise, all configured members do. */
export const reportsMembers = (adapter: Adapter): boolean =>
  adapter.forgets !== true &&
  Object.values(adapter.fields).some((rules) => 'members' in rules || 'voters' in rules);

/** Whether the members' hosts come from their connections, which a stopped member lacks. */
export const knowsContacts = (adapter: Adapter): boolean =>
  Object.values(adapter.fields).some((rules) => 'contacts' in rules);

/** Whether members tell if their cluster is a standby of another one. */
export const reportsSources = (adapter: Adapter): boolean =>
  Object.values(adapter.fields).some((rules) => 'sources' in rules);

/** Whether a member may take a write, or pass it on, as far as it has reported. */
export const takesWrites = ({ clients }: Adapter, { nativeRole }: Fields): boolean =>
  clients?.roleWithoutWrites === undefined || nativeRole !== clients.roleWithoutWrites;

/** Where clients connect to a member that is probed at an address; null: nowhere. */
export const clientAddressOf = (
  { clients }: Adapter,
  probed: HostPort,
  known: Fields,
  listed: readonly ListedAddress[],
): HostPort | null => (clients?.addressOf === undefined ? probed : clients.addressOf(probed, known, listed));

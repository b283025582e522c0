/** Loads the settings that the manual quotes within a sentence, such as `rcode: NXDOMAIN`. */
import { parseDocument } from 'yaml';

import { rootKeys } from '#lib/settings/schema.ts';

import { exampleProblems } from './examples.ts';

const TARGETS = "static_configs: [{ targets: ['a.example:80'] }]";
const OIDC = "issuer: 'https://id.example', client_id: a, client_secret: b";
const SELF = "self: { external_url: 'https://quorate.example' }";
const STORE = "url: 'http://store.example'";

/** A file around each key that isn't at the top level. The example replaces `HERE`. */
const SURROUNDINGS: readonly (readonly [keys: readonly string[], file: string])[] = [
  [
    ['system', 'scheme', 'tls_config', 'read_check'],
    "clusters: [{ name: a, seeds: ['a.example:80'], HERE }]",
  ],
  [['seeds'], 'clusters: [{ name: a, HERE }]'],
  [['write_check'], "clusters: [{ name: a, system: postgresql, seeds: ['a.example:80'], HERE }]"],
  [['exempt_topics'], "clusters: [{ name: a, system: kafka, seeds: ['a.example:80'], HERE }]"],
  [
    ['sasl_mechanism'],
    "clusters: [{ name: a, system: kafka, seeds: ['a.example:80'], basic_auth: { username: a, password: b }, HERE }]",
  ],
  [['tcp', 'grpc'], `heartbeats: [{ name: a, ${TARGETS}, HERE }]`],
  [['status', 'follow_redirects'], `heartbeats: [{ name: a, ${TARGETS}, pull: { HERE } }]`],
  [['rcode', 'transport'], `heartbeats: [{ name: a, ${TARGETS}, dns: { name: a.example, HERE } }]`],
  [['closed'], `heartbeats: [{ name: a, ${TARGETS}, push: { interval: 1s, HERE } }]`],
  [['push'], 'heartbeats: [{ name: a, HERE }]'],
  [['action'], 'relabel_configs: [{ HERE }]'],
  [['password', 'password_file'], 'basic_auth: { username: a, HERE }'],
  [['roles', 'token_endpoint_auth_method', 'end_session'], `{ ${SELF}, auth: { oidc: { ${OIDC}, HERE } } }`],
  [['claim'], `{ ${SELF}, auth: { oidc: { ${OIDC}, roles: { viewer: [a], HERE } } } }`],
  [
    ['trust_unverified_email'],
    `{ ${SELF}, auth: { oidc: { ${OIDC}, roles: { claim: email, viewer: [a] }, HERE } } }`,
  ],
  [['accounts'], 'auth: { HERE }'],
  [['allow_unsigned'], 'embed: { HERE }'],
  [['http2'], 'http_server_config: { HERE }'],
  [['group_by_incident', 'group_wait'], 'route: { HERE }'],
  [['name'], 'receivers: [{ HERE }]'],
  [['language'], 'receivers: [{ name: a, HERE }]'],
  [['send_resolved', 'title'], "slack_configs: [{ api_url: 'http://a.example', HERE }]"],
  [['message_type'], 'victorops_configs: [{ api_key: a, routing_key: b, HERE }]'],
  [['api_url'], 'opsgenie_configs: [{ api_key: a, HERE }]'],
  [
    ['require_tls'],
    "email_configs: [{ to: a@a.example, from: b@a.example, smarthost: 'a.example:25', HERE }]",
  ],
  [['written_by'], `read_from: { metrics: [{ type: mimir, ${STORE}, HERE }] }`],
  [['type', 'headers', 'read_recent'], `read_from: { logs: [{ ${STORE}, HERE }] }`],
  [['retry_on_http_429'], `remote_write: [{ ${STORE}, queue_config: { HERE } }]`],
  [['query_source'], 'groups: [{ name: a, rules: [], HERE }]'],
  [['for'], '[{ alert: A, expr: up, HERE }]'],
  [['cluster'], '[{ alert: A, expr: up, labels: { HERE } }]'],
];

/** Keys that the manual quotes, but that aren't part of Quorate's configuration. */
const FOREIGN_KEYS = Object.values({
  Ansible: ['serial'],
  'ClickHouse Keeper': ['can_become_leader'],
  Consul: ['raft_multiplier'],
  etcd: ['etcdserver'],
  Mimir: ['accept_ha_samples', 'ha_cluster_label'],
  MongoDB: ['votes', 'priority', 'w'],
  Patroni: ['failover_priority', 'synchronous_mode', 'verify_client'],
  "Quorate's API": ['kind'],
}).flat();

/** Turns `a.b: 1` into `a: { b: 1 }`. */
const nested = (text: string): string =>
  text.replace(/^(\w+)\.(.*)$/, (_, key: string, rest: string) => `${key}: { ${nested(rest)} }`);

/**
 * Loads `key: value`, `a.key: value` or `{ key: value }` in a file that has a place for the key.
 * @returns its problems; a key without a known place is one, so that no example goes unchecked
 */
export const inlineProblems = (text: string): string[] => {
  const key = /\w+/.exec(text)?.[0] ?? '';
  if (FOREIGN_KEYS.includes(key)) return [];
  const file = key in rootKeys.shape ? '{ HERE }' : SURROUNDINGS.find(([keys]) => keys.includes(key))?.[1];
  if (file === undefined) return [`unknown key ${key}: correct it, or list it in lint/inline-examples.ts`];
  const document = parseDocument(nested(text));
  if (document.errors.length > 0) return document.errors.map(String);
  const entries = JSON.stringify(document).slice(1, -1);
  return exampleProblems(file.replace('HERE', () => entries)) ?? ['it is neither configuration nor rules'];
};

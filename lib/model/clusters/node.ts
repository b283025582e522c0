import { hashText } from '../alerts/fingerprint.ts';

/** A stable node id: at most 200 letters, digits and `_.:@[]-`. */
export type NodeId = string;
/** A cluster's id: `[a-z0-9][a-z0-9._-]{0,62}`. */
export type ClusterId = string;

export const NODE_STATES = ['unknown', 'up', 'suspect', 'down', 'recovering'] as const;
/** The state of a node, as decided by the failure detector. */
export type NodeState = (typeof NODE_STATES)[number];

export const NODE_FLAGS = [
  'restarted',
  'degraded',
  'withheld',
  'maintenance',
  'flapping',
  'unstable',
] as const;
export type NodeFlag = (typeof NODE_FLAGS)[number];

export const isMaintained = (node: { readonly flags: readonly NodeFlag[] } | undefined): boolean =>
  node?.flags.includes('maintenance') === true;

export const LEVELS = ['healthy', 'degraded', 'at-risk', 'lost', 'unknown'] as const;
/** The health of a cluster; see `consensus/verdict`. */
export type Level = (typeof LEVELS)[number];

export const QUORUM_RULES = [
  'majority',
  'weighted',
  'hierarchical',
  'flexible',
  'min-isr',
  'sentinels',
  'standby',
  'lease',
  'controllers',
  'metadata',
  'monitors',
  'placement',
  'component',
  'view',
  'manual',
  'operator',
] as const;
/** What a cluster needs to keep working; see `quorum-rules.ts`. */
export type QuorumRule = (typeof QUORUM_RULES)[number];

export const MEMBERSHIPS = ['voter', 'learner', 'observer', 'witness', 'server'] as const;
export type Membership = (typeof MEMBERSHIPS)[number];

export const ROLES = [
  'leader',
  'follower',
  'candidate',
  'learner',
  'observer',
  'sentinel',
  'peer',
  'unknown',
] as const;
export type Role = (typeof ROLES)[number];

/** What the positions in a replicated log count. */
export type LogUnit = 'entry' | 'byte';

export const PROTOCOLS = [
  'raft',
  'paxos',
  'zab',
  'multi-raft',
  'lease',
  'primary-backup',
  'virtual-synchrony',
  'gossip',
  'none',
] as const;
export type Protocol = (typeof PROTOCOLS)[number];

export const PROBE_OUTCOMES = [
  'ok',
  'refused',
  'timeout',
  'reset',
  'unreachable',
  'tls',
  'http-status',
  'slow',
] as const;
/** The outcome of a probe. Only `ok` counts as a heartbeat. `slow`: in time, but later than the probe interval. */
export type ProbeOutcome = (typeof PROBE_OUTCOMES)[number];

const OUTSIDE_ID = /[^\p{L}\p{M}\p{N}_.:@[\]-]/gu;
const ID_LENGTH = 200;

/**
 * Converts any name to an id. Valid ids stay as they are. In other names `_` replaces invalid characters, and a
 * hash of the name keeps `a b` and `a/b` distinct.
 */
export const toNodeId = (name: string): NodeId => {
  const id = name.replace(OUTSIDE_ID, '_');
  if (id === name && name.length <= ID_LENGTH) return id;
  const hash = hashText(name).slice(0, 8);
  return `${id.slice(0, ID_LENGTH - hash.length - 1)}-${hash}`;
};

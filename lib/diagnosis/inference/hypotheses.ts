import { CAUSE_KINDS, causeOf, unheardIn } from './cause.ts';
import type { Cause, CauseKind, Scope, ScopeNode } from './cause.ts';
import { shownBy } from './certainty.ts';
import { splitsOf } from './splits.ts';
import { isNormal } from './evidence.ts';
import type { Atom } from './evidence.ts';
import {
  CLUSTER_EFFECTS,
  CUT_EFFECTS,
  CUT_OFF_PEERS,
  MONITOR_EFFECTS,
  NETWORK_CONSEQUENCES,
  NODE_CONSEQUENCES,
  NODE_EFFECTS,
  ONE_WAY_EFFECTS,
  ONE_WAY_MANY_DB,
  ONE_WAY_RECEIVER,
  PEERS_OF,
  PRIOR_DB,
  UNHEARD_SIDE_DB,
  ZONE_EFFECTS,
} from './weights.ts';
import type { Distribution, Effects, NodeCauseKind } from './weights.ts';

/** An observation without its value: who observes what about whom. */
export type Question = Pick<Atom, 'kind' | 'subject' | 'observer'>;

/** A cause that may explain the evidence. */
export interface Hypothesis {
  readonly cause: Cause;
  readonly priorDb: number;
  /** Only atoms that have one of these as subject or observer are affected. */
  readonly touches: readonly string[];
  /** How likely each value is under the cause; null if the cause doesn't affect it. */
  readonly expects: (question: Question) => Distribution | null;
}

const NODE_KINDS = CAUSE_KINDS.filter((kind): kind is NodeCauseKind => kind in NODE_EFFECTS);
/** Causes that don't affect how the node works with its peers. */
const WITHOUT_CONSEQUENCES: readonly CauseKind[] = ['clock-skew', 'dns', 'rejected'];

const inNodes = (
  kind: NodeCauseKind,
  nodes: readonly string[],
  scope: Scope,
  place: string | null,
): Hypothesis => {
  const effects: Effects = NODE_EFFECTS[kind];
  const consequences = WITHOUT_CONSEQUENCES.includes(kind) ? {} : NODE_CONSEQUENCES;
  const watchers = scope.monitors.map(({ id }) => id);
  const hasPassed = (node: string): boolean => kind === 'restart' && scope.settled.includes(node);
  return {
    cause: causeOf(kind, nodes, [], place),
    priorDb: PRIOR_DB[kind],
    touches: [...nodes, scope.cluster],
    expects: ({ kind: atomKind, subject, observer }) => {
      if (subject === scope.cluster) return consequences[atomKind] ?? null;
      if (nodes.includes(subject))
        return atomKind === 'peer' && (nodes.includes(observer) || hasPassed(subject))
          ? null
          : (effects[atomKind] ?? null);
      return atomKind === 'peer' && !watchers.includes(observer) ? (PEERS_OF[kind] ?? null) : null;
    },
  };
};

/** An outage of a rack or zone. From outside, a dead zone and an isolated one look the same. */
const inPlace = (place: string, nodes: readonly string[], scope: Scope): Hypothesis => {
  const inside = new Set(nodes);
  return {
    cause: causeOf('zone-outage', nodes, [], place),
    priorDb: PRIOR_DB['zone-outage'],
    touches: [...nodes, scope.cluster],
    expects: ({ kind, subject, observer }) => {
      if (subject === scope.cluster) return NETWORK_CONSEQUENCES[kind] ?? null;
      if (kind === 'requests' && inside.has(observer)) return null;
      if (kind !== 'peer') return inside.has(subject) ? (ZONE_EFFECTS[kind] ?? null) : null;
      return inside.has(subject) === inside.has(observer) ? null : CUT_OFF_PEERS;
    },
  };
};

/** @param heard nodes that at least one member receives from */
const ofPartition = (cause: Cause, scope: Scope, heard: ReadonlySet<string>): Hypothesis => {
  const { subjects, others } = cause;
  const [one, other] = [new Set(subjects), new Set(others)];
  const isAcross = (a: string, b: string): boolean =>
    (one.has(a) && other.has(b)) || (one.has(b) && other.has(a));
  const unheard = (unheardIn(cause, scope) ?? []).filter((node) => !heard.has(node));
  return {
    cause,
    priorDb: PRIOR_DB.partition + (unheard.length > 0 ? UNHEARD_SIDE_DB : 0),
    touches: [...subjects, ...others, scope.cluster],
    expects: ({ kind, subject, observer }) => {
      if (subject === scope.cluster) return NETWORK_CONSEQUENCES[kind] ?? null;
      if (kind === 'lag') return unheard.includes(subject) ? (ZONE_EFFECTS.lag ?? null) : null;
      return isAcross(subject, observer) ? (CUT_EFFECTS[kind] ?? null) : null;
    },
  };
};

const ofOneWay = (cause: Cause, scope: Scope): Hypothesis => {
  const [from, to] = [new Set(cause.subjects), new Set(cause.others)];
  const watchers = scope.monitors.map(({ id }) => id);
  return {
    cause,
    priorDb: PRIOR_DB['one-way'] + (from.size * to.size > 1 ? ONE_WAY_MANY_DB : 0),
    touches: [...from, ...to, scope.cluster],
    expects: ({ kind, subject, observer }) => {
      if (subject === scope.cluster) return NETWORK_CONSEQUENCES[kind] ?? null;
      const isReceiver = from.has(subject) && to.has(observer);
      if (kind === 'peer') return isReceiver ? ONE_WAY_RECEIVER : null;
      const isSender = to.has(subject) && from.has(observer);
      return watchers.includes(observer) && (isReceiver || isSender) ? (ONE_WAY_EFFECTS[kind] ?? null) : null;
    },
  };
};

const inMonitor = (kind: keyof typeof MONITOR_EFFECTS, monitor: string): Hypothesis => {
  const effects: Effects = MONITOR_EFFECTS[kind];
  return {
    cause: causeOf(kind, [monitor]),
    priorDb: PRIOR_DB[kind],
    touches: [monitor],
    expects: ({ kind: atomKind, observer }) => (observer === monitor ? (effects[atomKind] ?? null) : null),
  };
};

const inCluster = (kind: keyof typeof CLUSTER_EFFECTS, scope: Scope): Hypothesis => {
  const effects: Effects = CLUSTER_EFFECTS[kind];
  return {
    cause: causeOf(kind, [scope.cluster]),
    priorDb: PRIOR_DB[kind],
    touches: [scope.cluster],
    expects: ({ kind: atomKind, subject }) =>
      subject === scope.cluster ? (effects[atomKind] ?? null) : null,
  };
};

const named = (
  parties: readonly ScopeNode[],
  name: (party: ScopeNode) => string | null,
): Map<string, string[]> => {
  const groups = new Map<string, string[]>();
  for (const party of parties) {
    const place = name(party);
    if (place === null) continue;
    const group = groups.get(place);
    if (group === undefined) groups.set(place, [party.id]);
    else group.push(party.id);
  }
  return groups;
};

/** Every cause that the evidence gives a reason to consider. */
export const hypothesesOf = (scope: Scope, atoms: readonly Atom[]): Hypothesis[] => {
  const abnormal = new Set(atoms.filter((each) => !isNormal(each)).map(({ subject }) => subject));
  if (abnormal.size === 0) return [];
  const isShown = shownBy(atoms);
  const heard = new Set(
    atoms.flatMap(({ kind, value, subject }) => (kind === 'peer' && value === 'up' ? [subject] : [])),
  );
  const hosts = named(scope.nodes, ({ host }) => host);
  const hostOf = (node: ScopeNode): string[] => (node.host === null ? [] : (hosts.get(node.host) ?? []));
  const nodeCauses = scope.nodes
    .filter(({ id }) => abnormal.has(id))
    .flatMap((node) =>
      NODE_KINDS.filter((kind) => kind !== 'host-gone' || hostOf(node).length <= 1).map((kind) =>
        inNodes(kind, [node.id], scope, node.host),
      ),
    );
  const hostCauses = [...hosts]
    .filter(([, nodes]) => nodes.length > 1 && nodes.some((node) => abnormal.has(node)))
    .flatMap(([host, nodes]) =>
      (['host-gone', 'cut-off'] as const).map((kind) => inNodes(kind, nodes, scope, host)),
    );
  const outages = (['rack', 'zone'] as const).flatMap((kind) =>
    [...named(scope.nodes, (node) => node[kind])]
      .filter(([, nodes]) => nodes.length > 1 && nodes.length < scope.nodes.length)
      .filter(([, nodes]) => nodes.some((node) => abnormal.has(node)))
      .map(([place, nodes]) => inPlace(`${kind} ${place}`, nodes, scope)),
  );
  return [
    ...nodeCauses,
    ...hostCauses,
    ...outages,
    ...splitsOf(scope, atoms).map((cause) =>
      cause.kind === 'partition' ? ofPartition(cause, scope, heard) : ofOneWay(cause, scope),
    ),
    ...scope.monitors.flatMap(({ id }) => [inMonitor('monitor-network', id), inMonitor('monitor-stall', id)]),
    inCluster('leader-churn', scope),
    inCluster('split-brain', scope),
  ].filter(({ cause }) => isShown(cause));
};

import type { NodeId } from '#lib/model/clusters/node.ts';
import { faultIn } from '#lib/model/clusters/stated-fault.ts';
import type { StatedFault } from '#lib/model/clusters/stated-fault.ts';

import type { Facts } from './facts.ts';
import type { Evidence } from './kind.ts';

/** One error that names a fault. */
interface Statement {
  readonly fault: StatedFault;
  /** Null: a member may have passed on the error of another one. */
  readonly node: NodeId | null;
  /** It came from a port that clients use. */
  readonly isOfClients: boolean;
}

const statement = (error: unknown, node: NodeId | null, isOfClients: boolean): Statement[] => {
  const fault = typeof error === 'string' ? faultIn(error) : undefined;
  return fault === undefined ? [] : [{ fault, node, isOfClients }];
};

const ofMembers = ({ cluster, liveness, known, clients, isProbedAtClientPort = false }: Facts): Statement[] =>
  cluster.members.flatMap(({ node, readError }) => {
    const last = clients?.members.get(node);
    // A check that is denied never counts as failing, and a certificate is one reason for that.
    const denial =
      last?.error !== undefined && faultIn(last.error) === 'certificate-expired' ? last : undefined;
    const check = clients?.failing.get(node) ?? denial;
    const isFallback = check?.did === 'connect' && check.outcome !== 'ok';
    return [
      ...statement(liveness(node).failure?.error, node, isProbedAtClientPort),
      ...statement(readError, node, isProbedAtClientPort),
      ...statement(known?.(node).storageError, node, false),
      ...statement(check?.error, node, isProbedAtClientPort || !isFallback),
    ];
  });

/** A leader whose disk is full steps down, so only some of the writes that fail tell why. */
const ofWrites = ({ clients, view }: Facts): Statement[] => {
  if (clients?.write == null) return [];
  const { recent, limits } = clients.write;
  const failures = recent.slice(recent.findLastIndex(({ outcome }) => outcome === 'ok') + 1);
  const writer = clients.writers === 'leader' && limits.address === null ? (view?.leader.node ?? null) : null;
  return failures.flatMap(({ error }) => statement(error, writer, false));
};

/** Members repeat each other's alarms, so these name nobody. */
const ofAlarms = ({ view }: Facts): Statement[] =>
  (view?.alarms ?? [])
    .flatMap((alarm) => statement(alarm, null, false))
    .filter(({ fault }) => fault === 'disk-full');

const cache = new WeakMap<Facts, readonly Statement[]>();

const statementsOf = (facts: Facts, fault: StatedFault): Statement[] => {
  const all = cache.get(facts) ?? [...ofMembers(facts), ...ofWrites(facts), ...ofAlarms(facts)];
  cache.set(facts, all);
  // A server that can't be unsealed, as one without data, also says that it is sealed.
  const knowsBetter = ({ node }: Statement): boolean =>
    fault === 'sealed' &&
    (facts.ownReports ?? []).some(
      (each) => each.node === node && each.states.some(({ state }) => state?.is === 'fault'),
    );
  return all.filter((each) => each.fault === fault && !knowsBetter(each));
};

const subjectsOf = (statements: readonly Statement[]): NodeId[] => [
  ...new Set(statements.flatMap(({ node }) => node ?? [])),
];

/** A check for the members whose errors name a fault. It has no subjects if only the write check has seen it. */
export const states =
  (fault: StatedFault) =>
  (facts: Facts): Evidence | null => {
    // Any service may pass on the error of its database. Only the handshake is surely its own.
    if (facts.view === null && fault !== 'certificate-expired') return null;
    const statements = statementsOf(facts, fault);
    if (statements.length > 0) return { subjects: subjectsOf(statements) };
    const wasStated = facts.before?.findings?.some(
      ({ kind, subjects }) => kind === fault && subjects.length === 0,
    );
    return wasStated === true && facts.clients?.write?.failure != null ? {} : null;
  };

/** The members that clients write to, but whose certificate has expired. */
export const expiredWriters = (facts: Facts): NodeId[] => {
  const { view, clients, liveness, before } = facts;
  // Until a member was read, the settings of Quorate are as likely to be wrong.
  if (view === null || view.everRead === 0) return [];
  const leader = view.leader.node ?? before?.leader?.node;
  return subjectsOf(statementsOf(facts, 'certificate-expired').filter((each) => each.isOfClients)).filter(
    (node) => liveness(node).isMaintained !== true && (clients?.writers !== 'leader' || node === leader),
  );
};

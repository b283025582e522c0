import type { NodeId } from '#lib/model/clusters/node.ts';
import { faultIn } from '#lib/model/clusters/stated-fault.ts';
import { isUnanswered } from '#lib/model/targets/client-check.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Checked } from '../view/clients/check-log.ts';
import { isBroken } from '../view/clients/client-checks.ts';
import { isSilent } from '../view/liveness.ts';
import type { ReportedFacts } from './facts.ts';
import { leaderlessGroups } from './groups.ts';
import { about } from './kind.ts';
import type { Evidence } from './kind.ts';
import { hangingLeader, presumedLeader } from './writers.ts';

/** This many separate failures among the recent writes are no longer elections. */
const INTERMITTENT = 3;
/** After a cut of a few seconds, TCP waits about as long again before it repeats what was lost. */
const SHORT_CUT_MS: Ms = 10_000;

/** What a check shows, with its evidence; null: no fault. */
type Shown<Fault> = readonly [Fault, Evidence] | null;

const errorOf = ({ error = '' }: Checked): Evidence => ({ error });

/** The members that take writes and were silent during the last one, perhaps only to us. */
const hiddenWriters = ({ clients, cluster, view: { leader }, liveness }: ReportedFacts): NodeId[] => {
  const writer = clients?.writers === 'leader' && leader.state === 'one' ? leader.node : null;
  const mayBeHidden = (node: NodeId): boolean => {
    const seen = liveness(node);
    if (isSilent(seen)) return seen.withheld || seen.isHostDown?.() !== true;
    // Its return doesn't turn the writes that couldn't reach it into an outage.
    return seen.state !== 'down' && clients?.write?.silent.includes(node) === true;
  };
  return cluster.members
    .map(({ node }) => node)
    .filter((node) => node === (writer ?? node) && mayBeHidden(node));
};

/**
 * Whether a short cut of our path would explain the writes that have got nothing so far. One such write is enough to fail the
 * next ones at once, because the gate sends nothing more to a silent member.
 */
const mayBeShortCut = (facts: ReportedFacts, failure: Checked): boolean => {
  const { before, liveness } = facts;
  if (failure.outcome !== 'unreachable' && !isUnanswered(failure)) return false;
  const wasFound = before?.findings?.some(
    ({ kind }) => kind === 'write-fails' || kind === 'write-unreachable',
  );
  if (wasFound === true || failure.at - failure.sentAt >= SHORT_CUT_MS) return false;
  const hidden = hiddenWriters(facts);
  return hidden.length > 0 && hidden.every((node) => liveness(node).isUnreachable !== true);
};

const writeFault = (facts: ReportedFacts): Shown<'broken' | 'unreachable' | 'all-fail' | 'some-fail'> => {
  const { clients, standby, hasWriteCheck } = facts;
  if (hasWriteCheck === true && standby?.state === 'possible') return ['broken', { error: standby.error }];
  if (clients?.write == null) return null;
  const { last, recent, failure, wasReached, limits } = clients.write;
  // Clients reject that certificate too.
  if (wasReached && faultIn(last.error ?? '') === 'certificate-expired') return ['all-fail', errorOf(last)];
  if (isBroken(clients.write)) return ['broken', errorOf(last)];
  if (failure !== null && !mayBeShortCut(facts, failure)) {
    if (failure.outcome === 'unreachable' && (limits.address !== null || hiddenWriters(facts).length > 0))
      return ['unreachable', errorOf(failure)];
    // Where any member takes writes, the check has one queue or stream. Others may still have their leaders.
    const isOfGroup =
      clients.writers === 'any' && failure.outcome === 'failed' && leaderlessGroups(facts) === 'some';
    return [failure.isPartial === true || isOfGroup ? 'some-fail' : 'all-fail', errorOf(failure)];
  }
  const onsets = recent.filter(({ outcome }, i) => outcome === 'failed' && recent[i - 1]?.outcome === 'ok');
  return onsets.length < INTERMITTENT ? null : ['some-fail', errorOf(onsets.at(-1) ?? last)];
};

/** Whether the members that fail their checks are those that clients need. */
const requestFault = (facts: ReportedFacts): Shown<'all-fail' | 'some-fail'> => {
  const { clients, view, cluster, liveness } = facts;
  if (clients === undefined) return null;
  const hanging = hangingLeader(facts);
  if (hanging !== null) return ['all-fail', hanging];
  // A leader that is shutting down gives no status either.
  const leader = presumedLeader(facts) ?? '';
  const { writers } = clients;
  // Clients can do without the replica of a shard.
  const isNeeded = ([node]: readonly [NodeId, Checked]): boolean =>
    view.writes.rules.shards?.some(({ writer }) => writer === node) ?? true;
  const failing = new Map([...clients.failing].filter(isNeeded));
  const members = [...clients.members].filter(isNeeded);
  const failure = failing.get(leader) ?? failing.values().next().value;
  if (failure === undefined) return null;
  const evidence = { ...errorOf(failure), subjects: [...failing.keys()] };
  if (writers === 'leader') return failing.has(leader) ? ['all-fail', evidence] : null;
  const isAnyServing = members.some(([node, { outcome }]) => outcome === 'ok' && !failing.has(node));
  if (writers === 'each') return [isAnyServing ? 'some-fail' : 'all-fail', evidence];
  const running = cluster.members.filter(({ node }) => liveness(node).state !== 'down');
  return isAnyServing || 2 * failing.size <= running.length ? null : ['all-fail', evidence];
};

const showing =
  <Fault>(faultOf: (facts: ReportedFacts) => Shown<Fault>) =>
  (wanted: Fault) =>
  (facts: ReportedFacts): Evidence | null => {
    const [fault, evidence = null] = faultOf(facts) ?? [];
    return fault === wanted ? evidence : null;
  };

/** A check for one result of the write check. */
export const writesShow = showing(writeFault);
/** A check for one result of the requests that each member gets. */
export const requestsShow = showing(requestFault);

/**
 * The members that take connections and then fail the requests, while another one has served since. Clients that use all
 * members don't turn to the next one, as they would after a refused connection.
 */
export const failingMembers = ({
  clients,
  cluster,
  liveness,
  uncounted,
  isProbedAtClientPort,
}: ReportedFacts): Evidence | null => {
  if (clients?.writers !== 'any') return null;
  const { failing, members } = clients;
  const serving = [...members].filter(([node, { outcome }]) => outcome === 'ok' && !failing.has(node));
  const errorAt = (node: NodeId): string | null => {
    const failure = failing.get(node);
    if (failure?.outcome === 'failed' && serving.some(([, { sentAt }]) => sentAt > failure.sentAt))
      return failure.error ?? '';
    // A member gets no check while its heartbeat hangs. That has lasted once the margin leaves it out.
    const { withheld, accepts } = liveness(node);
    const hangs =
      isProbedAtClientPort === true && withheld && accepts === true && uncounted?.has(node) === true;
    return hangs && serving.some(([other, { did }]) => other !== node && did === 'read')
      ? 'no answer in time'
      : null;
  };
  const found = cluster.members.filter(({ node, membership }) => {
    const { state, isMaintained } = liveness(node);
    // One that is starting fails requests until it has joined.
    return (
      membership !== 'learner' && state !== 'recovering' && isMaintained !== true && errorAt(node) !== null
    );
  });
  const [first] = found;
  return first === undefined ? null : { ...about(found), error: errorAt(first.node) ?? '' };
};

/** Whether writes only queue at members that are cut off or stuck, while the others are merely idle. */
export const isStallLocal = ({ view, uncounted, clients, cluster }: ReportedFacts): boolean => {
  const { leader, outlook } = view;
  const waiting = outlook.statedBy
    .values()
    .filter(({ pending }) => pending.count > 0)
    .toArray();
  const isOut = (node: NodeId): boolean =>
    node !== leader.node &&
    (uncounted?.has(node) === true ||
      cluster.members.some((each) => each.node === node && each.agrees === false) ||
      cluster.brokenLinks.some(({ from, to, by }) => by === 'member' && (from === node || to === node)) ||
      (clients?.members.get(node)?.outcome === 'failed' &&
        clients.members.get(leader.node ?? '')?.outcome === 'ok'));
  return waiting.length > 0 && waiting.every(({ node }) => isOut(node));
};

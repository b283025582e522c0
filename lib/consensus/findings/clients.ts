import type { FindingKind } from '#lib/model/clusters/finding.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Checked } from '../view/clients/check-log.ts';
import { about, lastedMs, when } from './facts.ts';
import type { Finding, ReportedFacts } from './facts.ts';

/** How long after writes began to queue the cluster counts as stalled. */
const STALLED_MS: Ms = 4000;
const SLOW_IN_A_ROW = 3;
/** This many separate failures among the recent writes are no longer elections. */
const INTERMITTENT = 3;

const withError = (
  kind: FindingKind,
  { error = '' }: Checked,
  subjects: readonly NodeId[] = [],
): Finding[] => [{ kind, subjects, error }];

/** What the write check shows. */
export const checkWrites = ({ clients, cluster, liveness }: ReportedFacts): Finding[] => {
  if (clients?.write == null) return [];
  const { last, recent, failure, wasReached, limits } = clients.write;
  if (last.outcome === 'denied' || (last.outcome === 'unreachable' && !wasReached))
    return withError('write-check-broken', last);
  if (failure !== null) {
    const mayBeOurPath =
      limits.address !== null ||
      cluster.members.some(({ node }) => ['suspect', 'unknown'].includes(liveness(node).state));
    if (failure.outcome === 'unreachable' && mayBeOurPath) return withError('write-unreachable', failure);
    return withError(failure.isPartial === true ? 'some-writes-fail' : 'write-fails', failure);
  }
  const onsets = recent.filter(({ outcome }, i) => outcome === 'failed' && recent[i - 1]?.outcome === 'ok');
  return onsets.length < INTERMITTENT ? [] : withError('some-writes-fail', onsets.at(-1) ?? last);
};

/** The members that are up, but serve no client. */
export const unservingMembers = ({ clients, uncounted = new Map() }: ReportedFacts): Finding[] => {
  const closed = [...(clients?.failing ?? [])].filter(([, { outcome }]) => outcome === 'unreachable');
  const [first] = closed;
  return [
    ...about(
      'stuck',
      [...uncounted].flatMap(([node, obstacle]) => (obstacle === 'stuck' ? node : [])),
    ),
    ...(first === undefined
      ? []
      : withError(
          'no-connections',
          first[1],
          closed.map(([node]) => node),
        )),
  ];
};

/** Whether the members that fail their checks are those that clients need. */
export const checkRequests = ({ clients, view: { leader }, cluster, liveness }: ReportedFacts): Finding[] => {
  if (clients === undefined) return [];
  const { failing, members, writers } = clients;
  const failure = failing.get(leader.node ?? '') ?? failing.values().next().value;
  if (failure === undefined) return [];
  const subjects = [...failing.keys()];
  if (writers === 'leader')
    return failing.has(leader.node ?? '') ? withError('requests-fail', failure, subjects) : [];
  const isAnyServing = [...members].some(([node, { outcome }]) => outcome === 'ok' && !failing.has(node));
  if (writers === 'each')
    return withError(isAnyServing ? 'some-requests-fail' : 'requests-fail', failure, subjects);
  const running = cluster.members.filter(({ node }) => liveness(node).state !== 'down');
  return isAnyServing || 2 * failing.size <= running.length
    ? []
    : withError('requests-fail', failure, subjects);
};

/** Writes that queue without being committed. */
export const checkStall = (facts: ReportedFacts): Finding[] => {
  const { view, uncounted = new Map(), clients, cluster } = facts;
  const { leader, stalled, outlook } = view;
  if (leader.state !== 'one' || leader.node === null || !stalled) return [];
  // Writes also queue at a member that is cut off or stuck, while the others are merely idle.
  const waiting = outlook.statedBy
    .values()
    .filter(({ pending }) => pending.count > 0)
    .toArray();
  const isOut = (node: NodeId): boolean =>
    node !== leader.node &&
    (uncounted.has(node) ||
      cluster.members.some((each) => each.node === node && each.agrees === false) ||
      cluster.brokenLinks.some(({ from, to, by }) => by === 'member' && (from === node || to === node)) ||
      (clients?.members.get(node)?.outcome === 'failed' &&
        clients.members.get(leader.node ?? '')?.outcome === 'ok'));
  if (waiting.length > 0 && waiting.every(({ node }) => isOut(node))) return [];
  return when(lastedMs(facts, 'stalled') >= STALLED_MS, 'writes-stalled');
};

/** Writes that crawl: by the write check if it works, and otherwise by the latencies that members report. */
export const checkLatency = ({ clients, view, liveness }: ReportedFacts): Finding[] => {
  const { disks, requests } = view.slow;
  const written =
    clients?.write?.recent.filter(({ outcome }) => outcome === 'ok').slice(-SLOW_IN_A_ROW) ?? [];
  const lacksFastQuorum =
    disks.length > 0 &&
    view.outlook.marginWith((node) => !disks.includes(node) && liveness(node).state !== 'down') < 0;
  const slowMs = clients?.write?.limits.slowMs ?? Infinity;
  const isSlow =
    written.length === SLOW_IN_A_ROW
      ? written.every(({ durationMs = 0 }) => durationMs > slowMs)
      : lacksFastQuorum || requests.length > 0;
  return [...when(isSlow, 'writes-slow'), ...about('slow-disk', disks)];
};

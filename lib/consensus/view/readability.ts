import type { ClusterStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import type { NodeLiveness } from './liveness.ts';

type LivenessOf = (node: NodeId) => NodeLiveness;

/** A member that isn't known to be down, but whose status we can't get. */
export interface Unreadable {
  readonly node: NodeId;
  /** Verbatim. */
  readonly error: string;
}

/** Read errors that the failure detector judges, and a member's own bad news. */
const OF_HEALTH = /^(timeout|refused|reset|unreachable)$| answered 50[03]\b/;

/** The members that turn us away, aren't understood, or have never been reached. */
export const unreadableIn = ({ system, members }: ClusterStatus, liveness: LivenessOf): Unreadable[] =>
  system === 'heartbeats'
    ? []
    : members.flatMap(({ node, role, readError }) => {
        const { state, withheld, failure } = liveness(node);
        if (state === 'down' || (role !== 'unknown' && system !== 'auto')) return [];
        if (failure !== undefined && (state === 'unknown' || withheld)) return { node, error: failure.error };
        return readError === null || (system !== 'auto' && OF_HEALTH.test(readError))
          ? []
          : { node, error: readError };
      });

/** Whether the members that can be read are too few for any verdict. */
const isBlind = (
  { level, leader, quorum, members }: ClusterStatus,
  unreadable: number,
  liveness: LivenessOf,
): boolean => {
  if (quorum !== null && quorum.voters > 0 && quorum.margin.optimistic < 0) return false;
  if (unreadable === members.filter(({ node }) => liveness(node).state !== 'down').length) return true;
  return level !== 'lost' && leader?.state === 'unknown';
};

/** Reasons that only list nodes. */
const LISTS = new Set(['why.down', 'why.suspect', 'why.unheard', 'why.unreadable']);

/** Adds to a list of nodes why the first of them fails. */
const quoted = ({ why, members }: ClusterStatus, liveness: LivenessOf): Text | null => {
  if (why === null || !LISTS.has(why.code)) return why;
  const nodes = String(why.params.nodes);
  const [node = ''] = nodes.split(', ', 1);
  const list = why.code.slice('why.'.length);
  const { failure } = liveness(node);
  if (failure !== undefined) return message('why.failing', { list, nodes, ...failure });
  const error = list === 'unreadable' ? members.find((member) => member.node === node)?.readError : null;
  return error == null
    ? why
    : message('why.failing', { list, nodes, kind: 'answer', error: error.replace(/\.$/, '') });
};

/** A job behind a silent observer isn't waiting for its first heartbeat. */
const sentenceOf = (
  { system, level, name, members, sentence }: ClusterStatus,
  liveness: LivenessOf,
): Text => {
  const [first] = members;
  if (system !== 'heartbeats' || level !== 'unknown' || first === undefined) return sentence;
  const { isRelayed = false, failure } = liveness(first.node);
  return isRelayed && failure !== undefined
    ? message('verdict.unreadable', { name, error: failure.error })
    : sentence;
};

/**
 * Makes a status say why members can't be read or fail their checks. A cluster that can't be read is unknown.
 * @param before the previous result
 * @param now wall clock
 */
export const withReasons = (
  status: ClusterStatus,
  unreadable: readonly Unreadable[],
  liveness: LivenessOf,
  before: ClusterStatus | null,
  now: Ms,
): ClusterStatus => {
  const [first] = unreadable;
  const next: ClusterStatus =
    first !== undefined && isBlind(status, unreadable.length, liveness)
      ? {
          ...status,
          level: 'unknown',
          sentence: message('verdict.unreadable', {
            name: status.name,
            error: first.error.replace(/\.$/, ''),
          }),
          why: message('why.unreadable', { nodes: unreadable.map(({ node }) => node).join(', ') }),
        }
      : { ...status, sentence: sentenceOf(status, liveness), why: quoted(status, liveness) };
  return { ...next, since: before?.level === next.level ? before.since : now };
};

import { stopsWrites } from '#lib/model/clusters/finding.ts';
import type { NamedLimit } from '#lib/model/risks/limit.ts';
import type { Text } from '#lib/model/text.ts';

import type { Facts } from './facts.ts';
import type { Evidence } from './kind.ts';
import { states } from './stated.ts';

/** The value of a parameter with the format `resource`. */
export const resourceName = ({
  resource,
  part = '',
}: {
  readonly resource: string;
  readonly part?: string;
}): string => (part === '' ? resource : `${resource} ${part}`);

/** What to do about a limit: about what holds most of it, if that is known. */
export const limitStep = ({ resource, holder }: NamedLimit, nodes: string, system: string): Text =>
  holder === undefined
    ? { code: `next.limit.${resource}`, params: { nodes, system } }
    : { code: `next.holder.${holder.kind}`, params: { nodes, system, holder: holder.name } };

/** A member that has failed at its limit may start again, and then be unable to follow. */
const isStillUnwell = (before: Facts['before'], node: string): boolean => {
  const own =
    before?.findings?.filter(({ subjects, effect }) => effect !== 'none' && subjects.includes(node)) ?? [];
  return own.length > 1 && own.some(({ kind }) => kind === 'limit-reached');
};

/** Whether a member has stopped, or its work has. A limit through which it keeps working explains nothing. */
const isFailing = ({ liveness, known, clients, view, before, uncounted }: Facts, node: string): boolean => {
  const { state, withheld } = liveness(node);
  if ((state === 'down' || state === 'suspect') && !withheld) return true;
  const { databaseState, storageError } = known?.(node) ?? {};
  const leader = view?.leader.node ?? before?.leader?.node;
  return (
    isStillUnwell(before, node) ||
    ['stuck', 'behind'].includes(uncounted?.get(node) ?? '') ||
    databaseState != null ||
    storageError != null ||
    clients?.failing.has(node) === true ||
    view?.writes.replicas?.offline?.some((each) => each.node === node) === true ||
    (clients?.write?.failure != null && view?.writes.refusal == null && node === leader)
  );
};

/**
 * A member that can't write its log may still respond. Then only its links or its cluster show that, and no member that is down
 * explains it.
 */
const isClusterFailing = ({ before, nodes, liveness, cluster }: Facts, member: string): boolean =>
  (cluster.brokenLinks.some(({ from, to, by }) => by === 'member' && [from, to].includes(member)) ||
    before?.findings?.some(({ kind, effect }) => stopsWrites(effect) || kind === 'electing') === true) &&
  nodes.every(({ node, state }) => state === 'up' || liveness(node).reachedLimit !== undefined);

/**
 * The members that fail and have reached a limit. Those with the same resource as the first are one finding. A file system that is
 * unlikely to hold a member's data is coincident, unless that member says that it lacks space.
 */
export const failedAtLimit = (facts: Facts): Evidence[] => {
  const lackingSpace = states('disk-full')(facts)?.subjects ?? [];
  const found = facts.nodes.flatMap(({ node }) => {
    const limit = facts.liveness(node).reachedLimit;
    if (limit === undefined) return [];
    const isOwn = limit.isCoincident !== true || lackingSpace.includes(node);
    return isFailing(facts, node) || (isOwn && isClusterFailing(facts, node)) ? [{ node, limit, isOwn }] : [];
  });
  return [...Map.groupBy(found, ({ isOwn }) => isOwn)].flatMap(([isOwn, [first, ...others]]) => {
    if (first === undefined) return [];
    const { resource, part, holder } = first.limit;
    const alike = [first, ...others.filter(({ limit }) => limit.resource === resource)];
    const isSamePart = alike.every(({ limit }) => limit.part === part);
    return {
      subjects: alike.map(({ node }) => node),
      limit: { resource, part: isSamePart ? part : '', ...(holder && { holder }) },
      ...(!isOwn && { basis: 'coincident' }),
    };
  });
};

import { toNodeId } from '#lib/model/clusters/node.ts';
import type { MemberConfig, TargetGroup } from '#lib/model/targets/target-group.ts';

/**
 * Adds discovered targets to the known members of a cluster. Missing ones are only marked: discovery often leaves out what is down, and a
 * cluster must not look whole without it. A target replaces the member with its name or address.
 */
export const withDiscoveredMembers = (
  known: readonly MemberConfig[],
  groups: readonly TargetGroup[],
): MemberConfig[] => {
  const found = new Map(
    groups.flatMap(({ targets, labels }) => targets.map((address) => [address, labels] as const)),
  );
  const sharers = Map.groupBy(found.values(), ({ node = '' }) => toNodeId(node));
  const members = new Map<string, MemberConfig>(
    known
      .filter(({ address }) => !found.has(address))
      .map((each) => [each.node, { ...each, isUndiscovered: true }]),
  );
  for (const [address, { node: name = '', zone = null, host = null, rack }] of found) {
    const node = toNodeId(name !== '' && sharers.get(toNodeId(name))?.length === 1 ? name : address);
    members.set(node, { node, address, zone, host, ...(rack === undefined ? {} : { rack }) });
  }
  return [...members.values()].sort((a, b) => (a.node < b.node ? -1 : 1));
};

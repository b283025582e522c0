import type { PlatformFacts } from '#lib/consensus/findings/facts.ts';
import type { ClusterPlan } from '#lib/consensus/view/cluster-plan.ts';
import type { ServiceReport } from '#lib/model/clusters/kubernetes-service.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { causeAt, NO_PLATFORM, podLookup, portAt } from '#lib/model/clusters/pod.ts';
import type { Platform, PodCause, PodLookup, PodReport } from '#lib/model/clusters/pod.ts';
import { systemOf } from '#lib/systems/registry.ts';

import type { NodeRegistry } from './node-registry.ts';

/** The Services that are meant for each pod. */
const servicesByPod = ({
  services,
}: Platform): ((pod: PodReport | undefined) => readonly ServiceReport[]) => {
  const byPod = new Map<string, ServiceReport[]>();
  for (const service of services)
    for (const name of service.pods) byPod.getOrInsert(`${service.namespace}/${name}`, []).push(service);
  return (pod) => byPod.get(`${pod?.namespace}/${pod?.name}`) ?? [];
};

/** What Kubernetes says about the nodes that are pods, as the main thread last reported it. */
export const createPods = ({ nodes, changed }: Pick<NodeRegistry, 'nodes' | 'changed'>) => {
  let platform = NO_PLATFORM;
  let podAt = podLookup([]);
  let servicesOf = servicesByPod(platform);
  const addressOf = (node: NodeId): string | null => nodes.get(node)?.runtime.plan.address ?? null;
  return {
    /** Replaces all previous reports. @returns whether a node runs somewhere else or replicates differently now, which takes a new plan */
    take: (next: Platform): boolean => {
      const [before, servicesBefore] = [podAt, servicesOf];
      const wasEmpty = platform.pods.length === 0;
      platform = next;
      podAt = podLookup(next.pods);
      servicesOf = servicesByPod(next);
      if (wasEmpty && next.pods.length === 0) return false;
      let hasMoved = wasEmpty;
      for (const [node, { groups }] of nodes) {
        const address = addressOf(node);
        const [was, is] = [before(address), podAt(address)];
        hasMoved ||=
          was?.host !== is?.host ||
          was?.zone !== is?.zone ||
          was?.replicasNeeded !== is?.replicasNeeded ||
          was?.outsideSource !== is?.outsideSource;
        if (JSON.stringify([was, servicesBefore(was)]) !== JSON.stringify([is, servicesOf(is)]))
          for (const group of groups) changed.add(group);
      }
      return hasMoved;
    },
    platform: (): Platform => platform,
    at: (address: Parameters<PodLookup>[0]): ReturnType<PodLookup> => podAt(address),
    causeOf: (node: NodeId): PodCause | undefined =>
      platform.pods.length === 0 ? undefined : causeAt(podAt(addressOf(node)), addressOf(node)),
    /** Undefined: none of its members is a pod. */
    factsOf: ({ members, system }: ClusterPlan): PlatformFacts | undefined => {
      if (platform.pods.length === 0) return undefined;
      const pods = new Map(members.map(({ node, address }) => [node, podAt(address)]));
      if (pods.values().every((pod) => pod === undefined)) return undefined;
      const readAt = (node: NodeId): number => portAt(addressOf(node));
      return {
        podOf: (node) => pods.get(node),
        portOf: readAt,
        clientPortsOf: (node) => systemOf(system)?.kubernetes?.clientPorts ?? [readAt(node)],
        services: [...new Set(pods.values().flatMap(servicesOf))],
        own: platform.own,
      };
    },
    /** The cluster that has a member or a pod at an address, unless that is this one. */
    otherClusterAt: (address: string, { id, members }: ClusterPlan): string | undefined => {
      const pod = podAt(address);
      if (
        members.some(
          (each) =>
            each.node === address || (pod !== undefined && podAt(each.address)?.cluster === pod.cluster),
        )
      )
        return undefined;
      const member = nodes
        .values()
        .find(({ runtime, groups }) => runtime.plan.address === address && groups[0]?.plan.adapter);
      const other = member?.runtime.plan.pool ?? pod?.cluster;
      return other === id ? undefined : other;
    },
  };
};
export type Pods = ReturnType<typeof createPods>;

import type { Labels } from '#lib/model/series/labels.ts';

import type { DiscoveredGroup } from '../discovery.ts';
import { byName, META, ownerOf, ownLabels, writtenLabels } from './targets.ts';
import type { KubernetesObjects, KubernetesRole } from './targets.ts';

/** What `attach_metadata` of an entry asks for. */
export interface Attached {
  readonly node: boolean;
  readonly namespace: boolean;
  readonly deployment: boolean;
  readonly job: boolean;
  readonly cronjob: boolean;
}

const labelOf = (labels: Labels, name: string): string | undefined => labels[`${META}_${name}`];

/** The name of the node that a target runs on, or is: the endpoints of a service may be nodes, such as kubelets. */
const nodeNameOf = (labels: Labels): string => {
  for (const role of ['endpoint', 'endpointslice'])
    if (labelOf(labels, `${role}_address_target_kind`) === 'Node')
      return labelOf(labels, `${role}_address_target_name`) ?? '';
  return (
    labelOf(labels, 'pod_node_name') ??
    labelOf(labels, 'endpoint_node_name') ??
    labelOf(labels, 'endpointslice_endpoint_node_name') ??
    ''
  );
};

/** The objects that must be followed besides those of the role. */
export const objectsFor = (role: KubernetesRole, attached: Attached): (keyof KubernetesObjects)[] => [
  ...(attached.node && role !== 'node' ? (['nodes'] as const) : []),
  ...(attached.namespace && role !== 'node' ? (['namespaces'] as const) : []),
  ...(attached.deployment && role === 'pod' ? (['replicaSets'] as const) : []),
  ...(attached.cronjob && role === 'pod' ? (['jobs'] as const) : []),
];

/**
 * Adds labels of the node and the namespace of each target, and the names of what made its pod. A deployment makes
 * its pods by a replica set, and a cron job by a job.
 */
export const withMetadata = (
  groups: readonly DiscoveredGroup[],
  objects: KubernetesObjects,
  attached: Attached,
  role: KubernetesRole,
): DiscoveredGroup[] => {
  const nodes = new Map(objects.nodes.map(({ metadata }) => [metadata?.name, ownLabels('node', metadata)]));
  const namespaces = new Map(
    objects.namespaces.map(({ metadata }) => [metadata?.name, writtenLabels('namespace', metadata)]),
  );
  const [replicaSets, jobs] = [byName(objects.replicaSets), byName(objects.jobs)];
  const makersOf = (labels: Labels): Labels => {
    const [kind, name] = [labelOf(labels, 'pod_controller_kind'), labelOf(labels, 'pod_controller_name')];
    if (role !== 'pod' || name === undefined) return {};
    const key = `${labelOf(labels, 'namespace')}/${name}`;
    if (kind === 'ReplicaSet') {
      const owner = ownerOf(replicaSets.get(key)?.metadata);
      return owner?.kind === 'Deployment' ? { [`${META}_pod_deployment_name`]: owner.name } : {};
    }
    if (kind !== 'Job') return {};
    const owner = ownerOf(jobs.get(key)?.metadata);
    return {
      ...(attached.job ? { [`${META}_pod_job_name`]: name } : {}),
      ...(owner?.kind === 'CronJob' ? { [`${META}_pod_cronjob_name`]: owner.name } : {}),
    };
  };
  return groups.map((group) => {
    const { labels } = group;
    return {
      ...group,
      labels: {
        ...(attached.node && role !== 'node' ? nodes.get(nodeNameOf(labels)) : {}),
        ...namespaces.get(labelOf(labels, 'namespace')),
        ...makersOf(labels),
        ...labels,
      },
    };
  });
};

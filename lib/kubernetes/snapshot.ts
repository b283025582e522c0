import { z } from 'zod';

import { metadataShape } from './metadata.ts';
import type { Owner } from './owners.ts';
import type { Pod } from './pod.ts';

/** A node of Kubernetes. */
export interface Host {
  readonly name: string;
  readonly zone: string | null;
  readonly isCordoned: boolean;
  /** Its kubelet reports that it isn't ready, or has stopped reporting. */
  readonly isLost: boolean;
}

export interface Service {
  readonly namespace: string;
  readonly name: string;
  readonly ips: readonly string[];
  readonly selector: Readonly<Record<string, string>>;
}

/** What the API says at one moment. */
export interface Snapshot {
  readonly pods: readonly Pod[];
  /** By kind, for those that could be listed. */
  readonly owners: ReadonlyMap<string, readonly Owner[]>;
  readonly hosts: readonly Host[];
  readonly services: readonly Service[];
  /** The namespaces that are being deleted. Their pods go before the owners do. */
  readonly endingNamespaces: readonly string[];
  /** Why a volume can't be attached or mounted, by the uid of its pod. */
  readonly volumeErrors: ReadonlyMap<string, string>;
}

/** Autoscalers set these in place of a cordon, before they drain a node. */
const DRAIN_TAINTS = ['ToBeDeletedByClusterAutoscaler', 'karpenter.sh/disrupted', 'karpenter.sh/disruption'];

const hostShape = z.object({
  metadata: metadataShape,
  spec: z
    .object({
      unschedulable: z.boolean().default(false),
      taints: z.array(z.object({ key: z.string() })).default([]),
    })
    .prefault({}),
  status: z
    .object({ conditions: z.array(z.object({ type: z.string(), status: z.string() })).default([]) })
    .prefault({}),
});

export const hostIn = (object: unknown): Host | null => {
  const { metadata, spec, status } = hostShape.safeParse(object).data ?? {};
  if (metadata === undefined || spec === undefined || status === undefined) return null;
  return {
    name: metadata.name,
    zone: metadata.labels['topology.kubernetes.io/zone'] ?? null,
    isCordoned: spec.unschedulable || spec.taints.some(({ key }) => DRAIN_TAINTS.includes(key)),
    isLost: status.conditions.some((each) => each.type === 'Ready' && each.status !== 'True'),
  };
};

const serviceShape = z.object({
  metadata: metadataShape,
  spec: z.object({ clusterIPs: z.array(z.string()).default([]), selector: z.record(z.string(), z.string()) }),
});

/** Null: it selects no pods. */
export const serviceIn = (object: unknown): Service | null => {
  const { metadata, spec } = serviceShape.safeParse(object).data ?? {};
  if (metadata === undefined || spec === undefined || Object.keys(spec.selector).length === 0) return null;
  const ips = spec.clusterIPs.filter((ip) => ip !== 'None');
  return { namespace: metadata.namespace, name: metadata.name, ips, selector: spec.selector };
};

/** The name of a namespace, if it is being deleted. */
export const endingNamespaceIn = (object: unknown): string | null => {
  const metadata = z.object({ metadata: metadataShape }).safeParse(object).data?.metadata;
  return metadata?.deletionTimestamp == null ? null : metadata.name;
};

const eventsShape = z.object({
  items: z.array(z.object({ reason: z.string().default(''), message: z.string().default('') })),
});

/** What the events of a pod say about its volumes; null: nothing. A failure to attach also makes the mount time out. */
export const volumeErrorIn = (events: unknown): string | null => {
  const { items = [] } = eventsShape.safeParse(events).data ?? {};
  const [found] = ['FailedAttachVolume', 'FailedMount', 'FailedMapVolume'].flatMap(
    (wanted) => items.findLast(({ reason }) => reason === wanted) ?? [],
  );
  return found?.message.slice(0, 300) ?? null;
};

import { z } from 'zod';

import type { OutsideSource } from '#lib/model/clusters/pod.ts';

import { metadataShape, ownAnnotations } from './metadata.ts';
import type { Pod } from './pod.ts';

/** What the owner of some pods wants. */
interface Wish {
  /** How many pods. */
  readonly size: number;
  /** Which ones; null: their names aren't known in advance. */
  readonly wants: { readonly from: number } | { readonly names: readonly string[] } | null;
  /** That of the pods' label `controller-revision-hash`, once they are up to date. */
  readonly revision?: string | undefined;
  /** Whether it is replacing its pods. */
  readonly isRolling?: boolean;
  /** The pod that it is taking the leadership from, or is restarting in place. */
  readonly switchesFrom?: string | undefined;
  /** How many of its pods must confirm a write, whether or not they run. Absent: it doesn't say. */
  readonly replicasNeeded?: number | undefined;
  /** In a standby of another cluster: the pod that receives from there, and how. */
  readonly receiver?: { readonly pod: string; readonly source: OutsideSource } | undefined;
}

export interface Owner extends Wish {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly annotations: Readonly<Record<string, string>>;
}

interface OwnerKind {
  readonly group: string;
  readonly kind: string;
  readonly plural: string;
  readonly wish: z.ZodType<Wish>;
}

const replicas = z.number().default(1);

/** In these phases, CloudNativePG stops the primary on purpose. */
const SWITCHING = /^(?:Switchover in progress|Upgrading cluster|Primary instance is being restarted)/;

const names = z.array(z.string()).default([]);

/** `spec.postgresql` of CloudNativePG. With `preferred` or `minSyncReplicas`, it requires only replicas that are ready. */
const replicasNeeded = z
  .object({
    parameters: z.object({ synchronous_commit: z.string().default('on') }).prefault({}),
    synchronous: z
      .object({
        number: z.number(),
        dataDurability: z.string().default('required'),
        standbyNamesPre: names,
        standbyNamesPost: names,
      })
      .optional(),
  })
  .transform(({ parameters, synchronous }) => {
    if (/^(?:off|false|no|0|local)$/i.test(parameters.synchronous_commit)) return 0;
    if (synchronous === undefined || synchronous.dataDurability === 'preferred') return undefined;
    // No status shows these standbys, so they may all confirm.
    const outside = [...synchronous.standbyNamesPre, ...synchronous.standbyNamesPost];
    return outside.includes('*') ? 0 : Math.max(0, synchronous.number - outside.length);
  })
  .optional()
  .catch(undefined);

/** The keys of CloudNativePG's `spec` that make it a replica cluster. */
const replicaSpec = z.object({
  replica: z
    .object({ source: z.string(), enabled: z.boolean(), self: z.string(), primary: z.string() })
    .partial()
    .optional(),
  externalClusters: z
    .array(z.object({ name: z.string(), connectionParameters: z.record(z.string(), z.string()).default({}) }))
    .default([]),
});

/** Undefined: it is no replica cluster. */
const outsideSourceOf = (
  name: string,
  { replica, externalClusters }: z.infer<typeof replicaSpec>,
): OutsideSource | undefined => {
  if (replica === undefined || !(replica.enabled ?? (replica.self || name) !== replica.primary))
    return undefined;
  const { connectionParameters = {} } = externalClusters.find((each) => each.name === replica.source) ?? {};
  return Object.keys(connectionParameters).length > 0 ? 'stream' : 'archive';
};

/** The owners that are read. Those of operators that create StatefulSets aren't needed. */
export const OWNER_KINDS: readonly OwnerKind[] = [
  {
    group: 'apps',
    kind: 'StatefulSet',
    plural: 'statefulsets',
    wish: z
      .object({
        spec: z.object({ replicas, ordinals: z.object({ start: z.number().default(0) }).prefault({}) }),
        status: z.object({ updateRevision: z.string().optional() }).prefault({}),
      })
      .transform(({ spec, status }) => ({
        size: spec.replicas,
        wants: { from: spec.ordinals.start },
        revision: status.updateRevision,
      })),
  },
  {
    group: 'apps',
    kind: 'Deployment',
    plural: 'deployments',
    wish: z
      .object({ spec: z.object({ replicas }) })
      .transform(({ spec }) => ({ size: spec.replicas, wants: null })),
  },
  {
    group: 'core.strimzi.io',
    kind: 'StrimziPodSet',
    plural: 'strimzipodsets',
    wish: z
      .object({ spec: z.object({ pods: z.array(z.object({ metadata: z.object({ name: z.string() }) })) }) })
      .transform(({ spec: { pods } }) => ({
        size: pods.length,
        wants: { names: pods.map(({ metadata }) => metadata.name) },
      })),
  },
  {
    group: 'postgresql.cnpg.io',
    kind: 'Cluster',
    plural: 'clusters',
    wish: z
      .object({
        metadata: metadataShape,
        spec: replicaSpec.extend({ instances: replicas, postgresql: replicasNeeded }),
        status: z
          .object({
            phase: z.string().default(''),
            currentPrimary: z.string().optional(),
            targetPrimary: z.string().optional(),
          })
          .prefault({}),
      })
      .transform(({ metadata, spec, status: { phase, currentPrimary, targetPrimary } }) => {
        // A failover has no target at first.
        const isMoving = targetPrimary !== currentPrimary && targetPrimary !== 'pending';
        const source = outsideSourceOf(metadata.name, spec);
        return {
          size: metadata.annotations['cnpg.io/hibernation'] === 'on' ? 0 : spec.instances,
          wants: null,
          replicasNeeded: spec.postgresql,
          receiver:
            source === undefined || targetPrimary === undefined ? undefined : { pod: targetPrimary, source },
          isRolling: phase.startsWith('Upgrading'),
          switchesFrom:
            SWITCHING.test(phase) && (isMoving || phase.startsWith('Primary')) ? currentPrimary : undefined,
        };
      }),
  },
];

/** Undefined: it has no owner, or one that isn't read. */
export const ownerKindOf = ({ owner }: Pod): OwnerKind | undefined =>
  OWNER_KINDS.find(({ group, kind }) => owner?.kind === kind && owner.apiVersion.startsWith(`${group}/`));

/** Reads an owner of the API. Null: it is being deleted with its pods. */
export const ownerIn = ({ kind, wish }: OwnerKind, object: unknown): Owner | null => {
  const metadata = z.object({ metadata: metadataShape }).safeParse(object).data?.metadata;
  const wished = wish.safeParse(object).data;
  if (metadata === undefined || wished === undefined) return null;
  if (metadata.deletionTimestamp != null && !metadata.finalizers.includes('orphan')) return null;
  return {
    ...wished,
    kind,
    namespace: metadata.namespace,
    name: metadata.name,
    annotations: ownAnnotations(metadata),
  };
};

/** Whether an owner wants a pod of this name; null: it doesn't say. */
export const isWanted = ({ wants, size, name: owner }: Owner, name: string): boolean | null => {
  if (size === 0) return false;
  if (wants === null) return null;
  if ('names' in wants) return wants.names.includes(name);
  const index = Number(name.slice(owner.length + 1)) - wants.from;
  return index >= 0 && index < size;
};

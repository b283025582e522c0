import type * as Kubernetes from '@kubernetes/client-node';
import type { KubeConfig, KubernetesObject, ListWatch } from '@kubernetes/client-node';

import { codeOf } from '#lib/model/code-of.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { refusalBy } from '#lib/runtime/network/gate/credentials.ts';
import type { Attempts } from '#lib/runtime/network/gate/gate.ts';

/** A kind of object: where the API lists it, and how the API calls it. */
interface Resource {
  readonly group: 'api/v1' | `apis/${string}`;
  readonly plural: string;
  readonly kind: string;
  readonly isNamespaced: boolean;
}

export const RESOURCES = {
  nodes: { group: 'api/v1', plural: 'nodes', kind: 'Node', isNamespaced: false },
  pods: { group: 'api/v1', plural: 'pods', kind: 'Pod', isNamespaced: true },
  services: { group: 'api/v1', plural: 'services', kind: 'Service', isNamespaced: true },
  endpoints: { group: 'api/v1', plural: 'endpoints', kind: 'Endpoints', isNamespaced: true },
  endpointSlices: {
    group: 'apis/discovery.k8s.io/v1',
    plural: 'endpointslices',
    kind: 'EndpointSlice',
    isNamespaced: true,
  },
  ingresses: { group: 'apis/networking.k8s.io/v1', plural: 'ingresses', kind: 'Ingress', isNamespaced: true },
  namespaces: { group: 'api/v1', plural: 'namespaces', kind: 'Namespace', isNamespaced: false },
  replicaSets: { group: 'apis/apps/v1', plural: 'replicasets', kind: 'ReplicaSet', isNamespaced: true },
  jobs: { group: 'apis/batch/v1', plural: 'jobs', kind: 'Job', isNamespaced: true },
  leases: { group: 'apis/coordination.k8s.io/v1', plural: 'leases', kind: 'Lease', isNamespaced: true },
} as const satisfies Record<string, Resource>;
export type ResourceName = keyof typeof RESOURCES;

/** Which objects to follow. */
export interface Selection {
  readonly resource: ResourceName;
  /** Empty: all namespaces. */
  readonly namespaces: readonly string[];
  readonly labelSelector?: string | undefined;
  readonly fieldSelector?: string | undefined;
}

export interface FollowedObjects<T extends KubernetesObject> {
  /** Null until they were listed for the first time. */
  current(): readonly T[] | null;
}

const RETRY_MS: Ms = 5000;

/**
 * Lists objects and follows their changes until the signal aborts. After an error it starts again, and the previous
 * objects stay.
 * @param library loaded only where Kubernetes is configured
 */
export const followObjects = <T extends KubernetesObject>(
  library: typeof Kubernetes,
  connection: KubeConfig,
  { resource, namespaces, labelSelector, fieldSelector }: Selection,
  onChange: (object: T | null) => void,
  onError: (error: string) => void,
  { signal, attempts }: { readonly signal: AbortSignal; readonly attempts: Attempts },
): FollowedObjects<T> => {
  const { group, plural, kind, isNamespaced }: Resource = RESOURCES[resource];
  const api = library.KubernetesObjectApi.makeApiClient(connection);
  const listed = new Set<ListWatch<T>>();
  const places = isNamespaced && namespaces.length > 0 ? namespaces : [null];
  const all = places.map((namespace) => {
    const where = namespace === null ? '' : `namespaces/${encodeURIComponent(namespace)}/`;
    const path = `/${group}/${where}${plural}`;
    const list = async () => {
      const found = await api.list<T>(
        group.replace(/^apis?\//, ''),
        kind,
        namespace ?? undefined,
        undefined,
        undefined,
        undefined,
        fieldSelector,
        labelSelector,
      );
      attempts.accepted(path);
      listed.add(informer);
      return found;
    };
    const informer: ListWatch<T> = new library.ListWatch<T>(
      path,
      new library.Watch(connection),
      list,
      false,
      labelSelector,
      fieldSelector,
    );
    const start = (): void => {
      if (signal.aborted) return;
      if (attempts.standing(path, performance.now()) !== null)
        return void setTimeout(start, RETRY_MS).unref();
      informer.start().then(
        () => onChange(null),
        (cause: unknown) => retry(cause),
      );
    };
    const retry = (cause: unknown): void => {
      if (signal.aborted) return;
      onError(messageOf(cause));
      const refusal = refusalBy(Number(codeOf(cause)), messageOf(cause));
      if (refusal !== null) attempts.refused(path, refusal, performance.now());
      setTimeout(start, RETRY_MS).unref();
    };
    informer.on('change', onChange);
    informer.on('error', retry);
    signal.addEventListener('abort', () => void informer.stop(), { once: true });
    start();
    return informer;
  });
  return {
    current: () => (listed.size < all.length ? null : all.flatMap((informer) => [...informer.list()])),
  };
};

/** Where the API lists a kind of object. */
export interface Resource {
  readonly group: 'api/v1' | `apis/${string}`;
  readonly plural: string;
  readonly isNamespaced: boolean;
}

export const RESOURCES = {
  nodes: { group: 'api/v1', plural: 'nodes', isNamespaced: false },
  pods: { group: 'api/v1', plural: 'pods', isNamespaced: true },
  services: { group: 'api/v1', plural: 'services', isNamespaced: true },
  endpoints: { group: 'api/v1', plural: 'endpoints', isNamespaced: true },
  endpointSlices: {
    group: 'apis/discovery.k8s.io/v1',
    plural: 'endpointslices',
    isNamespaced: true,
  },
  ingresses: { group: 'apis/networking.k8s.io/v1', plural: 'ingresses', isNamespaced: true },
  namespaces: { group: 'api/v1', plural: 'namespaces', isNamespaced: false },
  replicaSets: { group: 'apis/apps/v1', plural: 'replicasets', isNamespaced: true },
  jobs: { group: 'apis/batch/v1', plural: 'jobs', isNamespaced: true },
} as const satisfies Record<string, Resource>;
export type ResourceName = keyof typeof RESOURCES;

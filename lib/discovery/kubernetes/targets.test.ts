import assert from 'node:assert/strict';
import { test } from 'node:test';

import type {
  V1Endpoints,
  V1EndpointSlice,
  V1Ingress,
  V1Node,
  V1ObjectMeta,
  V1Pod,
  V1Service,
} from '@kubernetes/client-node';

import type { DiscoveredGroup } from '../discovery.ts';

import { withMetadata } from './attached-metadata.ts';
import { ROLES } from './targets.ts';
import type { KubernetesObjects, KubernetesRole } from './targets.ts';

/*
 * The targets that Prometheus finds for the same objects (Prometheus documentation, `<kubernetes_sd_config>`). Each is
 * one line: its address, and its labels without `__meta_kubernetes_`.
 */

const node = (name: string, more: Partial<V1Node> = {}): V1Node => ({ metadata: { name }, ...more });
const NODES: readonly V1Node[] = [
  {
    metadata: {
      name: 'n1',
      labels: { 'topology.kubernetes.io/zone': 'z1' },
      annotations: { 'example.com/owner': 'ops' },
    },
    spec: { providerID: 'aws:///z1/i-1' },
    status: {
      addresses: [
        { type: 'Hostname', address: 'n1.internal' },
        { type: 'InternalIP', address: '10.0.0.1' },
        { type: 'InternalIP', address: 'fd00::1' },
        { type: 'ExternalIP', address: '203.0.113.1' },
      ],
      daemonEndpoints: { kubeletEndpoint: { Port: 10_250 } },
    },
  },
  node('n2', {
    status: {
      addresses: [{ type: 'Hostname', address: 'n2.internal' }],
      daemonEndpoints: { kubeletEndpoint: { Port: 10_255 } },
    },
  }),
];

const web = { name: 'http', containerPort: 8080, protocol: 'TCP' };
const metrics = { containerPort: 9100, protocol: 'TCP' };
const RUNNING: V1Pod = {
  metadata: {
    namespace: 'shop',
    name: 'web-1',
    uid: 'u1',
    labels: { 'app.kubernetes.io/name': 'web' },
    ownerReferences: [
      { apiVersion: 'v1', kind: 'Other', name: 'o', uid: '1' },
      { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: '2', controller: true },
    ],
  },
  spec: {
    nodeName: 'n1',
    containers: [
      { name: 'main', image: 'web:1', ports: [web, metrics] },
      { name: 'sidecar', image: 'proxy:2' },
    ],
    initContainers: [{ name: 'migrate', image: 'web:1' }],
  },
  status: {
    phase: 'Running',
    podIP: '10.2.0.1',
    hostIP: '10.0.0.1',
    conditions: [{ type: 'Ready', status: 'True' }],
  },
};
const STARTING: V1Pod = {
  metadata: { namespace: 'shop', name: 'web-2', uid: 'u2' },
  spec: { nodeName: 'n2', containers: [{ name: 'main', image: 'web:1', ports: [web, metrics] }] },
  status: { phase: 'Pending' },
};

const SERVICE: V1Service = {
  metadata: { namespace: 'shop', name: 'web', labels: { team: 'shop' } },
  spec: {
    type: 'ClusterIP',
    clusterIP: '10.9.0.1',
    ports: [
      { name: 'http', port: 80, protocol: 'TCP' },
      { port: 53, protocol: 'UDP' },
    ],
  },
};

/** @param hidden labels that aren't compared */
const lines = (groups: readonly DiscoveredGroup[], hidden: readonly string[] = []): string[] =>
  groups.flatMap(({ targets, labels }) =>
    targets.map((target) => {
      const texts = Object.entries(labels)
        .map(([name, value]) => [name.replace('__meta_kubernetes_', ''), value] as const)
        .filter(([name, value]) => value !== '' && !hidden.includes(name)) // an empty label is none
        .map((pair) => pair.join('='));
      return [target, ...texts.toSorted()].join(' ');
    }),
  );

const NONE: KubernetesObjects = {
  nodes: [],
  pods: [],
  services: [],
  endpoints: [],
  endpointSlices: [],
  ingresses: [],
  namespaces: [],
  replicaSets: [],
  jobs: [],
};
const NOTHING = { node: false, namespace: false, deployment: false, job: false, cronjob: false };
const targetsOf = (role: KubernetesRole, objects: Partial<KubernetesObjects>): readonly DiscoveredGroup[] =>
  ROLES[role].targets({ ...NONE, ...objects });

test('a node is a target at its internal address and the port of its kubelet', () => {
  const unreachable = [node('n3', { status: {} }), node('n4')];
  assert.deepEqual(lines(targetsOf('node', { nodes: [...NODES, ...unreachable] })), [
    '10.0.0.1:10250 instance=n1 node_address_ExternalIP=203.0.113.1 node_address_Hostname=n1.internal ' +
      'node_address_InternalIP=10.0.0.1 node_annotation_example_com_owner=ops ' +
      'node_annotationpresent_example_com_owner=true node_label_topology_kubernetes_io_zone=z1 ' +
      'node_labelpresent_topology_kubernetes_io_zone=true node_name=n1 node_provider_id=aws:///z1/i-1',
    'n2.internal:10255 instance=n2 node_address_Hostname=n2.internal node_name=n2',
  ]);
});

const OF_RUNNING =
  'pod_controller_kind=ReplicaSet pod_controller_name=web pod_host_ip=10.0.0.1 pod_ip=10.2.0.1 ' +
  'pod_label_app_kubernetes_io_name=web pod_labelpresent_app_kubernetes_io_name=true pod_name=web-1 ' +
  'pod_node_name=n1 pod_phase=Running pod_ready=true pod_uid=u1';

test('every port of a pod is a target; a container without ports is one without a port', () => {
  const ofMain = 'namespace=shop pod_container_image=web:1 pod_container_init=false pod_container_name=main';
  assert.deepEqual(lines(targetsOf('pod', { pods: [RUNNING, STARTING] })), [
    `10.2.0.1:8080 ${ofMain} pod_container_port_name=http pod_container_port_number=8080 pod_container_port_protocol=TCP ${OF_RUNNING}`,
    `10.2.0.1:9100 ${ofMain} pod_container_port_number=9100 pod_container_port_protocol=TCP ${OF_RUNNING}`,
    `10.2.0.1 namespace=shop pod_container_image=proxy:2 pod_container_init=false pod_container_name=sidecar ${OF_RUNNING}`,
    `10.2.0.1 namespace=shop pod_container_image=web:1 pod_container_init=true pod_container_name=migrate ${OF_RUNNING}`,
  ]);
});

test('the id of a container is known once it has started, and IPv6 addresses stand in brackets', () => {
  const pod: V1Pod = {
    metadata: { namespace: 'shop', name: 'six' },
    spec: { containers: [{ name: 'main', ports: [{ containerPort: 80 }] }] },
    status: {
      podIP: 'fd00::3',
      containerStatuses: [
        { name: 'main', containerID: 'containerd://1', image: '', imageID: '', ready: true, restartCount: 0 },
      ],
    },
  };
  assert.deepEqual(lines(targetsOf('pod', { pods: [pod] })), [
    '[fd00::3]:80 namespace=shop pod_container_id=containerd://1 pod_container_init=false pod_container_name=main ' +
      'pod_container_port_number=80 pod_container_port_protocol=TCP pod_ip=fd00::3 pod_name=six pod_ready=unknown',
  ]);
});

test('every port of a service is a target under its DNS name, with the address of its type', () => {
  const of = (name: string, spec: V1Service['spec'] & object): V1Service => ({
    metadata: { namespace: 'shop', name },
    spec: { ...spec, ports: [{ port: 443, protocol: 'TCP' }] },
  });
  const services = [
    SERVICE,
    of('pay', { type: 'ExternalName', externalName: 'pay.example.com' }),
    of('front', { type: 'LoadBalancer', clusterIP: '10.9.0.2', loadBalancerIP: '203.0.113.9' }),
    { metadata: { namespace: 'shop', name: 'headless' }, spec: {} },
  ];
  const ofWeb =
    'namespace=shop service_cluster_ip=10.9.0.1 service_label_team=shop service_labelpresent_team=true service_name=web';
  assert.deepEqual(lines(targetsOf('service', { services }), ['service_port_number']), [
    `web.shop.svc:80 ${ofWeb} service_port_name=http service_port_protocol=TCP service_type=ClusterIP`,
    `web.shop.svc:53 ${ofWeb} service_port_protocol=UDP service_type=ClusterIP`,
    'pay.shop.svc:443 namespace=shop service_external_name=pay.example.com service_name=pay service_port_protocol=TCP service_type=ExternalName',
    'front.shop.svc:443 namespace=shop service_cluster_ip=10.9.0.2 service_loadbalancer_ip=203.0.113.9 service_name=front service_port_protocol=TCP service_type=LoadBalancer',
  ]);
});

const podRef = (name: string) => ({ kind: 'Pod', namespace: 'shop', name });
const ENDPOINTS: readonly V1Endpoints[] = [
  {
    metadata: { namespace: 'shop', name: 'web', labels: { x: 'y' } },
    subsets: [
      {
        addresses: [{ ip: '10.2.0.1', nodeName: 'n1', targetRef: podRef('web-1') }],
        notReadyAddresses: [{ ip: '10.2.0.2', hostname: 'w2', nodeName: 'n2', targetRef: podRef('web-2') }],
        ports: [{ name: 'http', port: 8080, protocol: 'TCP' }],
      },
    ],
  },
  {
    metadata: { namespace: 'kube-system', name: 'kubelet' },
    subsets: [
      {
        addresses: [{ ip: '10.0.0.1', targetRef: { kind: 'Node', name: 'n1' } }],
        ports: [{ name: 'https-metrics', port: 10_250, protocol: 'TCP' }],
      },
    ],
  },
  { metadata: { namespace: 'shop', name: 'idle' } },
];
/** Prometheus has these labels only in the role `pod`. */
const ONLY_OF_PODS = ['pod_container_init', 'pod_container_id'];

test('the endpoints of a service are targets, and so are the other ports of their pods', () => {
  const pods = [RUNNING, STARTING];
  const ofService =
    'endpoints_label_x=y endpoints_labelpresent_x=true endpoints_name=web namespace=shop pod_container_image=web:1 pod_container_name=main';
  const labels = 'service_label_team=shop service_labelpresent_team=true service_name=web';
  const port = 'pod_container_port_name=http pod_container_port_number=8080 pod_container_port_protocol=TCP';
  assert.deepEqual(
    lines(targetsOf('endpoints', { endpoints: ENDPOINTS, pods, services: [SERVICE] }), ONLY_OF_PODS),
    [
      '10.2.0.1:8080 endpoint_address_target_kind=Pod endpoint_address_target_name=web-1 endpoint_node_name=n1 ' +
        `endpoint_port_name=http endpoint_port_protocol=TCP endpoint_ready=true ${ofService} ${port} ${OF_RUNNING} ${labels}`,
      '10.2.0.2:8080 endpoint_address_target_kind=Pod endpoint_address_target_name=web-2 endpoint_hostname=w2 ' +
        `endpoint_node_name=n2 endpoint_port_name=http endpoint_port_protocol=TCP endpoint_ready=false ${ofService} ${port} ` +
        `pod_name=web-2 pod_node_name=n2 pod_phase=Pending pod_ready=unknown pod_uid=u2 ${labels}`,
      // The other port of the starting pod isn't one: the pod has no address yet.
      `10.2.0.1:9100 ${ofService} pod_container_port_number=9100 pod_container_port_protocol=TCP ${OF_RUNNING} ${labels}`,
      '10.0.0.1:10250 endpoint_address_target_kind=Node endpoint_address_target_name=n1 endpoint_port_name=https-metrics ' +
        'endpoint_port_protocol=TCP endpoint_ready=true endpoints_name=kubelet namespace=kube-system',
    ],
  );
});

const slice = (more: Partial<V1EndpointSlice>): V1EndpointSlice => ({
  addressType: 'IPv4',
  endpoints: [],
  ...more,
});

test('an endpoint slice belongs to the service that its label names; one for all ports gives no port', () => {
  const endpointSlices = [
    slice({
      metadata: { namespace: 'shop', name: 'web-x1', labels: { 'kubernetes.io/service-name': 'web' } },
      endpoints: [
        {
          addresses: ['10.7.0.1', '10.7.0.2'],
          conditions: { ready: true, serving: true, terminating: false },
          nodeName: 'n1',
          zone: 'z1',
          hostname: 'w1',
        },
        { addresses: ['10.7.0.3'], targetRef: podRef('gone') },
      ],
      ports: [{ name: 'http', port: 8080, protocol: 'TCP', appProtocol: 'http' }],
    }),
    slice({
      metadata: { namespace: 'shop', name: 'any' },
      addressType: 'IPv6',
      endpoints: [{ addresses: ['fd00::9'] }],
      ports: [{ name: '', protocol: 'TCP' }],
    }),
    slice({ metadata: { namespace: 'shop', name: 'empty' } }),
  ];
  const found = lines(targetsOf('endpointslice', { endpointSlices, services: [SERVICE] }));
  const of = 'endpointslice_address_type=IPv4';
  const conditions =
    'endpointslice_endpoint_conditions_ready=true endpointslice_endpoint_conditions_serving=true endpointslice_endpoint_conditions_terminating=false';
  const rest =
    'endpointslice_label_kubernetes_io_service_name=web endpointslice_labelpresent_kubernetes_io_service_name=true ' +
    'endpointslice_name=web-x1 endpointslice_port=8080 endpointslice_port_app_protocol=http endpointslice_port_name=http ' +
    'endpointslice_port_protocol=TCP namespace=shop service_label_team=shop service_labelpresent_team=true service_name=web';
  const place =
    'endpointslice_endpoint_hostname=w1 endpointslice_endpoint_node_name=n1 endpointslice_endpoint_zone=z1';
  assert.deepEqual(found, [
    `10.7.0.1:8080 ${of} ${conditions} ${place} ${rest}`,
    `10.7.0.2:8080 ${of} ${conditions} ${place} ${rest}`,
    `10.7.0.3:8080 endpointslice_address_target_kind=Pod endpointslice_address_target_name=gone ${of} ${rest}`,
    'fd00::9 endpointslice_address_type=IPv6 endpointslice_name=any endpointslice_port_protocol=TCP namespace=shop',
  ]);
});

test('every path of an ingress is a target, by HTTPS if a certificate covers its host', () => {
  const backend = {};
  const ingress: V1Ingress = {
    metadata: { namespace: 'shop', name: 'site' },
    spec: {
      ingressClassName: 'nginx',
      tls: [{ hosts: ['secure.example.com', '*.apps.example.com'] }, {}],
      rules: [
        {
          host: 'secure.example.com',
          http: {
            paths: [
              { path: '/a', pathType: 'Prefix', backend },
              { pathType: 'Prefix', backend },
            ],
          },
        },
        { host: 'x.apps.example.com' },
        { host: 'x.y.apps.example.com' },
        { host: 'apps.example.com' },
      ],
    },
  };
  const of = (host: string, path: string, scheme: string): string =>
    `${host} ingress_class_name=nginx ingress_host=${host} ingress_name=site ingress_path=${path} ingress_scheme=${scheme} namespace=shop`;
  assert.deepEqual(lines(targetsOf('ingress', { ingresses: [ingress, { metadata: { name: 'empty' } }] })), [
    of('secure.example.com', '/a', 'https'),
    of('secure.example.com', '/', 'https'),
    of('x.apps.example.com', '/', 'https'),
    of('x.y.apps.example.com', '/', 'http'),
    of('apps.example.com', '/', 'http'),
  ]);
});

test('attached metadata is that of the node on which a target runs, or which it is', () => {
  const endpointSlices = [
    slice({
      endpoints: [
        { addresses: ['10.7.0.1'], nodeName: 'n1' },
        { addresses: ['10.7.0.2'], targetRef: { kind: 'Node', name: 'n1' } },
        { addresses: ['10.7.0.3'], nodeName: 'gone' },
      ],
      ports: [{ port: 80 }],
    }),
  ];
  const zones = (role: KubernetesRole, objects: Partial<KubernetesObjects>): string[] =>
    withMetadata(targetsOf(role, objects), { ...NONE, nodes: NODES }, { ...NOTHING, node: true }, role).map(
      ({ targets, labels }) =>
        `${targets.join()} ${labels.__meta_kubernetes_node_label_topology_kubernetes_io_zone ?? 'unknown'}`,
    );
  assert.deepEqual(zones('endpointslice', { endpointSlices }), [
    '10.7.0.1:80 z1',
    '10.7.0.2:80 z1',
    '10.7.0.3:80 unknown',
  ]);
  assert.deepEqual(zones('endpoints', { endpoints: ENDPOINTS }), [
    '10.2.0.1:8080 z1',
    '10.2.0.2:8080 unknown',
    '10.0.0.1:10250 z1',
  ]);
  assert.deepEqual(zones('pod', { pods: [RUNNING] }).slice(0, 1), ['10.2.0.1:8080 z1']);
});

test('attached metadata is also that of the namespace, and names what made a pod', () => {
  const made = (kind: string, name: string, owner: string): { metadata: V1ObjectMeta } => ({
    metadata: {
      namespace: 'shop',
      name,
      ownerReferences: [{ apiVersion: 'v1', kind, name: owner, uid: '1', controller: true }],
    },
  });
  const objects = {
    ...NONE,
    pods: [RUNNING, { ...RUNNING, ...made('Job', 'report-1', 'report-28') }],
    namespaces: [{ metadata: { name: 'shop', labels: { team: 'a' }, annotations: { 'b/c': 'd' } } }],
    replicaSets: [made('Deployment', 'web', 'web-site')],
    jobs: [made('CronJob', 'report-28', 'report')],
  };
  const attached = { node: false, namespace: true, deployment: true, job: true, cronjob: true };
  const all = withMetadata(targetsOf('pod', objects), objects, attached, 'pod');
  assert.deepEqual(
    [all[0], all.at(-1)].map((group) =>
      ['namespace_label_team', 'namespace_annotation_b_c', 'pod_deployment_name', 'pod_job_name']
        .concat('pod_cronjob_name', 'namespace_name')
        .map((name) => group?.labels[`__meta_kubernetes_${name}`]),
    ),
    [
      ['a', 'd', 'web-site', undefined, undefined, undefined],
      ['a', 'd', undefined, 'report-28', 'report', undefined],
    ],
  );
});

test('the conditions of a node are labels', () => {
  const status = { ...NODES[1]?.status, conditions: [{ type: 'Ready', status: 'False' }] };
  const [group] = ROLES.node.targets({ ...NONE, nodes: [node('n2', { status })] });
  assert.equal(group?.labels.__meta_kubernetes_node_condition_ready, 'false');
});

import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import type { WorkloadName } from './workloads.ts';

/** Who sent a request, and where it went. Null: the proxy doesn't know. */
interface Ends {
  /** The pod whose proxy reports it, if its workload isn't known. */
  readonly pod: Omit<WorkloadName, 'cluster'> | null;
  readonly from: WorkloadName | null;
  readonly to: WorkloadName | null;
  /** The service that was called. Requests that reached no workload only have this one. */
  readonly service: WorkloadName | null;
}

/** A kind of proxy that counts requests. Its metrics are the same wherever it runs. */
export interface Mesh {
  /** Names of counters. */
  readonly metrics: {
    readonly requests: string;
    /** Responses by result; null: the counter of requests has their result. */
    readonly responses: string | null;
    /** Failed requests; absent: labels say which requests failed. */
    readonly failures?: string;
    /** Durations as a classic histogram; null: there are none. */
    readonly durations: string | null;
    /** Only for TCP, where `requests` counts new connections: the bytes that the server has sent. */
    readonly bytes?: string;
    /** The unit of durations. */
    readonly unitMs: number;
  };
  /** Whether a series with such a name is from this kind of proxy, and counts outgoing requests. */
  readonly isOwn: (labels: Labels) => boolean;
  /** The labels that may contain the name of the caller; null: it isn't in the labels. */
  readonly callerLabels: readonly string[] | null;
  readonly endsOf: (labels: Labels) => Ends;
  /** Both proxies may report the same request. Only the reports with the lowest number count. */
  readonly reporterOf: (labels: Labels) => number;
  /** Null: the proxy doesn't count failures. */
  readonly isFailure: ((labels: Labels) => boolean) | null;
  /** Failures that only other counters show. */
  readonly otherFailures?:
    | {
        readonly metrics: readonly string[];
        readonly isFailure: (labels: Labels) => boolean;
        /** Whether `metrics.requests` has counted them as requests. */
        readonly areCounted: boolean;
      }
    | undefined;
}

const named = (cluster: string, namespace: string, name: string): WorkloadName | null =>
  name === '' || name === 'unknown'
    ? null
    : { cluster, namespace: namespace === 'unknown' ? '' : namespace, name };

/** Results that mean the server failed, as OpenTelemetry's semantic conventions for gRPC define it. */
const GRPC_FAILURES = new Set(['2', '4', '12', '13', '14', '15']);

/** The client's proxy also counts requests that reached no server, so its reports come first. */
const ISTIO_REPORTERS = ['source', 'waypoint', 'destination'];

/** Istio documentation, "Standard Metrics". */
const istio: Mesh = {
  metrics: {
    requests: 'istio_requests_total',
    responses: null,
    durations: 'istio_request_duration_milliseconds_bucket',
    unitMs: 1,
  },
  isOwn: () => true,
  callerLabels: ['source_workload'],
  endsOf: (labels) => {
    const label = (name: string) => labelOf(labels, name);
    const cluster = label('cluster');
    const there = label('destination_cluster');
    const isElsewhere = named('', '', there) !== null && there !== label('source_cluster');
    const to = isElsewhere && label('reporter') !== 'destination' ? there : cluster;
    return {
      pod: null,
      from: named(cluster, label('source_workload_namespace'), label('source_workload')),
      to: named(to, label('destination_workload_namespace'), label('destination_workload')),
      service: named(to, label('destination_service_namespace'), label('destination_service_name')),
    };
  },
  reporterOf: (labels) => ISTIO_REPORTERS.indexOf(labelOf(labels, 'reporter')),
  // 0: the connection ended without a response.
  isFailure: (labels) =>
    /^(0|5..)$/.test(labelOf(labels, 'response_code')) ||
    GRPC_FAILURES.has(labelOf(labels, 'grpc_response_status')),
};

/** Labels that Linkerd's scrape configuration takes from the owner of a pod. */
const OWNERS = [
  'deployment',
  'statefulset',
  'daemonset',
  'replicaset',
  'replicationcontroller',
  'k8s_job',
  'cronjob',
];

/** Linkerd documentation, "Proxy Metrics". Other services may use the same names, but have no `direction`. */
const linkerd: Mesh = {
  metrics: {
    requests: 'request_total',
    responses: 'response_total',
    durations: 'response_latency_ms_bucket',
    unitMs: 1,
  },
  isOwn: (labels) => labelOf(labels, 'direction') === 'outbound',
  callerLabels: OWNERS,
  endsOf: (labels) => {
    const label = (name: string) => labelOf(labels, name);
    const ownerOf = (prefix: string): string =>
      OWNERS.map((owner) => label(`${prefix}${owner}`)).find((name) => name !== '') ?? '';
    const cluster = label('cluster');
    const [service = '', namespace = ''] = label('authority').split(':', 1)[0]?.split('.') ?? [];
    return {
      pod: null,
      from: named(cluster, label('namespace'), ownerOf('')),
      to: named(cluster, label('dst_namespace'), ownerOf('dst_')),
      service:
        label('parent_kind') === 'Service'
          ? named(cluster, label('parent_namespace'), label('parent_name'))
          : named(cluster, label('dst_namespace') || namespace, label('dst_service') || service),
    };
  },
  reporterOf: () => 0,
  isFailure: (labels) => labelOf(labels, 'classification') !== 'success',
  // The counters above are kept for each endpoint, so they miss the requests that the proxy found no endpoint for.
  otherFailures: {
    metrics: ['outbound_http_route_request_statuses_total', 'outbound_grpc_route_request_statuses_total'],
    isFailure: (labels) =>
      labelOf(labels, 'parent_kind') === 'Service' &&
      ['FAIL_FAST', 'LOAD_SHED'].includes(labelOf(labels, 'error')),
    areCounted: false,
  },
};

/** Envoy documentation, "Cluster statistics". Envoys of Istio name this label differently, so nothing counts twice. */
const envoy: Mesh = {
  metrics: {
    requests: 'envoy_cluster_upstream_rq_total',
    responses: 'envoy_cluster_upstream_rq_xx',
    durations: 'envoy_cluster_upstream_rq_time_bucket',
    unitMs: 1,
  },
  isOwn: (labels) => labelOf(labels, 'envoy_cluster_name') !== '',
  callerLabels: null,
  endsOf: (labels) => {
    const label = (name: string) => labelOf(labels, name);
    const pod = label('pod');
    return {
      pod: pod === '' ? null : { namespace: label('namespace'), name: pod },
      from: named(label('cluster'), '', label('job')),
      to: null,
      service: named(label('cluster'), '', label('envoy_cluster_name')),
    };
  },
  reporterOf: () => 0,
  isFailure: (labels) => labelOf(labels, 'envoy_response_code_class') === '5',
};

/** Calls found in traces (Grafana Tempo documentation, "Service graphs"), by this monitor or by Tempo. */
const traces: Mesh = {
  metrics: {
    requests: 'traces_service_graph_request_total',
    responses: null,
    failures: 'traces_service_graph_request_failed_total',
    durations: 'traces_service_graph_request_server_seconds_bucket',
    unitMs: 1000,
  },
  isOwn: () => true,
  callerLabels: ['client'],
  endsOf: (labels) => {
    const isUser =
      labelOf(labels, 'connection_type') === 'virtual_node' && labelOf(labels, 'client') === 'user';
    const cluster = labelOf(labels, 'cluster');
    return {
      pod: null,
      from: isUser ? null : named(cluster, '', labelOf(labels, 'client')),
      to: named(cluster, '', labelOf(labels, 'server')),
      service: null,
    };
  },
  reporterOf: () => 0,
  isFailure: () => false,
};

/** Envoy's response flags for a connection that reached no server (Envoy documentation, "Access logging"). */
const UNCONNECTED = /\b(UH|UF|UO|NR|URX)\b/;

/** Those of ztunnel, the proxy of ambient mode (`src/proxy/metrics.rs`). */
const ZTUNNEL_FAILURE =
  /^(CONNECT|DENY|TLS_FAILURE|H2_HANDSHAKE_FAILURE|NETWORK_POLICY|IDENTITY_ERROR|CERT_REVOKED)$/;

const istioTcp: Mesh = {
  ...istio,
  metrics: {
    requests: 'istio_tcp_connections_opened_total',
    responses: null,
    durations: null,
    bytes: 'istio_tcp_sent_bytes_total',
    unitMs: 1,
  },
  isFailure: (labels) => UNCONNECTED.test(labelOf(labels, 'response_flags')),
  // ztunnel counts a connection as opened before it knows the result.
  otherFailures: {
    metrics: ['istio_tcp_connections_closed_total'],
    isFailure: (labels) => ZTUNNEL_FAILURE.test(labelOf(labels, 'response_flags')),
    areCounted: true,
  },
};

/** Linkerd counts both sides of its proxy, and only connections that were established. */
const linkerdTcp: Mesh = {
  ...linkerd,
  metrics: {
    requests: 'tcp_open_total',
    responses: null,
    durations: null,
    bytes: 'tcp_read_bytes_total',
    unitMs: 1,
  },
  isOwn: (labels) =>
    linkerd.isOwn(labels) && labelOf(labels, 'peer') === 'dst' && labelOf(labels, 'dst_namespace') !== '',
  isFailure: null,
  otherFailures: undefined,
};

/** What proxies report comes first: they also count requests of programs that send no spans. */
export const MESHES: readonly Mesh[] = [istio, linkerd, envoy, istioTcp, linkerdTcp, traces];

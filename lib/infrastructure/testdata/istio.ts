/** One call as both proxies report it. */
export interface IstioCall {
  /** `workload.namespace`; `unknown.unknown` without a proxy. */
  readonly from: string;
  /** `unknown.unknown` if no workload was reached. */
  readonly to: string;
  readonly service: string;
  readonly code?: string;
  readonly reporter?: 'source' | 'destination' | 'waypoint';
  readonly requests: number;
  /** Milliseconds, each for the same share of the requests. */
  readonly durations?: readonly number[];
}

const BOUNDS = ['0.5', '1', '5', '10', '25', '50', '100', '250', '500', '1000', '+Inf'];

const labelsOf = ({ from, to, service, code = '200', reporter = 'source' }: IstioCall): string => {
  const [source, sourceNamespace] = from.split('.');
  const [destination, destinationNamespace] = to.split('.');
  const [name, namespace] = service.split('.');
  return Object.entries({
    reporter,
    source_workload: source,
    source_canonical_service: source,
    source_workload_namespace: sourceNamespace,
    source_cluster: 'Kubernetes',
    destination_workload: destination,
    destination_workload_namespace: destinationNamespace,
    destination_service: `${service}.svc.cluster.local`,
    destination_service_name: name,
    destination_service_namespace: namespace,
    destination_cluster: destination === 'unknown' ? 'unknown' : 'Kubernetes',
    request_protocol: 'http',
    response_code: code,
    grpc_response_status: '',
    response_flags: code === '200' ? '-' : 'UH',
    connection_security_policy: reporter === 'source' ? 'unknown' : 'mutual_tls',
  })
    .map(([label, value]) => `${label}="${value}"`)
    .join(',');
};

/** The metrics of an Istio proxy, reduced to those that are read. */
export const istioMetrics = (calls: readonly IstioCall[]): string => {
  const counters = calls.map((call) => `istio_requests_total{${labelsOf(call)}} ${call.requests}`);
  const buckets = calls.flatMap((call) => {
    const { durations = [5], requests } = call;
    return BOUNDS.map((bound) => {
      const limit = Number(bound.replace('+', ''));
      const within = durations.filter((ms) => !(ms > limit)).length / durations.length;
      return `istio_request_duration_milliseconds_bucket{${labelsOf(call)},le="${bound}"} ${Math.floor(requests * within)}`;
    });
  });
  return [
    '# TYPE istio_requests_total counter',
    ...counters,
    '# TYPE istio_request_duration_milliseconds histogram',
    ...buckets,
    '',
  ].join('\n');
};

/** Counters for calls such as `web>cart` in the namespace `shop`, as `[succeeded, failed]`. Those to `…db` are TCP connections. */
export const shopMetrics = (calls: Readonly<Record<string, readonly [number, number]>>): string => {
  const all = Object.entries(calls).flatMap(([text, counts]) => {
    const [from = '', to = ''] = text.split('>').map((name) => `${name}.shop`);
    return counts.map((count, i) => ({ from, to, service: to, code: i === 0 ? '200' : '503', requests: Math.floor(count) }));
  });
  const tcp = all.filter(({ to }) => to.endsWith('db.shop'));
  const connections = tcp.map((call) => {
    const labels = labelsOf(call).replace(/"http",response_code="\d+"/, '"tcp"');
    return `istio_tcp_connections_opened_total{${labels}} ${call.requests}\n`;
  });
  return istioMetrics(all.filter((call) => !tcp.includes(call))) + connections.join('');
};

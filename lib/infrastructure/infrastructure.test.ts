import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Labels } from '#lib/model/series/labels.ts';

import type { Call } from './calls.ts';
import type { InfrastructurePart } from './infrastructure.ts';
import { istioMetrics } from './testdata/istio.ts';
import { known } from './testdata/known.ts';
import type { Exporter } from './testdata/known.ts';

const rounded = (value: number | null): number | string =>
  value === null ? '?' : Number(value.toPrecision(2));
/** The callers and callees, requests per second, share of errors, p50 and p99. */
const textOf = ({ from, to, requestsPerSecond, errorShare, p50Ms, p99Ms }: Call): string =>
  [`${from.id} → ${to.id}`, ...[requestsPerSecond, errorShare, p50Ms, p99Ms].map(rounded)].join(' ');

const call = { from: 'web.shop', to: 'cart-v1.shop', service: 'cart.shop' };

test('Istio: a call that both proxies report counts once, with its errors and durations', () => {
  const { calls } = known({
    'istio/web': (s) =>
      istioMetrics([
        { ...call, requests: 9 * s, durations: [2, 2, 2, 40] },
        { ...call, code: '503', requests: s },
      ]),
    'istio/cart': (s) => istioMetrics([{ ...call, reporter: 'destination', requests: 10 * s }]),
  });
  assert.deepEqual(calls.map(textOf), ['shop/web → shop/cart-v1 10 0.1 3.6 49']);
});

test('the numbers of a range include pods that were replaced, and the state stays the present one', () => {
  const { calls } = known(
    {
      'istio/old': (s) => (s > 600 ? '' : istioMetrics([{ ...call, code: '503', requests: s }])),
      'istio/new': (s) => (s < 600 ? '' : istioMetrics([{ ...call, requests: 3 * (s - 600) }])),
    },
    { minutes: 20, rangeMs: 3_600_000 },
  );
  assert.deepEqual(
    calls.map((each) => [each.requestsPerSecond, each.errorShare, each.hasFailed]),
    [[2, 0.25, false]],
  );
});

test('a call fails as its latest requests do, whatever the average of five minutes is', () => {
  const afterOutage = (from: number, to: number) => {
    const failed = (s: number): number => Math.max(0, Math.min(s, to) - from);
    const { calls } = known({
      'istio/web': (s) =>
        istioMetrics([
          { ...call, requests: s - failed(s) },
          { ...call, code: '503', requests: failed(s) },
        ]),
    });
    return calls.map((each) => [
      each.isFailing,
      each.currentErrorShare,
      each.hasFailed,
      rounded(each.errorShare),
    ]);
  };
  assert.deepEqual(afterOutage(280, 300), [[true, 1, true, 0.067]]);
  assert.deepEqual(afterOutage(228, 278), [[false, 0, true, 0.17]]);
});

test('a few failures among few requests are only counted, but a rare call that keeps failing is failing', () => {
  /** @param failed how many have failed after some seconds */
  const stateOf = (minutes: number, everyS: number, failed: (s: number) => number): string => {
    const metrics = (s: number): string =>
      istioMetrics([
        { ...call, requests: Math.floor(s / everyS) - failed(s) },
        { ...call, code: '503', requests: failed(s) },
      ]);
    const { isFailing, hasFailed, counted } = known({ 'istio/web': metrics }, { minutes }).calls[0] ?? {};
    return `${isFailing ? 'failing' : hasFailed ? 'failed' : 'ok'}: ${counted?.failed} of ${counted?.total} in ${counted?.spanMs}`;
  };
  assert.equal(
    stateOf(0.25, 2.5, (s) => (s < 15 ? 0 : 2)),
    'failed: 2 of 6 in 15000',
  );
  assert.equal(
    stateOf(5, 2.5, (s) => Math.floor(s / 60)),
    'ok: 5 of 120 in 300000',
  );
  assert.equal(
    stateOf(5, 2.5, (s) => (s < 300 ? 0 : 4)),
    'failing: 4 of 6 in 15000',
  );
  assert.equal(
    stateOf(5, 2.5, (s) => s / 15),
    'failing: 20 of 120 in 300000',
  );
  assert.equal(
    stateOf(5, 60, (s) => Math.max(0, Math.floor(s / 60) - 2)),
    'failing: 3 of 5 in 300000',
  );
  assert.equal(
    stateOf(5, 300, (s) => Math.floor(s / 300)),
    'failing: 1 of 1 in 300000',
  );
});

test('Istio: requests that reached no workload fail at the one behind the service, or else at the service', () => {
  const unreached = { from: 'web.shop', to: 'unknown.unknown', code: '503' };
  const { calls, counts } = known({
    'istio/web': (s) =>
      istioMetrics([
        { ...call, requests: 3 * s },
        { ...unreached, service: 'cart.shop', requests: s },
        { from: 'web.shop', to: 'ads-v1.shop', service: 'ads.shop', requests: s },
        { from: 'web.shop', to: 'ads-v2.shop', service: 'ads.shop', requests: s },
        { ...unreached, service: 'ads.shop', requests: s },
      ]),
  });
  assert.deepEqual(
    calls.map(({ to, errorShare }) => `${to.id} ${errorShare}`),
    ['shop/ads 1', 'shop/cart-v1 0.25', 'shop/ads-v1 0', 'shop/ads-v2 0'],
  );
  assert.equal(counts.failing, 2);
});

test('Istio: callers without a proxy are unknown, and a call without requests has no errors and no duration', () => {
  const { calls } = known({
    'istio/cart': (s) =>
      istioMetrics([
        { ...call, from: 'unknown.unknown', reporter: 'destination', requests: s },
        { ...call, reporter: 'destination', requests: 7 },
      ]),
  });
  assert.deepEqual(calls.map(textOf), [' → shop/cart-v1 1 0 3 5', 'shop/web → shop/cart-v1 0 ? ? ?']);
});

test('after a single scrape, nothing is said about a call', () => {
  const targets = { 'istio/cart': () => istioMetrics([{ ...call, requests: 7 }]) };
  assert.deepEqual(known(targets, { minutes: 0 }).calls, []);
});

test('Istio: a gRPC status of the server’s failure is an error, although HTTP reports 200', () => {
  const { calls } = known({
    'istio/web': (s) =>
      istioMetrics([{ ...call, requests: 4 * s }]).replaceAll(
        'grpc_response_status=""',
        'grpc_response_status="14"',
      ),
  });
  assert.deepEqual(
    calls.map(({ errorShare }) => errorShare),
    [1],
  );
});

/** The labels that Linkerd's scrape configuration adds. */
const MESHED = { namespace: 'shop', pod: 'web-1', deployment: 'web' };
const linkerd = (requests: number, responses: number, failures: number): string => {
  const ends =
    'direction="outbound",authority="cart.shop.svc.cluster.local:80",dst_namespace="shop",dst_statefulset="cart",dst_service="cart",tls="true"';
  return `request_total{${ends}} ${requests}
request_total{direction="inbound",authority="web.shop.svc.cluster.local:80",tls="true"} ${9 * requests}
response_total{${ends},classification="success",status_code="200"} ${responses - failures}
response_total{${ends},classification="failure",status_code="500"} ${failures}
response_latency_ms_bucket{${ends},status_code="200",le="10"} ${responses}
response_latency_ms_bucket{${ends},status_code="200",le="+Inf"} ${responses}
`;
};

test('Linkerd: outgoing requests count, and services with counters of the same names don’t', () => {
  const { calls } = known({
    'linkerd-proxy/web': [(s) => linkerd(4 * s, 4 * s, s), MESHED],
    'app/web': (s) => `request_total{code="200"} ${99 * s}
`,
  });
  assert.deepEqual(calls.map(textOf), ['shop/web → shop/cart 4 0.25 5 9.9']);
});

test('traces: calls have their errors and durations, unless proxies report them, too', () => {
  const graph = (client: string, server: string, requests: number): string => {
    const ends = `client="${client}",server="${server}"`;
    const name = 'traces_service_graph_request';
    return `${name}_total{${ends}} ${4 * requests}
${name}_failed_total{${ends}} ${requests}
${name}_server_seconds_bucket{${ends},le="0.25"} ${4 * requests}
${name}_server_seconds_bucket{${ends},le="+Inf"} ${4 * requests}
`;
  };
  const { calls } = known({
    'istio/web': (s) => istioMetrics([{ ...call, requests: s }]),
    'tempo/tempo': (s) => graph('web', 'cart-v1', s) + graph('web', 'bank', s),
  });
  assert.deepEqual(calls.map(textOf), ['web → bank 4 0.25 130 250', 'shop/web → shop/cart-v1 1 0 3 5']);
});

test('Linkerd: requests without any response are failing, not free of errors', () => {
  const { calls, counts } = known({ 'linkerd-proxy/web': [(s) => linkerd(4 * s, 0, 0), MESHED] });
  assert.deepEqual(calls.map(textOf), ['shop/web → shop/cart 4 ? ? ?']);
  assert.equal(counts.failing, 1);
});

test('Linkerd: requests for which the proxy has no endpoint fail at the service that was called', () => {
  const route = (error: string, count: number): string =>
    `outbound_http_route_request_statuses_total{parent_kind="Service",parent_namespace="shop",parent_name="cart",error="${error}"} ${count}\n`;
  const { calls } = known({
    'linkerd-proxy/web': [(s) => linkerd(7, 7, 0) + route('', 7) + route('FAIL_FAST', 4 * s), MESHED],
  });
  assert.deepEqual(calls.map(textOf), ['shop/web → shop/cart 4 1 ? ?']);
});

test('Istio: ztunnel’s connections fail when they close, and those of a sidecar only once', () => {
  const errorsOf = (opened: string, closed: string) => {
    const ends = 'reporter="source",source_workload="web",destination_workload="db"';
    const text = (s: number): string => `istio_tcp_connections_opened_total{${ends},response_flags="-"} ${s}
istio_tcp_connections_opened_total{${ends},source_version="2",response_flags="${opened}"} ${s}
istio_tcp_connections_closed_total{${ends},source_version="2",response_flags="${closed}"} ${s}
`;
    return known({ 'istio/web': text }).calls.map(({ errorShare }) => errorShare);
  };
  assert.deepEqual([errorsOf('-', 'CONNECT'), errorsOf('UF', 'UF'), errorsOf('-', '-')], [[0.5], [0.5], [0]]);
});

/** The metrics of kube-state-metrics for one Deployment. */
const kubernetes = (ready: number, pods: readonly string[] = [], prefix = ''): string =>
  [
    `kube_deployment_spec_replicas{${prefix}namespace="shop",deployment="web"} 2`,
    `kube_deployment_status_replicas_ready{${prefix}namespace="shop",deployment="web"} ${ready}`,
    ...pods.flatMap((pod, i) => [
      `kube_pod_info{${prefix}namespace="shop",pod="${pod}",host_ip="10.0.0.${i + 1}",pod_ip="10.1.0.${i + 1}",node="worker-${i + 1}",created_by_kind="ReplicaSet",created_by_name="web-7c5b9f"} 1`,
      `kube_pod_status_ready{${prefix}namespace="shop",pod="${pod}",condition="true"} ${i < ready ? 1 : 0}`,
    ]),
    '',
  ].join('\n');

const envoy = (s: number): string =>
  ['2', '5']
    .map(
      (code) =>
        `envoy_cluster_upstream_rq_xx{envoy_response_code_class="${code}",envoy_cluster_name="cart"} ${s}`,
    )
    .concat(`envoy_cluster_upstream_rq_total{envoy_cluster_name="cart"} ${s}`, '')
    .join('\n');

test('Envoy: the caller is the workload of its pod, or else its job; requests that it rejects itself count', () => {
  const { calls } = known({
    'kube-state-metrics/k': () => kubernetes(2, ['web-a', 'web-b']),
    'envoy/10.1.0.1:9901': [envoy, { namespace: 'shop', pod: 'web-a' }],
    'gateway/10.0.0.9:9901': envoy,
  });
  assert.deepEqual(calls.map(textOf), ['gateway → cart 2 0.5 ? ?', 'shop/web → cart 2 0.5 ? ?']);
});

const replicas = ({ workloads }: InfrastructurePart): string[] =>
  workloads.map(({ id, kind, desired, ready }) => `${id} ${kind} ${ready ?? '?'}/${desired ?? '?'}`);

test('workloads have their replicas, whether or not the job sets honor_labels', () => {
  const text = kubernetes(1);
  assert.deepEqual(replicas(known({ 'ksm/k': () => text })), ['shop/web deployment 1/2']);
  const renamed = known({ 'ksm/k': [() => text, { namespace: 'monitoring' }] });
  assert.deepEqual(replicas(renamed), ['shop/web deployment 1/2']);
  assert.equal(renamed.counts.degraded, 1);
});

test('a workload is degraded once replicas have been missing for two minutes, or if none is ready', () => {
  const degraded = (ready: (seconds: number) => number): number =>
    known({ 'ksm/k': (s) => kubernetes(ready(s)) }).counts.degraded;
  assert.equal(
    degraded((s) => (s > 240 ? 1 : 2)),
    0,
  );
  assert.equal(
    degraded((s) => (s > 150 ? 1 : 2)),
    1,
  );
  assert.equal(
    degraded((s) => (s > 280 ? 0 : 2)),
    1,
  );
});

test('when an exporter fails, what it reported is unknown instead of healthy or missing', () => {
  const until =
    (seconds: number, text: Exporter): Exporter =>
    (s) =>
      s < seconds ? text(s) : null;
  const machine = (s: number): string => `node_uname_info{nodename="db-1"} 1
node_cpu_seconds_total{cpu="0",mode="idle"} ${s}
node_memory_MemAvailable_bytes 90
node_memory_MemTotal_bytes 100
`;
  const exporters = {
    'istio/web': (s: number) => istioMetrics([{ ...call, requests: s }]),
    'ksm/k': () => kubernetes(2),
    'node/10.0.0.1:9100': machine,
  };
  const before = known(exporters, { minutes: 10 });
  assert.equal(before.counts.unknown, 0);
  assert.equal(before.hosts[0]?.memoryShare?.toFixed(1), '0.1');
  const after = known(
    Object.fromEntries(Object.entries(exporters).map(([name, text]) => [name, until(300, text)])),
    { minutes: 20 },
  );
  assert.deepEqual(after.calls.map(textOf), ['shop/web → shop/cart-v1 ? ? ? ?']);
  assert.deepEqual(replicas(after), ['shop/web deployment ?/?', 'shop/cart-v1 null ?/?']);
  assert.deepEqual(after.hosts, [
    { instance: '10.0.0.1:9100', name: 'db-1', cpuShare: null, memoryShare: null, disk: null },
  ]);
  assert.equal(after.counts.unknown, 2);
});

test('a call stays known while one of the two proxies that report it can be scraped', () => {
  const { calls } = known({
    'istio/web': (s) => (s < 60 ? istioMetrics([{ ...call, requests: s }]) : null),
    'istio/cart': (s) => istioMetrics([{ ...call, reporter: 'destination', requests: 3 * s }]),
  });
  assert.deepEqual(calls.map(textOf), ['shop/web → shop/cart-v1 3 0 3 5']);
});

test('a machine has its utilization and its fullest file system; those without alerts don’t count', () => {
  const disk = (mountpoint: string, fstype: string, free: number): string =>
    `node_filesystem_avail_bytes{mountpoint="${mountpoint}",fstype="${fstype}"} ${free}
node_filesystem_size_bytes{mountpoint="${mountpoint}",fstype="${fstype}"} 100
`;
  const { hosts } = known({
    'node/a:9100': (s) =>
      `node_uname_info{nodename="db-1"} 1
node_cpu_seconds_total{cpu="0",mode="idle"} ${s / 4}
node_cpu_seconds_total{cpu="0",mode="user"} ${s * 0.75}
${disk('/', 'ext4', 60)}${disk('/data', 'xfs', 5)}${disk('/run', 'tmpfs', 0)}${disk('/snap/core', 'fuse.snapfuse', 0)}`,
    'node/b:9100': () => 'node_uname_info{nodename="db-2"} 1\n',
  });
  assert.deepEqual(hosts, [
    { instance: 'b:9100', name: 'db-2', cpuShare: null, memoryShare: null, disk: null },
    {
      instance: 'a:9100',
      name: 'db-1',
      cpuShare: 0.75,
      memoryShare: null,
      disk: { mountpoint: '/data', usedShare: 0.95 },
    },
  ]);
});

test('a monitored node has its machine, the pods on it, and the calls of their workloads', () => {
  const targets = {
    'ksm/k': () => kubernetes(1, ['web-a', 'web-b']),
    'istio/web': (s: number) =>
      istioMetrics([
        { ...call, requests: s },
        { from: 'ads.shop', to: 'bid.shop', service: 'bid.shop', requests: s },
      ]),
    'node/10.0.0.2:9100': () => 'node_uname_info{nodename="worker-2"} 1\n',
  };
  const at = (address: string, labels: Labels = {}) => {
    const { hosts, pods, calls } = known(targets, { selected: { by: 'node', node: { address, labels } } });
    return [
      hosts.map(({ name }) => name),
      pods.map(({ name, isReady }) => `${name} ${isReady}`),
      calls.length,
    ];
  };
  assert.deepEqual(at('10.0.0.2:9100'), [['worker-2'], ['web-b false'], 1]);
  assert.deepEqual(at('10.1.0.2:15020'), [['worker-2'], ['web-b false'], 1]);
  assert.deepEqual(at('web-b:15020', { namespace: 'shop', pod: 'web-b' }), [
    ['worker-2'],
    ['web-b false'],
    1,
  ]);
  assert.deepEqual(at('10.9.9.9:80'), [[], [], 0]);
});

test('a selection has the workloads at both ends of its calls; nothing is known without such metrics', () => {
  const targets = { 'istio/web': (s: number) => istioMetrics([{ ...call, requests: s }]) };
  for (const selected of [{ by: 'text', text: 'CART' }, { by: 'all' }] as const) {
    const { workloads, calls } = known(targets, { selected, limit: 1 });
    assert.deepEqual(
      workloads.map(({ id }) => id),
      ['shop/cart-v1', 'shop/web'],
    );
    assert.equal(calls.length, 1);
  }
  const { workloads, calls, counts } = known(targets, { selected: { by: 'hosts' } });
  assert.deepEqual([workloads, calls, counts.calls], [[], [], 1]);
  const none = known({ 'app/a': () => 'load 1\n' });
  assert.deepEqual([none.hosts, none.workloads, none.calls], [[], [], []]);
});

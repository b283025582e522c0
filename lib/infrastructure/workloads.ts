import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Expr } from '#lib/query/promql/ast.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';

import type { Sources } from './sources.ts';

const WORKLOAD_KINDS = ['deployment', 'statefulset', 'daemonset'] as const;
type WorkloadKind = (typeof WORKLOAD_KINDS)[number];

/** What identifies a workload or a service. Empty: not known. */
export interface WorkloadName {
  /** The Kubernetes cluster, if its targets have this label. */
  readonly cluster: string;
  readonly namespace: string;
  readonly name: string;
}

/** A Deployment, StatefulSet or DaemonSet, as kube-state-metrics reports it. */
export interface Workload {
  readonly id: string;
  readonly namespace: string;
  readonly name: string;
  /** Null: it is only known from its calls. */
  readonly kind: WorkloadKind | null;
  /** Null: unknown, or the last scrape of kube-state-metrics failed. */
  readonly desired: number | null;
  readonly ready: number | null;
  /** Whether replicas have been missing for two minutes, longer than in a rolling update, or none is ready. */
  readonly isDegraded: boolean;
}

export interface Pod {
  readonly name: string;
  readonly namespace: string;
  /** Its workload. */
  readonly owner: WorkloadName;
  /** The Kubernetes node that it runs on; empty: none yet. */
  readonly node: string;
  readonly ip: string;
  readonly hostIp: string;
  readonly isReady: boolean | null;
}

/** Metric names of kube-state-metrics, `docs/metrics/workload`. */
const REPLICAS = {
  deployment: {
    desired: 'kube_deployment_spec_replicas',
    // Old versions only count replicas that are also available.
    ready: 'kube_deployment_status_replicas_ready or kube_deployment_status_replicas_available',
  },
  statefulset: { desired: 'kube_statefulset_replicas', ready: 'kube_statefulset_status_replicas_ready' },
  daemonset: {
    desired: 'kube_daemonset_status_desired_number_scheduled',
    ready: 'kube_daemonset_status_number_ready',
  },
} as const;
const QUERIES = WORKLOAD_KINDS.map((kind) => ({
  kind,
  desired: parsePromql(REPLICAS[kind].desired),
  ready: parsePromql(REPLICAS[kind].ready),
  missing: parsePromql(`min_over_time((${REPLICAS[kind].desired} - (${REPLICAS[kind].ready}))[2m:15s]) > 0`),
  last: parsePromql(`last_over_time(${REPLICAS[kind].desired}[1h])`),
}));
const PODS = parsePromql('kube_pod_info');
const READY_PODS = parsePromql('kube_pod_status_ready{condition="true"}');

/** The end of a ReplicaSet's name that Kubernetes adds to that of its Deployment, in its alphabet for such names. */
const TEMPLATE_HASH = /-[bcdfghjklmnpqrstvwxz2456789]{5,10}$/;

export const workloadId = ({ cluster, namespace, name }: WorkloadName): string =>
  [cluster, namespace, name].filter((part) => part !== '').join('/');

/** A label of the reported object. If the target has the same label, it is renamed unless the job sets `honor_labels`. */
const reported = (labels: Labels, name: string): string =>
  labelOf(labels, `exported_${name}`) || labelOf(labels, name);

const nameIn = (labels: Labels, label: string): WorkloadName => ({
  cluster: labelOf(labels, 'cluster'),
  namespace: reported(labels, 'namespace'),
  name: reported(labels, label),
});

/** All workloads that kube-state-metrics reports, including those that it last reported if its last scrape failed. */
export function* readWorkloads({ current, failed }: Sources): Task<Workload[]> {
  const found = new Map<string, Workload>();
  for (const { kind, ...queries } of QUERIES) {
    const add = (labels: Labels, counts: Pick<Workload, 'desired' | 'ready' | 'isDegraded'>): void => {
      const name = nameIn(labels, kind);
      const id = workloadId(name);
      found.set(id, { id, namespace: name.namespace, name: name.name, kind, ...counts });
    };
    for (const { labels } of failed === null ? [] : yield* failed.evaluate(queries.last))
      add(labels, { desired: null, ready: null, isDegraded: false });
    const wanted = yield* current.evaluate(queries.desired);
    if (wanted.length === 0) continue;
    const byId = function* (query: Expr): Task<ReadonlyMap<string, number>> {
      return new Map(
        (yield* current.evaluate(query)).map(({ labels, value }) => [
          workloadId(nameIn(labels, kind)),
          value,
        ]),
      );
    };
    const counts = yield* byId(queries.ready);
    const readyOf = (labels: Labels): number | null => counts.get(workloadId(nameIn(labels, kind))) ?? null;
    const isMissing = wanted.some(({ labels, value }) => (readyOf(labels) ?? value) < value);
    const missing = isMissing ? yield* byId(queries.missing) : new Map<string, number>();
    for (const { labels, value: desired } of wanted) {
      const ready = readyOf(labels);
      const isDegraded = (ready === 0 && desired > 0) || missing.has(workloadId(nameIn(labels, kind)));
      add(labels, { desired, ready, isDegraded });
    }
  }
  return [...found.values()];
}

/** The pods of workloads by id. Those of jobs, and pods without a controller, are left out. */
export function* readPods({ current }: Sources): Task<ReadonlyMap<string, Pod>> {
  const found = new Map<string, Pod>();
  const pods = yield* current.evaluate(PODS);
  if (pods.length === 0) return found;
  const ready = new Map(
    (yield* current.evaluate(READY_PODS)).map(({ labels, value }) => [
      workloadId(nameIn(labels, 'pod')),
      value === 1,
    ]),
  );
  for (const { labels } of pods) {
    const kind = labelOf(labels, 'created_by_kind');
    if (!['ReplicaSet', 'StatefulSet', 'DaemonSet'].includes(kind)) continue;
    const creator = labelOf(labels, 'created_by_name');
    const pod = nameIn(labels, 'pod');
    found.set(workloadId(pod), {
      name: pod.name,
      namespace: pod.namespace,
      owner: { ...pod, name: kind === 'ReplicaSet' ? creator.replace(TEMPLATE_HASH, '') : creator },
      node: reported(labels, 'node'),
      ip: labelOf(labels, 'pod_ip'),
      hostIp: labelOf(labels, 'host_ip'),
      isReady: ready.get(workloadId(pod)) ?? null,
    });
  }
  return found;
}

import type { PlannedChange, PodCause, PodReport } from '#lib/model/clusters/pod.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Pod } from './pod.ts';
import { presetOf } from './presets.ts';
import type { Host, Service, Snapshot } from './snapshot.ts';
import { hasAddress, ownerLookup } from './tracking.ts';
import type { Tracked } from './tracking.ts';
import type { Trouble } from './troubles.ts';

/** A server often ends once or twice at its start, until the others' names resolve. */
const HOPELESS_RESTARTS = 3;
/** The label by which a Service selects one pod of a StatefulSet. */
const POD_NAME = 'statefulset.kubernetes.io/pod-name';

export interface ReportOptions {
  readonly now: Ms;
  readonly withinMs: Ms;
  /** Where Quorate itself runs, so that names without a namespace resolve there. */
  readonly ownNamespace: string | null;
  /** Whether the API has been away, so that the causes may be out of date. */
  readonly isStale: boolean;
}

/** The names in DNS of something in a namespace, without the cluster's domain. */
export const dnsNames = (name: string, namespace: string, from: string | null): string[] => [
  ...(namespace === from ? [name] : []),
  `${name}.${namespace}`,
  `${name}.${namespace}.svc`,
];

export const selects = ({ namespace, selector }: Service, { pod }: Tracked): boolean =>
  namespace === pod.namespace &&
  Object.entries(selector).every(([name, value]) => pod.labels[name] === value);

/** Finds the names and addresses of a pod besides its own IP addresses, as they resolve in the namespace `from`. */
export const otherHostsLookup = (
  services: readonly Service[],
): ((tracked: Tracked, from: string | null) => string[]) => {
  const own = Map.groupBy(services, ({ namespace, selector }) => `${namespace}/${selector[POD_NAME]}`);
  return ({ pod: { namespace, name, dnsName } }, from) => [
    ...(dnsName === null ? [] : dnsNames(dnsName, namespace, from)),
    ...(own.get(`${namespace}/${name}`) ?? []).flatMap((service) => [
      ...service.ips,
      ...dnsNames(service.name, namespace, from),
    ]),
  ];
};

const currentTroubles = ({ pod, exists }: Tracked, now: Ms): Trouble[] =>
  exists && pod.ending === null ? pod.troubles.filter(({ until = Infinity }) => now < until) : [];

const causeOf = (
  tracked: Tracked,
  trouble: Trouble | undefined,
  hosts: ReadonlyMap<string, Host>,
  volumeError: string | undefined,
): PodCause | null => {
  const { pod, exists, change } = tracked;
  const about = { namespace: pod.namespace, pod: pod.name, host: pod.host ?? '' };
  if (exists && hosts.get(about.host)?.isLost === true) return { ...about, reason: 'node-lost' };
  if (volumeError !== undefined) return { ...about, reason: 'volume', detail: volumeError };
  const isUnderWay = change !== null && change.backAt === null;
  const isDrained = change?.reason === 'drain' && hosts.get(change.host)?.isCordoned === true;
  // These only follow from the change.
  const isConsequence =
    isUnderWay &&
    (trouble?.reason === 'unschedulable'
      ? isDrained
      : trouble?.reason === 'exit' && change.reason === 'switchover');
  if (trouble !== undefined && !isConsequence) {
    const { ports: _ports, restarts: _restarts, until: _until, ...told } = trouble;
    return { ...about, ...told };
  }
  if (change === null) return null;
  const detail = trouble?.reason === 'unschedulable' ? trouble.detail : change.detail;
  return { ...about, reason: change.reason, host: change.host, ...(detail ? { detail } : {}) };
};

const usualPorts = ({ labels }: Pod): number[] =>
  presetOf(labels)?.system.kubernetes?.ports.map(({ number }) => number) ?? [];

const isHopeless = ({ reason, restarts = 0 }: Trouble): boolean =>
  reason !== 'exit' && restarts >= HOPELESS_RESTARTS;

const plannedOf = ({ change }: Tracked, { now, withinMs }: ReportOptions): PlannedChange | null => {
  if (change?.isPlanned !== true || now >= change.since + withinMs) return null;
  const { reason, host, since, backAt } = change;
  return { reason, host, since, until: since + withinMs, isBack: backAt !== null };
};

/** What the other threads need to know of each pod. */
export const reportsOf = (
  all: readonly Tracked[],
  snapshot: Pick<Snapshot, 'hosts' | 'services' | 'volumeErrors' | 'owners'>,
  options: ReportOptions,
): PodReport[] => {
  const hosts = new Map(snapshot.hosts.map((host) => [host.name, host]));
  const otherHostsOf = otherHostsLookup(snapshot.services);
  const ownerOf = ownerLookup(snapshot);
  const taken = new Set(all.filter(hasAddress).flatMap(({ pod, ips }) => (pod.isOnHostNetwork ? [] : ips)));
  return all.map((tracked) => {
    const { pod, ips, host, zone } = tracked;
    const troubles = currentTroubles(tracked, options.now);
    const causeFor = (port: number): PodCause | null =>
      causeOf(
        tracked,
        troubles.find(({ ports }) => ports?.includes(port) !== false),
        hosts,
        snapshot.volumeErrors.get(pod.uid),
      );
    const declared = pod.ports.map(({ number }) => number);
    const isFailing =
      troubles.some(isHopeless) || (tracked.exists && hosts.get(pod.host ?? '')?.isLost === true);
    const general = options.isStale ? null : causeFor(0);
    const byPort =
      options.isStale || troubles.length === 0 ? [] : declared.map((port) => [port, causeFor(port)] as const);
    const replicasNeeded = ownerOf(pod)?.replicasNeeded;
    return {
      namespace: pod.namespace,
      name: pod.name,
      hosts: [
        ...ips.filter((ip) => hasAddress(tracked) || !taken.has(ip)),
        ...otherHostsOf(tracked, options.ownNamespace),
      ],
      ports: pod.isOnHostNetwork ? [...declared, ...usualPorts(pod)] : null,
      host,
      zone,
      causes: { ...Object.fromEntries(byPort), ...(general !== null && { '*': general }) },
      planned: isFailing ? null : plannedOf(tracked, options),
      isFailing,
      images: Object.fromEntries(pod.containers.map(({ name, image }) => [name, image])),
      ...(replicasNeeded !== undefined && { replicasNeeded }),
    };
  });
};

import type { PlannedChange, PodCause, PodReport, Readiness } from '#lib/model/clusters/pod.ts';
import type { Ms } from '#lib/model/time.ts';

import { ingressOf } from './network-policies.ts';
import type { Pod } from './pod.ts';
import { POD_NAME } from './pod-labels.ts';
import { presetOf } from './presets.ts';
import type { Service } from './services.ts';
import type { Host, Snapshot } from './snapshot.ts';
import { hasAddress, ownerLookup } from './tracking.ts';
import type { Tracked } from './tracking.ts';
import type { Trouble } from './troubles.ts';

/** A server often ends once or twice at its start, until the others' names resolve. */
const HOPELESS_RESTARTS = 3;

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

const toldOf = ({ ports: _ports, restarts: _restarts, until: _until, ...told }: Trouble) => told;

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
  if (trouble !== undefined && !isConsequence) return { ...about, ...toldOf(trouble) };
  if (change === null) return null;
  const detail = trouble?.reason === 'unschedulable' ? trouble.detail : change.detail;
  return { ...about, reason: change.reason, host: change.host, ...(detail ? { detail } : {}) };
};

/** Why a pod that runs isn't ready. Its server may work nevertheless. */
const unreadyCause = ({ pod }: Tracked, troubles: readonly Trouble[]): PodCause | null => {
  const about = { namespace: pod.namespace, pod: pod.name, host: pod.host ?? '' };
  const { container, gate } = pod.unready;
  const stopped = troubles.find(({ until }) => until === undefined);
  if (stopped !== undefined) return { ...about, ...toldOf(stopped) };
  if (container !== undefined) return { ...about, reason: 'probe', container };
  return gate === undefined ? null : { ...about, reason: 'gate', detail: gate };
};

const readinessOf = (
  { pod, exists }: Tracked,
  host: Host | undefined,
  isDoubtful: boolean,
): Readiness | null => {
  if (!exists || pod.readySince === null || pod.ending !== null || host?.isLost === true) return null;
  return {
    since: pod.readySince,
    isProbed: pod.containers.some(({ isProbed }) => isProbed),
    provesWorkOf: pod.probesOf,
    isDoubtful,
  };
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
  snapshot: Snapshot,
  options: ReportOptions,
): PodReport[] => {
  const hosts = new Map(snapshot.hosts.map((host) => [host.name, host]));
  const otherHostsOf = otherHostsLookup(snapshot.services);
  const ownerOf = ownerLookup(snapshot);
  const policies = Map.groupBy(snapshot.policies, ({ namespace }) => namespace);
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
    const { replicasNeeded, receiver } = ownerOf(pod) ?? {};
    const isDoubtful = options.isStale || snapshot.quietHosts.has(pod.host ?? '');
    const ready = readinessOf(tracked, hosts.get(pod.host ?? ''), isDoubtful);
    return {
      namespace: pod.namespace,
      name: pod.name,
      hosts: [
        ...ips.filter((ip) => hasAddress(tracked) || !taken.has(ip)),
        ...(tracked.formerIps ?? []).filter((ip) => !taken.has(ip)),
        ...otherHostsOf(tracked, options.ownNamespace),
      ],
      ports: pod.isOnHostNetwork ? [...declared, ...usualPorts(pod)] : null,
      host,
      zone,
      causes: { ...Object.fromEntries(byPort), ...(general !== null && { '*': general }) },
      planned: isFailing ? null : plannedOf(tracked, options),
      isFailing,
      ready,
      unready: ready === null ? (unreadyCause(tracked, troubles) ?? general) : null,
      ingress: ingressOf(pod, policies.get(pod.namespace) ?? []),
      images: Object.fromEntries(pod.containers.map(({ name, image }) => [name, image])),
      ...(pod.claims.length > 0 && { claims: pod.claims }),
      ...(replicasNeeded !== undefined && { replicasNeeded }),
      ...(receiver?.pod === pod.name && { outsideSource: receiver.source }),
    };
  });
};

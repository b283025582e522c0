import type { Following, FollowedObjects } from '#lib/discovery/kubernetes/objects.ts';
import { followObjects } from '#lib/discovery/kubernetes/objects.ts';
import { RESOURCES } from '#lib/discovery/kubernetes/resources.ts';
import type { Resource } from '#lib/discovery/kubernetes/resources.ts';
import type { Ms } from '#lib/model/time.ts';

import { OWNER_KINDS, ownerIn, ownerKindOf } from '../owners.ts';
import type { Owner } from '../owners.ts';
import { podIn } from '../pod.ts';
import type { Pod } from '../pod.ts';
import { endingNamespaceIn, hostIn, serviceIn, volumeErrorIn } from '../snapshot.ts';
import type { Snapshot } from '../snapshot.ts';

/** Setting up a pod takes some seconds in any case. */
const STUCK_MS: Ms = 15_000;
const EVENTS_MS: Ms = 30_000;
/** The pods whose events are read in one go, when a whole storage system fails. */
const MAX_ASKED = 5;

export interface Source {
  /**
   * Null until all that it needs was listed. What Quorate may not list is left out, except for the pods.
   * @param missing pods that are gone, but whose owners still matter
   * @param now by the wall clock
   */
  snapshot(missing: readonly Pod[], now: Ms): Snapshot | null;
  errors(): string[];
  /** Whether the pods are up to date. */
  isCurrent(): boolean;
}

/** Follows what discovery needs of the API: one watch for each kind of object. */
export const openSource = (following: Following, namespaces: readonly string[]): Source => {
  const { api, onChange, signal } = following;
  const follow = <T>(resource: Resource, keep: (object: unknown) => T | null): FollowedObjects<T> =>
    followObjects({ resource, namespaces, keep }, following);
  const pods = follow(RESOURCES.pods, podIn);
  const hosts = follow(RESOURCES.nodes, hostIn);
  const services = follow(RESOURCES.services, serviceIn);
  const ending = follow(RESOURCES.namespaces, endingNamespaceIn);
  /** By kind. Each is only watched once a pod has such an owner, because most operators aren't installed. */
  const owners = new Map<string, FollowedObjects<Owner>>();
  const followOwners = (kind: (typeof OWNER_KINDS)[number], apiVersion: string): void => {
    if (owners.has(kind.kind) || !/^[\w.]+\/v\d\w*$/.test(apiVersion)) return;
    const resource = { group: `apis/${apiVersion}`, plural: kind.plural, isNamespaced: true } as const;
    owners.set(
      kind.kind,
      follow(resource, (object) => ownerIn(kind, object)),
    );
  };

  /** By the uid of the pod. Only events tell of volumes, and there are too many to watch. */
  const volumes = new Map<string, { readonly askedAt: Ms; readonly error: string | null }>();
  const askForVolumes = (all: readonly Pod[], now: Ms): void => {
    const stuck = all.filter(({ isBeingSetUp, createdAt }) => isBeingSetUp && now - createdAt >= STUCK_MS);
    for (const uid of volumes.keys()) if (stuck.every((pod) => pod.uid !== uid)) volumes.delete(uid);
    const due = stuck.filter(({ uid }) => now - (volumes.get(uid)?.askedAt ?? 0) >= EVENTS_MS);
    for (const { namespace, uid } of due.slice(0, MAX_ASKED)) {
      volumes.set(uid, { askedAt: now, error: volumes.get(uid)?.error ?? null });
      const note = (events: unknown): void => {
        volumes.set(uid, { askedAt: now, error: volumeErrorIn(events) });
        onChange();
      };
      // Without them, the cause is only less exact.
      api
        .get(`/api/v1/namespaces/${namespace}/events`, { fieldSelector: `involvedObject.uid=${uid}` }, signal)
        .then(note, () => undefined);
    }
  };

  const everything = (): FollowedObjects<unknown>[] => [pods, hosts, services, ending, ...owners.values()];
  return {
    errors: () => [...new Set(everything().flatMap((each) => each.error() ?? []))],
    isCurrent: () => pods.error() === null,
    snapshot: (missing, now) => {
      const listed = pods.current();
      if (listed === null) return null;
      for (const pod of [...listed, ...missing]) {
        const kind = ownerKindOf(pod);
        if (kind !== undefined) followOwners(kind, pod.owner?.apiVersion ?? '');
      }
      if (everything().some((each) => each.error() === null && each.current() === null)) return null;
      // Without their owners, missing pods would look deleted.
      if (owners.values().some((each) => each.current() === null && !each.isUnavailable())) return null;
      if (pods.error() === null) askForVolumes(listed, now);
      return {
        pods: listed,
        owners: new Map(
          [...owners].flatMap(([kind, each]) => {
            const all = each.current();
            return all === null ? [] : [[kind, all]];
          }),
        ),
        hosts: hosts.current() ?? [],
        services: services.current() ?? [],
        endingNamespaces: ending.current() ?? [],
        volumeErrors: new Map(
          [...volumes].flatMap(([uid, { error }]) => (error === null ? [] : [[uid, error]])),
        ),
      };
    },
  };
};

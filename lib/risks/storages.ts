import { hostNamed, isLoopback } from '#lib/model/clusters/place.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import type { LimitReading } from './readings.ts';

/** Finds the file systems that share their free space. A node exporter has no id for that, only names and amounts. */

/** What the name of a mounted device says. */
export interface Origin {
  /** The device, pool or export, as users know it. */
  readonly name: string;
  /** On one host, mounts with the same one may share their space. */
  readonly pool: string;
  /** Null: only its own host can mount it. The server is empty if the name has none. */
  readonly remote: { readonly id: string; readonly server: string; readonly path: string } | null;
}

/** What two sources say about one disk differs by a watermark, and by the time between their readings. */
export const SAME_SHARE = 0.11;
/** One scrape reads its mounts within a moment. These are shares of what is free, and of the size. */
const AT_ONCE = { free: 0.005, allowed: 0.0001 };
/** Exports with different names on different hosts need to agree this well. */
const CLOSE_SHARE = 0.002;
/** Mounts are compared in the order of their free space, each with this many groups before it. */
const NEIGHBORS = 8;

/** Several hosts mount these, under a name without a server. */
const CLUSTERED = /^(?:gpfs|beegfs|gfs2|ocfs2|wekafs|fuse\.(?:ceph|ceph-fuse|juicefs))$/;
/** `//server/share`, and `server:/path` with a user, several servers, or CephFS's `user@id.name=/path`. */
const [SHARE, EXPORT] = [
  /^\/\/(?:[^/@]*@)?([^/]+)(\/.*)$/,
  /^(?:[^/@:]*@(?!tcp|o2ib))?([^/]+)[:=](\/.*|[^/:]*)$/,
];

const parse = ({ device = '', fstype = '' }: Labels): Origin | null => {
  const local = (name: string): Origin => ({ name, pool: name, remote: null });
  if (fstype === 'zfs') return local(device.split('/')[0] ?? '');
  if (fstype === 'apfs') return local(/\/dev\/disk\d+/.exec(device)?.[0] ?? device);
  if (CLUSTERED.test(fstype))
    return { ...local(device), remote: { id: `${fstype} ${device}`, server: '', path: '' } };
  const [, servers, path = ''] = SHARE.exec(device) ?? EXPORT.exec(device) ?? [];
  // Each tmpfs has the device `tmpfs`, and a space of its own.
  if (servers === undefined) return device.startsWith('/') ? local(device) : null;
  const server = servers.toLowerCase().split(',').sort().join();
  // A tunnel, as for EFS with TLS, leads anywhere.
  if (isLoopback(server.replace(/^\[|\]$/g, ''))) return local(device);
  return { name: device, pool: server, remote: { id: `${server}:${path.replace(/\/$/, '')}`, server, path } };
};

/** The label sets of stored series stay the same objects. */
const origins = new WeakMap<Labels, Origin | null>();
/** @returns null if nothing shows that another mount could share its space */
export const originOf = ({ series }: Pick<LimitReading, 'series'>): Origin | null => {
  if (!origins.has(series)) origins.set(series, parse(series));
  return origins.get(series) ?? null;
};

export const isWithin = (path: string, mountpoint: string): boolean =>
  `${path}/`.startsWith(mountpoint.endsWith('/') ? mountpoint : `${mountpoint}/`);

const sizeOf = ({ allowed }: LimitReading): number => allowed ?? 0;

const agreeWithin =
  (share: number) =>
  (a: LimitReading, b: LimitReading): boolean =>
    Math.max(Math.abs(a.free - b.free), Math.abs(sizeOf(a) - sizeOf(b))) <= share * sizeOf(a);

/** Sizes may differ: that of a ZFS dataset is its own data and the room in its pool. A quota leaves it less room. */
const haveSameRoom = (a: LimitReading, b: LimitReading): boolean =>
  Math.abs(a.free - b.free) <= AT_ONCE.free * a.free + AT_ONCE.allowed * Math.min(sizeOf(a), sizeOf(b));

const poolOf = (mount: LimitReading): string | undefined => {
  const origin = originOf(mount);
  return origin === null ? undefined : `${mount.labels.instance}\n${origin.pool}`;
};

/** Each export, with the file system that it lies on, if its server has an exporter too. */
const servedAmong = (mounts: readonly LimitReading[]): [LimitReading, LimitReading][] => {
  const { remote = [], local = [] } = Object.groupBy(mounts, (each) =>
    originOf(each)?.remote ? 'remote' : 'local',
  );
  const byHost = Map.groupBy(remote.length === 0 ? [] : local, ({ labels }) =>
    hostNamed(labels.instance ?? '').toLowerCase(),
  );
  return remote.flatMap((mount) => {
    const { server = '', path = '' } = originOf(mount)?.remote ?? {};
    const [disk] = (byHost.get(server) ?? [])
      .filter(({ labels: { part = '' } }) => isWithin(path, part))
      .sort((a, b) => (b.labels.part ?? '').length - (a.labels.part ?? '').length);
    return disk !== undefined && agreeWithin(SAME_SHARE)(disk, mount) ? [[disk, mount]] : [];
  });
};

/** Groups readings of one resource by their storage. */
export const storagesOf = (mounts: readonly LimitReading[]): LimitReading[][] => {
  const parents = new Map<LimitReading, LimitReading>();
  const rootOf = (mount: LimitReading): LimitReading => {
    let root = mount;
    for (let parent = parents.get(root); parent !== undefined; parent = parents.get(root)) root = parent;
    return root;
  };
  const join = (a: LimitReading, b: LimitReading): void => {
    if (rootOf(a) !== rootOf(b)) parents.set(rootOf(b), rootOf(a));
  };
  const joinBy = (keyOf: (mount: LimitReading) => string | undefined, agree: typeof haveSameRoom): void => {
    for (const [key, alike] of Map.groupBy(mounts, keyOf)) {
      if (key === undefined) continue;
      const firsts: LimitReading[] = [];
      for (const mount of alike.sort((a, b) => a.free - b.free)) {
        const first = firsts.slice(-NEIGHBORS).findLast((each) => agree(each, mount));
        if (first === undefined) firsts.push(mount);
        else join(first, mount);
      }
    }
  };
  joinBy(poolOf, haveSameRoom);
  joinBy((mount) => originOf(mount)?.remote?.id, agreeWithin(SAME_SHARE));
  joinBy((mount) => {
    const origin = originOf(mount);
    return origin?.remote ? `${origin.pool} ${mount.allowed}` : undefined;
  }, agreeWithin(CLOSE_SHARE));
  for (const [disk, mount] of servedAmong(mounts)) join(disk, mount);
  return [...Map.groupBy(mounts, rootOf).values()];
};

/** Whether a mount that is no longer read was on the storage of another. Without a size, its amounts are too old to tell. */
export const wasBeside = (gone: LimitReading, mount: LimitReading): boolean => {
  const idOf = (each: LimitReading): string | undefined => originOf(each)?.remote?.id ?? poolOf(each);
  const isNamedAlike = poolOf(gone) === poolOf(mount) || idOf(gone) === idOf(mount);
  return (
    gone.labels.resource === mount.labels.resource &&
    originOf(gone) !== null &&
    isNamedAlike &&
    (gone.allowed === null || Math.abs(gone.free - mount.free) <= SAME_SHARE * gone.allowed)
  );
};

/**
 * The size of a pool is the data of all its datasets, and its room. Mounts of exactly one size count once: they are one dataset, or
 * have equal quotas and the same room by chance.
 */
const sizeOfAll = (mounts: readonly LimitReading[], free: number): number => {
  const datasets = new Map(
    mounts
      .filter(({ series }) => series.fstype === 'zfs')
      .map((each) => [sizeOf(each), sizeOf(each) - each.free]),
  );
  const pooled = datasets.values().reduce((sum, used) => sum + used, free);
  return mounts.reduce((largest, each) => Math.max(largest, sizeOf(each)), pooled);
};

/**
 * One reading for all mounts of a storage.
 * @param lead the mount whose history it has
 * @param named the one whose labels it has, which may be gone
 */
export const joinMounts = (
  mounts: readonly LimitReading[],
  lead: LimitReading,
  named = lead,
): LimitReading => {
  if (mounts.length === 1 && named === lead) return lead;
  const free = mounts.reduce((least, each) => Math.min(least, each.free), Infinity);
  const isReadOnly = mounts.every((each) => each.isReadOnly);
  return {
    ...lead,
    key: named.key,
    labels: named.labels,
    free,
    allowed: sizeOfAll(mounts, free),
    isReadOnly,
    mounts,
  };
};

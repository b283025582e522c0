import assert from 'node:assert/strict';
import { test } from 'node:test';

import { GB, topologyOf, watched } from './testdata/watched.ts';
import type { Scrape } from './testdata/watched.ts';

type Mount = [host: string, fstype: string, device: string, mountpoint: string, free?: number, size?: number];

const scrapeOf = (mounts: readonly Mount[]): Scrape =>
  Object.fromEntries(
    mounts.flatMap(([host, fstype, device, mountpoint, free = 5, size = 100]) => {
      const labels = `{instance="${host}:9100", device="${device}", fstype="${fstype}", mountpoint="${mountpoint}"}`;
      const inodes = fstype === 'zfs' ? (free * GB) / 512 : 0;
      return [
        [`node_filesystem_avail_bytes${labels}`, free * GB],
        [`node_filesystem_size_bytes${labels}`, size * GB],
        [`node_filesystem_files_free${labels}`, inodes],
        [`node_filesystem_files${labels}`, inodes],
      ];
    }),
  );
const seen = (mounts: readonly Mount[], topology = topologyOf({})) => {
  const world = watched(topology);
  world.run(0.25, () => scrapeOf(mounts));
  return world;
};
const onTwoHosts = (fstype: string, device: string, other = device): Mount[] => [
  ['a', fstype, device, '/mnt'],
  ['b', fstype, other, '/srv', 7],
];

test('a ZFS pool is one limit, with the data of all its datasets', () => {
  const datasets = Array.from({ length: 12 }, (_, i): Mount => [
    'a',
    'zfs',
    `tank/d${i + 10}`,
    `/d${i + 10}`,
    40,
    120 + i,
  ]);
  const world = seen(datasets);
  assert.equal(world.limits().length, 1);
  assert.deepEqual(world.texts(), [
    'a:9100 has used 96% of its disk space (tank). The storage tank is mounted at /d10, /d11, /d12, /d13, /d14 and 7 more places. Next: free up disk space on a:9100, or enlarge the disk.',
  ]);
});

test('an export is one limit, on which the members of all its hosts depend', () => {
  const world = seen(
    onTwoHosts('nfs4', 'nas:/export'),
    topologyOf({ db: { members: { a: {}, b: {}, c: {} } } }),
  );
  assert.deepEqual(
    world.limits().map(({ nodes }) => nodes),
    [['a', 'b']],
  );
  assert.equal(
    world.texts()[0],
    'nas has used 95% of its disk space (nas:/export). The storage nas:/export is mounted at a:9100 /mnt, b:9100 /srv. Next: free up disk space on nas, or enlarge the disk.',
  );
});

const ONE: Record<string, Mount[]> = {
  'btrfs subvolumes': [
    ['a', 'btrfs', '/dev/sda2', '/'],
    ['a', 'btrfs', '/dev/sda2', '/home'],
  ],
  'APFS volumes': [
    ['a', 'apfs', '/dev/disk3s1s1', '/'],
    ['a', 'apfs', '/dev/disk3s5', '/System/Volumes/Data', 5.01],
  ],
  'mounts of a CIFS share': onTwoHosts('cifs', '//NAS/files', '//nas/files/'),
  'mounts of an export by IPv6': onTwoHosts('nfs', '[fd00::1]:/x'),
  'mounts of CephFS': onTwoHosts('ceph', '10.0.0.1:6789,10.0.0.2:6789:/', '10.0.0.2:6789,10.0.0.1:6789:/'),
  'mounts of CephFS by two users': onTwoHosts('ceph', 'web@1f2e.cephfs=/', 'db@1f2e.cephfs=/'),
  'mounts of GlusterFS': onTwoHosts('fuse.glusterfs', 'gl-1:/vol'),
  'mounts of Lustre': onTwoHosts('lustre', '10.0.0.1@tcp:/fs'),
  'mounts of GPFS': onTwoHosts('gpfs', 'gpfs0'),
  'exports of one pool': [
    ['a', 'nfs', 'nas:/tank/x', '/x'],
    ['a', 'nfs', 'nas:/tank/y', '/y', 5, 30],
  ],
  'directories of one export': [
    ['a', 'nfs', 'nas:/home/x', '/x'],
    ['b', 'nfs', 'nas:/home/y', '/y'],
  ],
  'an export and its server’s disk': [
    ['nas', 'xfs', '/dev/sdb', '/srv'],
    ['a', 'nfs', 'nas:/srv/x', '/x', 6],
  ],
};
for (const [what, mounts] of Object.entries(ONE))
  test(`${what} are one limit`, () => assert.equal(seen(mounts).limits().length, 1));

const TWO: Record<string, Mount[]> = {
  'equal disks of two hosts': [
    ['a', 'ext4', '/dev/sda', '/'],
    ['b', 'ext4', '/dev/sda', '/'],
  ],
  'equal disks of one host': [
    ['a', 'ext4', '/dev/sda', '/x'],
    ['a', 'ext4', '/dev/sdb', '/y'],
  ],
  'equal pools of two hosts': [
    ['a', 'zfs', 'tank', '/tank'],
    ['b', 'zfs', 'tank', '/tank'],
  ],
  'a pool and a dataset with a quota': [
    ['a', 'zfs', 'tank', '/tank', 500, 900],
    ['a', 'zfs', 'tank/x', '/x'],
  ],
  'a disk and a directory with a quota': [
    ['a', 'xfs', '/dev/sda', '/', 500, 900],
    ['a', 'xfs', '/dev/sda', '/x'],
  ],
  'two tmpfs': [
    ['a', 'tmpfs', 'tmpfs', '/tmp'],
    ['a', 'tmpfs', 'tmpfs', '/cache'],
  ],
  'exports of two servers': [
    ['a', 'nfs', 'nas-1:/x', '/x'],
    ['a', 'nfs', 'nas-2:/x', '/y'],
  ],
  'volumes of one server': onTwoHosts('nfs', 'nas:/x', 'nas:/y'),
  'exports with one name at two sites': [
    ['a', 'nfs', 'nas:/x', '/x'],
    ['b', 'nfs', 'nas:/x', '/x', 60],
  ],
  'exports behind tunnels': onTwoHosts('nfs4', '127.0.0.1:/'),
};
for (const [what, mounts] of Object.entries(TWO))
  test(`${what} stay two limits`, () => assert.equal(seen(mounts).limits().length, 2));

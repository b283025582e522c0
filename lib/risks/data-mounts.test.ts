import assert from 'node:assert/strict';
import { test } from 'node:test';

import { holdsData } from './data-mounts.ts';
import type { LimitReading } from './readings.ts';
import { SOURCES } from './sources.ts';

const reading = (mount: string): LimitReading => {
  const [part = '', fstype = 'ext4'] = mount.split(':');
  const source = SOURCES.find(({ of }) => of === 'host') ?? assert.fail();
  return {
    key: part,
    source,
    labels: { resource: 'disk', part },
    series: { fstype },
    free: 0,
    allowed: 1,
    isReadOnly: false,
  };
};

test('the file systems that are likely to hold a member’s data', () => {
  for (const [mounts, system, expected] of [
    ['/ /boot /mnt/backup:nfs4', 'etcd', '/'],
    ['/mnt/backup:nfs4', 'etcd', ''],
    ['/mnt/share:cifs /', 'etcd', '/'],
    ['/ /data /data/backups', 'etcd', '/data'],
    ['/ /var/lib/etcd /var/lib/mysql', 'etcd', '/var/lib/etcd'],
    ['/ /var/lib/postgresql /pg_wal /var/log', 'patroni', '/var/lib/postgresql /pg_wal'],
    ['/ /mnt/kafka:nfs4', 'kafka-metrics', '/mnt/kafka'],
    ['/ /var /home', 'redis', '/var'],
    ['/mnt/disk1 /boot/efi', 'kafka', '/mnt/disk1'],
    ['/mnt/disk1 /mnt/disk2', 'kafka', ''],
  ] as const) {
    const all = mounts.split(' ').map(reading);
    const found = all.filter((each) => holdsData(each, all, [system]));
    assert.equal(found.map(({ key }) => key).join(' '), expected, mounts);
  }
});

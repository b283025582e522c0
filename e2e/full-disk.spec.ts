import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { expect, test } from '@playwright/test';

import { noEtcd, startEtcd } from '#bench/harness/etcd.ts';
import { startProduct } from '#bench/harness/product.ts';
import { mountSmallDisk } from '#bench/harness/small-disk.ts';
import type { SmallDisk } from '#bench/harness/small-disk.ts';
import type { ClustersDto } from '#lib/status/schema.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';
import { DAMAGES } from '#lib/storage/testdata/damage.ts';

import { openPage } from './open-page.ts';
import { startSite } from './servers.ts';
import { ADMIN, OLD_SAMPLES, toFormerFormat, useFolder } from './used-folder.ts';
import { watchNode } from './watched-node.ts';

const withDisk = async (use: (disk: SmallDisk) => Promise<void>): Promise<void> => {
  const disk = mountSmallDisk();
  test.skip(disk === null, 'only root can mount a file system');
  if (disk !== null) await use(disk).finally(disk.remove);
};

/** Expects that what happened meanwhile is stored, once, without a restart. */
const expectRecovery = async (
  disk: SmallDisk,
  { product, sent, waitFor }: Awaited<ReturnType<typeof watchNode>>,
): Promise<void> => {
  await waitFor('the disk alerts', () => sent('MonitorDiskFailing').length > 0);
  disk.repair();
  const node = sent('NodeDown')[0]?.labels.node;
  await waitFor('the event that waited is stored', async () =>
    (await product.get<EventsDto>('/api/events?kind=node.down')).events.some((event) => event.node === node),
  );
  await waitFor('the alert resolves', () => sent('MonitorDiskFailing', 'resolved').length > 0);
  expect(sent('NodeDown').filter(({ labels }) => labels.node === node)).toHaveLength(1);
};

test('with a disk that fills, a real etcd’s lost quorum is notified and shown', ({ page }) =>
  withDisk(async (disk) => {
    test.skip(noEtcd !== null, noEtcd ?? '');
    const etcd = await startEtcd();
    const cluster = `clusters: [{ name: kv, system: etcd, seeds: ["${etcd.members[0]?.address}"] }]`;
    const watched = await watchNode(disk.folder, cluster);
    const { product, sent, waitFor } = watched;
    try {
      await waitFor('etcd is healthy', async () =>
        (await product.get<ClustersDto>('/api/clusters')).clusters.some(
          ({ id, verdict, summary }) => id === 'kv' && verdict.level === 'healthy' && summary.nodes.up === 3,
        ),
      );
      await disk.fill();
      await waitFor('writes fail', async () =>
        (await watched.troubles()).some(({ kind }) => kind === 'disk-failing'),
      );
      for (const name of ['n1', 'n2']) etcd.kill(name);
      await watched.expectPage();
      await waitFor('QuorumLost arrives', () => sent('QuorumLost').length > 0);
      await waitFor('the warning arrives', () => sent('MonitorDiskAlmostFull').length > 0);
      await product.change('POST /api/silences', {
        matchers: ['job="other"'],
        forMs: 3_600_000,
        createdBy: 'ops',
      });
      await product.change('POST /api/maintenance', { node: [etcd.members[2]?.address], force: true });
      await openPage(page, `${product.url}/alerts`);
      await expect(page.getByTestId('trouble-disk-failing')).toContainText('full');
      await expect(page.getByRole('main')).toContainText('QuorumLost');
      await expect(page.getByText('In effect, but not stored yet.')).toHaveCount(2);
      await expectRecovery(disk, watched);
      await expect(page.getByText('In effect, but not stored yet.')).toHaveCount(0);
      expect((await product.get<EventsDto>('/api/events?kind=silence.changed')).events).toHaveLength(2);
      await expect(page.getByTestId('trouble-disk-failing')).toHaveCount(0);
    } finally {
      await Promise.all([watched.stop(), etcd.stop()]);
    }
  }));

test('starts on a full or read-only disk, alerts, serves what is stored, and catches up', async () => {
  const used = mkdtempSync(path.join(tmpdir(), 'quorate-used-'));
  const added = await startSite();
  await useFolder(used, new URL(added.sameSite).host);
  const copyUsed = ({ folder }: SmallDisk): void => cpSync(used, folder, { recursive: true });
  const starts: Record<string, (disk: SmallDisk) => Promise<void>> = {
    new: (disk) => disk.fill(),
    full: async (disk) => {
      copyUsed(disk);
      await disk.fill();
    },
    upgrade: async (disk) => {
      copyUsed(disk);
      await toFormerFormat(disk.folder);
      await disk.fill();
    },
    damaged: async (disk) => {
      copyUsed(disk);
      for (const name of ['state.db', 'head.db']) DAMAGES.cut?.(path.join(disk.folder, name));
      await disk.fill();
    },
    'read-only after a crash': async (disk) => {
      copyUsed(disk);
      await (await startProduct({ dataDir: disk.folder })).stop('SIGKILL');
      disk.makeReadOnly();
    },
  };
  const results = await Promise.allSettled(
    Object.entries(starts).map(([name, prepare]) =>
      withDisk(async (disk) => {
        await prepare(disk);
        const watched = await watchNode(disk.folder, 'auth: { accounts: true, anonymous_reading: true }');
        const text = async (address: string) => JSON.stringify(await watched.product.get(address));
        try {
          await watched.expectPage();
          if (name !== 'new') {
            await watched.product.change('POST /api/session', ADMIN);
            expect(await text('/api/targets'), name).toContain('"added"');
            expect(await text('/api/v1/query?query=count_over_time(old[2h])'), name).toContain(
              `"${OLD_SAMPLES}"`,
            );
            expect(await text('/loki/api/v1/query_range?query={job="kept"}&limit=1'), name).toContain(
              'line ',
            );
            expect(await text('/api/v2/services'), name).toContain('shop');
          }
          await expectRecovery(disk, watched);
          const damages = (await watched.troubles()).filter(({ kind }) => kind === 'damage');
          expect(damages, name).toHaveLength(name === 'damaged' ? 2 : 0);
        } finally {
          await watched.stop();
        }
      }),
    ),
  );
  await added.close();
  rmSync(used, { recursive: true });
  for (const result of results) if (result.status === 'rejected') throw result.reason;
});

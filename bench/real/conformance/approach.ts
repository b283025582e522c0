import { statfsSync } from 'node:fs';
import { appendFile } from 'node:fs/promises';

import type { Operator } from '#bench/harness/cluster/operator.ts';
import type { Approach } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { Ms } from '#lib/model/time.ts';

import { MIB, repeat, resizeDisk } from './injections.ts';

export const NODE_EXPORTER = '/usr/bin/prometheus-node-exporter';
/** How much of the limit is used at first, and how long the rest lasts. */
const FIRST_SHARE = 0.6;
export const FILL_MS: Ms = 240_000;
const DISK_BYTES = 256 * MIB;
/** A write costs a client more than its bytes do, so it waits until this share of the limit is due. */
const WRITE_SHARE = 0.005;
const MAX_LAG = 0.02;
/** A file that fills the disks of all members. */
export const BALLAST: Approach = { resource: 'disk' };

type Usage = Awaited<ReturnType<NonNullable<Approach['usage']>>>;

const diskUsage = async ({ folder }: Member): Promise<Usage> => {
  const { blocks, bfree, bsize } = statfsSync(folder);
  return { used: (blocks - bfree) * bsize, allowed: blocks * bsize };
};

const addBallast = ({ folder }: Member, bytes: number): Promise<void> =>
  appendFile(`${folder}/ballast`, Buffer.alloc(bytes));

/** Uses more, up to a share of the limit. @returns how many bytes it has tried to write */
const growTo = async (share: number, limit: Approach, members: readonly Member[]): Promise<number> => {
  const { usage = diskUsage, grow } = limit;
  const lacking = await Promise.all(
    members.map(async (member) => {
      const { used, allowed } = await usage(member);
      const bytes = Math.max(0, Math.ceil(share * allowed - used));
      if (grow === undefined) await addBallast(member, bytes);
      return bytes < WRITE_SHARE * allowed ? 0 : Math.min(bytes, Math.ceil(2 * WRITE_SHARE * allowed));
    }),
  );
  const most = Math.max(...lacking);
  if (most > 0) await grow?.(members, most);
  return most;
};

/** Brings some members to where the approach begins. */
export const useFirstShare = async (limit: Approach, members: readonly Member[]): Promise<void> => {
  if (limit.usage !== undefined) {
    await eventually('it is partly used', async () => (await growTo(FIRST_SHARE, limit, members)) === 0);
    return;
  }
  for (const member of members) {
    resizeDisk(member, Math.max(DISK_BYTES, (await diskUsage(member)).used / FIRST_SHARE));
    await growTo(FIRST_SHARE, BALLAST, [member]);
  }
};

/** Uses the rest steadily, and then whatever is freed. @returns a function that ends it */
export const approach = (limit: Approach, members: readonly Member[]): (() => Promise<unknown>) => {
  const from = Date.now();
  const share = (): number =>
    Math.min(1.05, FIRST_SHARE + ((1 - FIRST_SHARE) * (Date.now() - from)) / FILL_MS);
  const stops = [repeat(() => growTo(share(), limit, members))];
  // On a busy machine, a client falls behind and later catches up, which is no steady growth.
  if (limit.usage === undefined && limit.grow !== undefined)
    stops.push(repeat(() => growTo(share() - MAX_LAG, BALLAST, members)));
  return () => Promise.all(stops.map((stop) => stop()));
};

/** Starts a node exporter on a member's host. All hosts share their mounts, so its job keeps only the member's. @returns that job */
export const startExporter = (member: Member, operator: Operator): object => {
  const address = `${member.address}:9100`;
  const collectors = ['disable-defaults', 'filesystem', 'uname'].map((name) => `--collector.${name}`);
  operator
    .hostOf(member)
    .start([NODE_EXPORTER, `--web.listen-address=${address}`, ...collectors], member.folder);
  return {
    job_name: `node-${member.name}`,
    scrape_interval: '15s',
    static_configs: [{ targets: [address] }],
    metric_relabel_configs: [{ source_labels: ['mountpoint'], regex: `|${member.folder}`, action: 'keep' }],
  };
};

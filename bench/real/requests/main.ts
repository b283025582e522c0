import { readdirSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { missingFor, startCluster, versionOf } from '#bench/harness/cluster/cluster.ts';
import { startQuorate } from '#bench/harness/cluster/quorate.ts';
import type { RealSystem } from '#bench/harness/cluster/system.ts';
import { NFT } from '#bench/harness/hosts.ts';
import { enterNamespace, isInNamespace } from '#bench/harness/namespace.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { Ms } from '#lib/model/time.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { systemOf } from '#lib/systems/registry.ts';

import { countSent } from './packets.ts';
import type { Sent } from './packets.ts';
import { sample } from './sample.ts';

/**
 * Counts what the built product, with default settings, sends to the members of calm clusters. Prints a Markdown table.
 * By default the sample's Raft and all systems in `bench/real/systems/plain`; `npm run prove -- requests etcd raft` runs two.
 */
const START_MS: Ms = 120_000;
/** The fast pace lasts for 15 s after the last event. */
const CALMING_MS: Ms = 20_000;
const COUNT_MS: Ms = 60_000;
/** Requests a second that a member may get. */
const LIMITS: Readonly<Record<string, number>> = { etcd: 1.5, raft: 1.5 };

const FOLDER = path.join(import.meta.dirname, '../systems/plain');
const NAMES = [sample.id, ...readdirSync(FOLDER).map((file) => path.basename(file, '.ts'))].toSorted();
const chosen = process.argv.length > 2 ? process.argv.slice(2) : NAMES;
if (chosen.some((name) => !NAMES.includes(name))) throw new Error(`The systems are ${NAMES.join(', ')}.`);

enterNamespace(true);
if (!isInNamespace() || missingFor({ needs: { [NFT]: 'nftables' } }).length > 0)
  throw new Error('This needs nft, and the right to create namespaces.');

const load = async (name: string): Promise<RealSystem> =>
  name === sample.id
    ? sample
    : ((await import(path.join(FOLDER, `${name}.ts`))) as { system: RealSystem }).system; // all export the same

/** Kafka's faults are judged by its controllers alone, but users name a broker, which adds requests. */
const asUsersAddIt = (system: RealSystem): RealSystem =>
  system.id === 'kafka'
    ? { ...system, cluster: ([first]) => ({ seeds: [`${first?.address}:9092`] }) }
    : system;

/** Only Quorate talks to the members from this namespace. @throws Error unless it shows a healthy cluster */
const measure = async (system: RealSystem): Promise<Sent[]> => {
  const cluster = await startCluster(system);
  try {
    const product = await startQuorate([cluster], true);
    try {
      const isHealthy = async (): Promise<boolean> => {
        const { verdict, members } = await product.get<ClusterDto>(`/api/clusters/${system.id}`);
        return verdict.level === 'healthy' && members.length >= cluster.members.length;
      };
      await eventually('the cluster is healthy', isHealthy, START_MS);
      await pause(CALMING_MS);
      const hosts = cluster.members.map(({ address }) => address);
      const sent = await countSent(hosts, COUNT_MS);
      if (!(await isHealthy())) throw new Error('the cluster didn’t stay healthy');
      return sent;
    } finally {
      await product.stop();
    }
  } finally {
    await cluster.stop();
  }
};

const total = (sent: readonly Sent[], key: 'requests' | 'connections'): number =>
  sent.reduce((sum, each) => sum + each[key], 0);
const requestsPerSecond = (sent: readonly Sent[]): number => (total(sent, 'requests') * 1000) / COUNT_MS;
const connectionsPerMinute = (sent: readonly Sent[]): number =>
  (total(sent, 'connections') * 60_000) / COUNT_MS;
const printRow = (cells: readonly string[]): void => console.log(`| ${cells.join(' | ')} |`);

const HEAD = ['system', 'version', 'requests a second', 'new connections a minute', 'requests by port'];
printRow(HEAD);
printRow(HEAD.map(() => '---'));
const notes: string[] = [];

for (const system of await Promise.all(chosen.map(load))) {
  const name = systemOf(system.id)?.name ?? system.id;
  const fail = (why: string): void => {
    notes.push(`${name} FAILED: ${why}.`);
    process.exitCode = 1;
  };
  const missing = missingFor(system);
  if (missing.length > 0) {
    notes.push(`${name} was skipped: it needs ${missing.join(', ')}.`);
    continue;
  }
  const sent = await measure(asUsersAddIt(system)).catch((cause: unknown) => fail(String(cause)));
  if (sent === undefined) continue;
  const members = Map.groupBy(sent, ({ host, port }) => (system === sample ? `${host}:${port}` : host));
  for (const [member, own] of members)
    console.error(
      `${name} ${member}: ${total(own, 'requests')} requests, ${total(own, 'connections')} connections`,
    );
  const [busiest = []] = [...members.values()].toSorted(
    (a, b) => requestsPerSecond(b) - requestsPerSecond(a),
  );
  const rate = requestsPerSecond(busiest);
  const ports = [...Map.groupBy(busiest, ({ port }) => port)].toSorted(([a], [b]) => a - b);
  printRow([
    name,
    versionOf(system),
    rate.toFixed(2),
    connectionsPerMinute(busiest).toFixed(0),
    ports.map(([port, own]) => `${port}: ${requestsPerSecond(own).toFixed(2)}`).join(', '),
  ]);
  if (rate === 0) fail('nothing was counted');
  if (rate > (LIMITS[system.id] ?? Infinity)) fail(`more than ${LIMITS[system.id]} requests a second`);
}
if (notes.length > 0) console.log(`\n${notes.join('\n')}`);
process.exit(); // the API server of Kubernetes's controllers runs until then

import { setTimeout as pause } from 'node:timers/promises';

import type { RealCluster } from '#bench/harness/cluster/cluster.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';
import type { Ms } from '#lib/model/time.ts';
import type { ClusterDto } from '#lib/status/schema.ts';

import { followTruth } from '../systems/truth.ts';

export type LeaderFault = 'kill' | 'freeze' | 'isolate';

/** Elections are in order, each as its winner and term: `n2 7`. */
export interface Elections {
  /** By the members' own logs. */
  readonly logged: readonly string[];
  /** By Quorate's events. */
  readonly recorded: readonly string[];
  /** The leaders whose loss Quorate has recorded. */
  readonly lost: readonly string[];
  /** For each killed leader: from when the members named its successor, who are asked every 200 ms, until the API did. */
  readonly shownAfterMs: readonly Ms[];
  /** The faults and all events about leaders, with their times. */
  readonly timeline: readonly string[];
}

/**
 * Deposes the leader once for each fault, and reads the elections since the first one from both sides.
 * @param awayMs how long the former leader stays away after the next one is known
 * @throws Error if the cluster isn't shown as whole after a fault, or can't be isolated here
 */
export const failOver = async (
  cluster: RealCluster,
  product: Product,
  faults: readonly LeaderFault[],
  awayMs: Ms,
): Promise<Elections> => {
  const { system, members } = cluster;
  using running = new DisposableStack();
  const truth = followTruth(cluster, running.adopt(new AbortController(), (each) => each.abort()).signal);
  const nameOf = (node: string | null | undefined): string | undefined =>
    members.find(({ name, address }) => node === name || node?.startsWith(`${address}:`))?.name;
  let said = '';
  // The verdict may stay degraded: a member that fails this often is flapping, and stays recovering.
  const agreedLeader = async (): Promise<string | null> => {
    said = 'The members disagree.';
    if (!truth.areAllWell()) return null;
    const { verdict, leader, members: shown } = await product.get<ClusterDto>(`/api/clusters/${system.id}`);
    said = `${verdict.sentence.text} ${verdict.why?.text ?? ''}`;
    const areUp =
      shown.filter(({ state }) => state === 'up' || state === 'recovering').length === members.length;
    return areUp && nameOf(leader?.node) === truth.leader() ? truth.leader() : null;
  };
  const awaitWhole = (): Promise<string> =>
    eventually(() => `all are up, and agree. ${said}`, agreedLeader, 120_000, 250);
  const logged = (): string[] =>
    members
      .flatMap((member) => (system.termsWon?.(member) ?? []).map((term) => ({ name: member.name, term })))
      .toSorted((a, b) => a.term - b.term)
      .map(({ name, term }) => `${name} ${term}`);

  let leader = await awaitWhole();
  const earlier = logged().length;
  const from = new Date().toISOString();
  const done: string[] = [];
  const shownAfterMs: Ms[] = [];
  const isShown = async (): Promise<boolean> =>
    nameOf((await product.get<ClusterDto>(`/api/clusters/${system.id}`)).leader?.node) === truth.leader();
  for (const fault of faults) {
    const inject = cluster[fault];
    if (inject === null) throw new Error('cutting a member off needs namespaces and nftables');
    done.push(`${new Date().toISOString()} ${fault} ${leader}, after: ${said}`);
    await inject(leader);
    await eventually('the next leader', () => ![null, leader].includes(truth.leader()));
    if (fault === 'kill') {
      await eventually('its successor is shown', isShown, 60_000, 50);
      shownAfterMs.push(Date.now() - (truth.leaders.at(-1)?.at ?? 0));
    }
    await pause(awayMs);
    done.push(`${new Date().toISOString()} repair ${leader}`);
    await { kill: cluster.restart, freeze: cluster.thaw, isolate: cluster.reconnect }[fault](leader);
    leader = await awaitWhole();
  }

  const read = async (): Promise<Elections> => {
    const kinds = 'leader.elected,leader.lost,leader.contested';
    const { events } = await product.get<EventsDto>(`/api/events?limit=1000&kind=${kinds}&from=${from}`);
    const all = events.toReversed().map(({ at, kind, node, detail }) => ({
      at,
      kind,
      text: node === null ? String(detail.nodes) : `${nameOf(node)} ${String(detail.term).split(' ').at(-1)}`,
    }));
    const textsOf = (wanted: string): string[] =>
      all.flatMap(({ kind, text }) => (kind === wanted ? text : []));
    return {
      logged: logged().slice(earlier),
      recorded: textsOf('leader.elected'),
      lost: textsOf('leader.lost'),
      shownAfterMs,
      timeline: [...done, ...all.map(({ at, kind, text }) => `${at}   ${kind} ${text}`)].toSorted(),
    };
  };
  // Events are stored a moment after they are shown. If the last one never is, the comparison says so.
  const isStored = async (): Promise<boolean> => (await read()).recorded.at(-1) === logged().at(-1);
  await eventually('the last election is stored', isStored, 30_000).catch(() => undefined);
  return read();
};

import { setTimeout as pause } from 'node:timers/promises';

import type { RealCluster } from '#bench/harness/cluster/cluster.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { Ms } from '#lib/model/time.ts';
import type { ClusterDto, ClustersDto } from '#lib/status/schema.ts';

import { BEHIND_MS, isBlind, isFalseAlarm, wrongIn } from './judge.ts';
import type { Shown } from './judge.ts';
import { followTruth } from './truth.ts';

const SAMPLE_MS = 200;
const START_MS = 120_000;
const NEXT_LEADER_MS = 90_000;
const REJOIN_MS = 120_000;

type Fault = 'kill' | 'freeze' | 'quorum' | 'partition';

/** 27 faults: 20 kills and 5 freezes of the leader, a lost quorum, and a leader that is cut off from the others. */
const CYCLE = 27;
const faultAt = (i: number): Fault => {
  const at = i % CYCLE;
  return at === 2 ? 'quorum' : at === 3 ? 'partition' : at % 5 === 1 && at < 25 ? 'freeze' : 'kill';
};

/** The result for one system. */
export interface Outcome {
  readonly faults: Readonly<Partial<Record<Fault, number>>>;
  /** What was wrong in the healthy cluster; null: nothing. */
  readonly healthy: string | null;
  readonly snapshots: number;
  /** Of them, how many named no leader although one led. */
  readonly blind: number;
  readonly wrong: readonly string[];
  readonly falseAlarms: readonly string[];
  /** From the time when the members named their next leader until Quorate showed it. */
  readonly delays: readonly number[];
  /** After how many faults everything was healthy again. */
  readonly rejoined: number;
  readonly skipped: readonly string[];
}

/** Samples what Quorate shows of a cluster. */
const followShown = (
  product: Product,
  id: string,
  nameOf: (node: string) => string,
  stopping: AbortSignal,
) => {
  const samples: Shown[] = [];
  void (async () => {
    while (!stopping.aborted) {
      const next = pause(SAMPLE_MS);
      const found = await product.get<ClustersDto>('/api/clusters').catch(() => null);
      const cluster = found?.clusters.find((each) => each.id === id);
      if (cluster !== undefined) {
        const { leader, summary, verdict, at } = cluster;
        samples.push({
          at: Date.parse(at),
          leader: leader?.state === 'one' ? nameOf(leader.node ?? '') : null,
          level: verdict.level,
          sentence: verdict.sentence.text,
          down: summary.voters.flatMap(({ node, state }) => (state === 'down' ? nameOf(node) : [])),
        });
      }
      await next;
    }
  })();
  return samples;
};

/**
 * Injects faults into a real cluster that Quorate monitors, and compares what Quorate shows with what the members say.
 * @param say shows progress
 */
export const prove = async (
  cluster: RealCluster,
  product: Product,
  count: number,
  say: (line: string) => void,
): Promise<Outcome> => {
  const { system, members } = cluster;
  const { isLeaderless = false } = system;
  const stopping = new AbortController();
  const truth = followTruth(cluster, stopping.signal);
  /** Members that were found without a name are called by their address. */
  const nameOf = (node: string): string =>
    members.find(({ name, address }) => node === name || node.startsWith(`${address}:`))?.name ?? node;
  const read = () => product.get<ClusterDto>(`/api/clusters/${system.id}`);
  /** What isn't as in a healthy cluster; null: everything is. */
  const ailment = async (): Promise<string | null> => {
    const { verdict, leader, quorum, members: shown } = await read();
    const stated = truth.leader();
    // A member may run several processes, each a node of its own.
    const up = members.flatMap(({ name }) => {
      const own = shown.filter(({ node }) => nameOf(node) === name);
      return own.length > 0 && own.every(({ state }) => state === 'up') ? name : [];
    });
    const found: readonly [string, unknown, unknown][] = [
      ['all members agree', truth.areAllWell(), true],
      ['level', verdict.level, 'healthy'],
      ['leader', leader === null ? null : nameOf(leader.node ?? ''), isLeaderless ? null : stated],
      ['term', leader?.term?.text, leader === null ? undefined : (truth.term() ?? leader.term?.text)],
      ['voters', quorum?.voters ?? members.length, members.length],
      [
        'members that are up',
        up.toSorted().join(),
        members
          .map(({ name }) => name)
          .toSorted()
          .join(),
      ],
    ];
    const wrong = found.find(([, is, expected]) => is !== expected);
    return wrong === undefined
      ? null
      : `${wrong[0]}: ${String(wrong[1])}, not ${String(wrong[2])} (${verdict.sentence.text} ${verdict.why?.text ?? ''})`;
  };
  let last: string | null = null;
  const becomesWell = (withinMs: number): Promise<boolean> =>
    eventually('all is well', async () => (last = await ailment()) === null, withinMs).catch(() => false);

  const shown = followShown(product, system.id, nameOf, stopping.signal);
  const delays: number[] = [];
  const faults: Partial<Record<Fault, number>> = {};
  const skipped = new Set<string>();
  let rejoined = 0;

  const inject = async (fault: Fault, old: string): Promise<() => Promise<unknown>> => {
    if (fault === 'kill') {
      await cluster.kill(old);
      return () => cluster.restart(old);
    }
    if (fault === 'freeze') {
      await cluster.freeze(old);
      return async () => {
        await cluster.thaw(old);
        if (system.restartsFrozen !== true) return;
        await cluster.kill(old);
        await cluster.restart(old);
      };
    }
    if (fault === 'partition') {
      cluster.isolate?.(old);
      return async () => cluster.reconnect();
    }
    const lost = members.filter(({ name }) => name !== old).slice(0, Math.ceil(members.length / 2));
    await Promise.all(lost.map(({ name }) => cluster.kill(name)));
    return () => Promise.all(lost.map(({ name }) => cluster.restart(name)));
  };
  /** Waits until the members have another leader, and Quorate shows it. @returns the times of both */
  const awaitNext = async (
    old: string,
  ): Promise<{ readonly next: string; readonly at: number; readonly shownAt: number }> => {
    const { at, value } = await eventually(
      'the next leader',
      () => {
        const latest = truth.leaders.at(-1);
        return latest !== undefined && latest.value !== null && latest.value !== old && latest;
      },
      NEXT_LEADER_MS,
    );
    const next = value ?? '';
    const seen = await eventually(
      'it is shown',
      () => shown.find((one) => one.at >= at - BEHIND_MS && one.leader === next),
      NEXT_LEADER_MS,
    );
    return { next, at, shownAt: seen.at };
  };

  /** Waits until Quorate shows that a member of a cluster without leaders is missing. */
  const awaitMissing = async (name: string, from: Ms): Promise<string> => {
    const seen = await eventually(
      'it is missing',
      () => shown.find(({ at, down, level }) => at > from && (down.includes(name) || level !== 'healthy')),
      NEXT_LEADER_MS,
    );
    return `shown as ${seen.level} after ${seen.at - from} ms`;
  };

  const healthy = (await becomesWell(START_MS)) ? null : last;
  const begin = shown.length;
  try {
    for (let i = 0; healthy === null && i < count; i += 1) {
      const fault = faultAt(i);
      const old = (isLeaderless ? members[i % members.length]?.name : truth.leader()) ?? '';
      if (fault === 'partition' && cluster.isolate === null) {
        skipped.add('partition: network namespaces are not permitted here');
        continue;
      }
      const from = Date.now();
      const heal = await inject(fault, old);
      faults[fault] = (faults[fault] ?? 0) + 1;
      let story = '';
      if (fault === 'quorum') {
        const seen = await eventually(
          'it isn’t healthy',
          () => shown.find(({ at, level }) => at > from && level === 'lost'),
          30_000,
        ).catch(() => shown.at(-1));
        story = `shown as ${seen?.level} after ${(seen?.at ?? 0) - from} ms`;
        await pause(2 * BEHIND_MS);
      } else if (isLeaderless) {
        story = await awaitMissing(old, from);
        await pause(2 * BEHIND_MS);
      } else {
        const { next, at, shownAt } = await awaitNext(old);
        delays.push(Math.max(0, shownAt - at));
        story = `${next} leads after ${at - from} ms, shown ${shownAt - at} ms later`;
        if (fault === 'partition') await pause(2 * BEHIND_MS);
      }
      await heal();
      const healedAt = Date.now();
      const isWell = await becomesWell(REJOIN_MS);
      if (isWell) rejoined += 1;
      say(
        `${i + 1} ${fault} ${old}: ${story}; ${isWell ? `healthy ${Date.now() - healedAt} ms after its end` : `NOT HEALTHY: ${last}`}`,
      );
      if (!isWell) break;
    }
    const { alerts } = await product.get<AlertsDto>(
      '/api/alerts?state=firing,resolved,suppressed&limit=1000',
    );
    const samples = shown.slice(begin);
    const wrong = samples.flatMap((one) => {
      const found = wrongIn(one, truth, system.aheadMs);
      return found === null ? [] : `${new Date(one.at).toISOString().slice(11, 23)} ${found}`;
    });
    for (const line of wrong) say(`WRONG ${line}`);
    const blind = isLeaderless ? [] : samples.filter((one) => isBlind(one, truth));
    for (const one of blind.filter((each, i) => each.sentence !== blind[i - 1]?.sentence))
      say(`names no leader at ${new Date(one.at).toISOString().slice(11, 23)}: ${one.sentence}`);
    return {
      faults,
      healthy,
      snapshots: samples.length,
      blind: blind.length,
      wrong,
      falseAlarms: alerts
        .filter(({ severity }) => severity === 'critical')
        .filter(
          ({ cluster: id, node }) =>
            id === system.id || members.some(({ name }) => name === nameOf(node ?? '')),
        )
        .filter((alert) => isFalseAlarm({ ...alert, node: nameOf(alert.node ?? '') }, truth, members.length))
        .map((alert) => `${alert.rule} ${alert.node ?? ''} ${alert.firedAt}`),
      delays,
      rejoined,
      skipped: [...skipped],
    };
  } finally {
    stopping.abort();
  }
};

import type { Replay, Reply } from '#lib/detection/service/testdata/replay.ts';
import { replayWatch } from '#lib/detection/service/testdata/replay.ts';
import type { Moment } from '#lib/detection/service/testdata/replay.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';

import type { System } from '../system.ts';

export interface Simulation extends Pick<Replay, 'inspect' | 'serve' | 'isSlow' | 'answer' | 'logOf'> {
  /** The port of every member. Members are called `n1`, `n2` and so on. */
  readonly port: number;
  readonly members?: number;
  /** More keys of the cluster's configuration. */
  readonly settings?: object;
  readonly endMs: Ms;
  /** When members are killed. */
  readonly killed?: Readonly<Record<string, Ms>>;
  /** What a living member responds to a request; null: nothing. */
  readonly respond: (member: string, target: ProbeTarget, tMs: Ms) => Partial<Reply> | null;
}

const hostOf = (member: string): string => `10.77.0.${member.slice(1)}`;

/** Shows Quorate the responses of members that a test describes, and returns what it makes of them every 50 ms. */
export const simulate = (
  system: System,
  { port, members = 3, endMs, killed = {}, respond, settings, ...more }: Simulation,
): readonly Moment[] => {
  const names = Array.from({ length: members }, (_, i) => `n${i + 1}`);
  const listed = names.map((node) => ({ node, address: `${hostOf(node)}:${port}` }));
  return replayWatch({
    config: JSON.stringify({ clusters: [{ name: 'simulated', system: system.id, members: listed, ...settings }] }),
    endMs,
    ...more,
    respond: (target, tMs) => {
      const host = target.kind === 'http' ? new URL(target.url).hostname : target.host;
      const member = `n${host.split('.').at(-1)}`;
      const failed = { afterMs: 1, outcome: 'refused', body: null, status: null } as const;
      if (tMs >= (killed[member] ?? Infinity)) return failed;
      const reply = respond(member, target, tMs);
      return reply === null ? null : { ...failed, outcome: 'ok', status: 200, ...reply };
    },
    killed: Object.entries(killed).map(([member, at]) => ({ host: hostOf(member), at })),
  }).filter(({ tMs }) => tMs >= -2000);
};

export const between = (moments: readonly Moment[], from: Ms, to = Infinity): readonly Moment[] =>
  moments.filter(({ tMs }) => tMs >= from && tMs <= to);

/** The leaders that were shown one after the other; null: none. */
export const leadersIn = (moments: readonly Moment[]): readonly (string | null)[] =>
  moments.map(({ cluster }) => cluster.status.leader?.node ?? null).filter((leader, i, all) => leader !== all[i - 1]);

/** The levels that were shown one after the other. */
export const levelsIn = (moments: readonly Moment[]): readonly string[] =>
  moments.map(({ cluster }) => cluster.status.level).filter((level, i, all) => level !== all[i - 1]);

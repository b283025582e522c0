import type { Discovered } from '#lib/settings/config-manager.ts';
import type { Config } from '#lib/settings/config.ts';
import { targetsOf } from '#lib/metrics/service/targets.ts';

/** Members are asked at several endpoints, each over its own connection. */
const PER_MEMBER = 3;

/** About how many connections stay open to monitor all targets. */
export const connectionsNeeded = (
  config: Config,
  { scrapes, heartbeats }: Pick<Discovered, 'scrapes' | 'heartbeats'>,
): number =>
  targetsOf(config, new Map(scrapes)).active.length +
  [
    ...config.heartbeats.flatMap(({ groups }) => groups),
    ...heartbeats.flatMap(([, groups]) => groups),
  ].reduce((sum, { targets }) => sum + targets.length, 0) +
  config.clusters.reduce((sum, { members, seeds }) => sum + PER_MEMBER * (members.length + seeds.length), 0);

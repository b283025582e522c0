import { startPostgres } from '#bench/harness/postgres.ts';

import { ip } from './world.ts';
import type { World } from './world.ts';

export type Replica = Awaited<ReturnType<World['settled']>>['leader'];

export interface Fault {
  readonly name: string;
  readonly needsTakeover?: true;
  /** Something breaks only once the fault is in effect, and must be paged while that lasts. */
  readonly mustPageMeanwhile?: true;
  /** Absent: ten seconds. */
  readonly lastsMs?: number;
  /** @returns what ends it */
  cause(world: World, leader: Replica, strike: Strike): Promise<() => unknown>;
}

/** One use of a fault. */
export interface Strike {
  readonly standby: Replica;
  /** Unique. Each broken part whose name starts with it must fire and resolve. */
  readonly part: string;
  /** Notes the time from the standby's lease to the page of a target that died with the leader. */
  readonly paged: (ms: number) => void;
}

/** Drops all that a host sends to the leader. */
const cutFrom =
  (peer: keyof World['hosts']): Fault['cause'] =>
  async ({ hosts }, { host }) => {
    const rule = `from ${hosts[peer]} to ${host} blackhole`;
    ip(`rule add priority 100 ${rule}`);
    return () => ip(`rule del ${rule}`);
  };

export const FAULTS: readonly Fault[] = [
  {
    name: 'leader killed',
    needsTakeover: true,
    cause: async (_world, leader) => {
      leader.process.kill('SIGKILL');
      return () => (leader.process = leader.start());
    },
  },
  {
    name: 'leader frozen',
    needsTakeover: true,
    cause: async (_world, leader) => {
      leader.process.kill('SIGSTOP');
      return () => leader.process.kill('SIGCONT');
    },
  },
  { name: 'leader cut from PostgreSQL', needsTakeover: true, cause: cutFrom('postgres') },
  { name: 'leader cut from its targets', cause: cutFrom('target') },
  {
    name: 'PostgreSQL restarted',
    cause: async ({ servers }) => {
      await servers.primary.restart();
      return () => undefined;
    },
  },
  {
    name: 'PostgreSQL away',
    cause: async ({ servers }) => {
      await servers.primary.stop('immediate');
      return servers.primary.start;
    },
  },
  {
    name: 'PostgreSQL failed over',
    cause: async ({ servers, hosts }) => {
      const { primary, standby } = servers;
      primary.remove();
      await standby.promote();
      servers.primary = standby;
      return async () => {
        servers.standby = await startPostgres({
          host: hosts.postgres,
          port: primary.port,
          standbyOf: standby,
        });
      };
    },
  },
];

import { startPostgres } from '../harness/postgres.ts';

import { ip } from './world.ts';
import type { World } from './world.ts';

type Replica = Awaited<ReturnType<World['settled']>>['leader'];

export interface Fault {
  readonly name: string;
  readonly needsTakeover?: true;
  /** @returns what ends it */
  cause(world: World, leader: Replica): Promise<() => unknown>;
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

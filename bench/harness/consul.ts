import { writeFileSync } from 'node:fs';

import type { Member } from './cluster/system.ts';

export const CONSUL = process.env.CONSUL ?? '/usr/bin/consul';

/** Writes the configuration of a server in a cluster that begins with three at most. @returns its command */
export const consulCommand = (member: Member, all: readonly Member[], settings: object = {}): string[] => {
  const file = `${member.folder}/consul.json`;
  const config = {
    server: true,
    node_name: member.name,
    bind_addr: member.address,
    client_addr: member.address,
    data_dir: `${member.folder}/data`,
    bootstrap_expect: Math.min(3, all.length),
    retry_join: all.map(({ address }) => address),
    retry_interval: '1s',
    disable_update_check: true,
    ...settings,
  };
  writeFileSync(file, JSON.stringify(config));
  return [CONSUL, 'agent', `-config-file=${file}`];
};

import { writeFileSync } from 'node:fs';

import type { Member } from './cluster/system.ts';

export const NOMAD = process.env.NOMAD ?? '/usr/bin/nomad';

/** Writes the configuration of a server in a cluster that begins with three at most. @returns its command */
export const nomadCommand = (member: Member, all: readonly Member[], settings: object = {}): string[] => {
  const file = `${member.folder}/nomad.json`;
  const config = {
    name: member.name,
    data_dir: `${member.folder}/data`,
    bind_addr: member.address,
    disable_update_check: true,
    server: {
      enabled: true,
      bootstrap_expect: Math.min(3, all.length),
      server_join: { retry_join: all.map(({ address }) => address), retry_interval: '1s' },
    },
    ...settings,
  };
  writeFileSync(file, JSON.stringify(config));
  return [NOMAD, 'agent', `-config=${file}`];
};

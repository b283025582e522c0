import { rm, writeFile } from 'node:fs/promises';

import { restartWith } from '../case.ts';
import type { Case } from '../case.ts';
import { restartOne } from '../restart-one.ts';

export { secured } from '../../../conformance/systems/nomad.ts';

export const cases: readonly Case[] = [
  {
    name: 'raft-has-old-addresses',
    source: 'https://github.com/hashicorp/nomad/issues/12926',
    cause: 'All servers came back at new addresses, while Raft still asks the old ones for votes.',
    writes: 'fail',
    // The port changes instead of the IP address. As in the report, gossip finds all servers.
    inject: async (scene) => {
      const file = `${scene.secrets.folder}/moved.json`;
      await writeFile(file, JSON.stringify({ ports: { rpc: 4657 } }));
      await restartWith(scene, `-config=${file}`);
    },
  },
  {
    name: 'server-in-wrong-region',
    source: 'https://github.com/hashicorp/nomad/issues/1515',
    cause:
      'A server was set up with the wrong region, so it gossips with the others but is no peer of theirs.',
    // They fail for the clients of that server.
    writes: 'vary',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    inject: (scene) =>
      restartOne(scene, scene.follower, async (command) => {
        await rm(`${scene.follower.folder}/data`, { recursive: true });
        return [...command, '-region=west'];
      }),
  },
];

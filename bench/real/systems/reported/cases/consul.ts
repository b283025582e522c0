import { readFile, rm } from 'node:fs/promises';

import { run } from '#bench/harness/cluster/secured-system.ts';

import { restartWith } from '../case.ts';
import type { Case, Scene } from '../case.ts';
import { restartOne } from '../restart-one.ts';

export { secured } from '../../../conformance/systems/consul.ts';

const encryptWith = (letter: string): string => `-encrypt=${btoa(letter.repeat(32))}`;

const reinstallFollower = (scene: Scene, option: string): Promise<void> =>
  restartOne(scene, scene.follower, async (command) => {
    await rm(`${scene.follower.folder}/data`, { recursive: true });
    return [...command, option];
  });

export const cases: readonly Case[] = [
  {
    name: 'gossip-lost',
    source: 'https://github.com/hashicorp/consul/issues/18396',
    writes: 'succeed',
    suspect: 'follower',
    inject: ({ all, follower, operator }) => {
      for (const member of all)
        operator
          .hostOf(member)
          .drop(`${member === follower ? '' : `ip saddr ${follower.address}`} th dport 8301`);
    },
  },
  {
    name: 'out-of-files',
    source: 'https://github.com/hashicorp/consul/issues/688',
    writes: 'vary',
    suspect: 'leader',
    inject: ({ leader, operator }) =>
      Promise.all(
        operator
          .hostOf(leader)
          .pids()
          .map((pid) => run(['prlimit', `--pid=${pid}`, '--nofile=8'])),
      ),
  },
  {
    name: 'gossip-key-differs',
    source: 'https://github.com/hashicorp/consul/issues/8129',
    cause: 'A reinstalled server has another gossip key than the others, so it can’t join them.',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    prepare: (scene) => restartWith(scene, encryptWith('a')),
    inject: (scene) => reinstallFollower(scene, encryptWith('b')),
  },
  {
    name: 'node-id-copied',
    source: 'https://github.com/hashicorp/consul/issues/13037',
    cause: 'A new server has the same node ID as a running one, and is let in although the two conflict.',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    inject: async (scene) =>
      reinstallFollower(scene, `-node-id=${await readFile(`${scene.other.folder}/data/node-id`, 'utf8')}`),
  },
];

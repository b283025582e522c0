import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import path from 'node:path';
import { promisify } from 'node:util';

import { startCluster } from '#bench/harness/cluster/cluster.ts';
import type { RealSystem } from '#bench/harness/cluster/system.ts';
import { eventually } from '#bench/harness/wait.ts';

import type { HarmCase } from '../case.ts';
import { nodeText, repeat } from '../observe.ts';
import { replaceFile } from '../replace-file.ts';

/** Debian 12 has a version without penalties, which came with 9.8. */
const PROGRAMS = path.join(process.env.OPENSSH ?? '/usr', 'bin');
const [SSHD, SSH, KEYGEN] = [`${PROGRAMS}/sshd`, `${PROGRAMS}/ssh`, `${PROGRAMS}/ssh-keygen`];
/** Two of the default `LoginGraceTime`, and a little more. */
const SECONDS = 260;

const system: RealSystem = {
  id: 'ssh',
  needs: { [SSHD]: 'the folder of conda-forge’s package openssh in OPENSSH' },
  version: ['/bin/sh', '-c', `${SSH} -V 2>&1`],
  members: ['host'],
  programs: ({ folder }) => {
    execFileSync(KEYGEN, ['-q', '-t', 'ed25519', '-N', '', '-f', `${folder}/key`]);
    mkdirSync('/var/empty', { recursive: true });
    const options = [`AuthorizedKeysFile=${folder}/key.pub`, 'StrictModes=no', 'PidFile=none'];
    return [
      [SSHD, '-D', '-e', '-f', '/dev/null', '-h', `${folder}/key`, ...options.map((each) => `-o${each}`)],
    ];
  },
  cluster: () => ({}),
  ask: () => Promise.resolve({ leader: null }),
};

/** The manual's host check on sshd with its default limits, while somebody logs in from the same address. */
export const harm: HarmCase = {
  needs: system.needs,
  version: system.version,
  run: async ({ cleanup, startQuorate, report }) => {
    const users = `${readFileSync('/etc/passwd', 'utf8')}sshd:x:65533:65533::/:/bin/false\n`;
    cleanup.use(replaceFile('/etc/passwd', users));
    const cluster = cleanup.adopt(await startCluster(system), (started) => started.stop());
    const { address = '', folder = '' } = cluster.members[0] ?? {};
    const options = [
      '-F',
      '/dev/null',
      '-i',
      `${folder}/key`,
      '-oBatchMode=yes',
      '-oStrictHostKeyChecking=no',
    ];
    const logIn = (): Promise<unknown> =>
      promisify(execFile)(SSH, [...options, '-oUserKnownHostsFile=/dev/null', address, 'true']);
    await eventually('sshd runs', logIn, 20_000, 500);
    const product = await startQuorate({
      heartbeats: [{ name: 'hosts', tcp: {}, static_configs: [{ targets: [`${address}:22`] }] }],
    });
    report(`logins in ${SECONDS} s`, ...(await repeat(SECONDS, 5, logIn)));
    const log = readFileSync(path.join(folder, 'sshd.log'), 'utf8');
    const [closed, penalties] = [/^Connection closed by/gm, /penalty/g].map(
      (pattern) => log.match(pattern)?.length ?? 0,
    );
    report('its log', `${closed} closed connections, ${penalties} penalties`, penalties === 0);

    const shows = async (what: string, pattern: RegExp): Promise<void> => {
      const began = performance.now();
      const isShown = async (): Promise<boolean> => pattern.test(await nodeText(product, 'hosts'));
      const isRight = await eventually(what, isShown, 120_000).catch(() => false);
      report(
        what,
        `${await nodeText(product, 'hosts')} (after ${Math.round((performance.now() - began) / 1000)} s)`,
        isRight,
      );
    };
    await shows('Quorate says', /^up$/);
    await Promise.all(
      Array.from({ length: 9 }, async () => {
        for (let i = 0; i < 5; i += 1)
          await once(connect(22, address).resume().end(), 'close').catch(() => undefined);
      }),
    );
    await shows('another program earns the address a penalty', /sshd turns Quorate’s address away/);
    await shows('when that has expired', /^up$/);
    await cluster.kill('host');
    await shows('sshd is killed', /^down/);
  },
};

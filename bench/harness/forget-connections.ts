import { execFileSync } from 'node:child_process';

import { NFT } from './hosts.ts';
import { isInNamespace } from './namespace.ts';
import type { Product } from './product.ts';

/**
 * Drops the packets of the connections that Quorate has open to some addresses, as a firewall does that has lost its state. Neither
 * end is told, and new connections work.
 * @returns how many there were, and a function that lets their packets through again
 */
export const forgetConnections = (
  products: readonly Product[],
  hosts: readonly { readonly address: string }[],
): { readonly count: number; readonly repair: () => void } => {
  if (!isInNamespace()) throw new Error('firewall rules need a network namespace');
  const connections = execFileSync('ss', ['-4Htnp', 'state', 'established'], { encoding: 'utf8' })
    .split('\n')
    .filter((line) => products.some(({ process }) => line.includes(`pid=${process.pid},`)))
    .flatMap((line) => {
      const [, ownPort, host, port] = /:(\d+)\s+([\d.]+):(\d+)/.exec(line) ?? [];
      return hosts.some(({ address }) => address === host || address === `${host}:${port}`)
        ? `${ownPort} . ${host} . ${port}`
        : [];
    });
  if (connections.length === 0) return { count: 0, repair: () => undefined };
  const chain = (hook: string, match: string): string =>
    `chain ${hook} { type filter hook ${hook} priority 0; ${match} { ${connections.join()} } drop; };`;
  const sent = chain('output', 'tcp sport . ip daddr . tcp dport');
  const received = chain('input', 'tcp dport . ip saddr . tcp sport');
  execFileSync(NFT, [`table ip forgotten { ${sent} ${received} }`]);
  return { count: connections.length, repair: () => void execFileSync(NFT, ['delete table ip forgotten']) };
};

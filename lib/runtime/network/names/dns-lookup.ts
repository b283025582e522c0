import type { LookupAddress } from 'node:dns';
import { isIP } from 'node:net';

import type { Ms } from '#lib/model/time.ts';

import type { Machine } from './machine.ts';
import { codeOf, notFound, serverFailed, timedOut, within } from './outcomes.ts';
import type { Query } from './servers.ts';
import { candidatesOf } from './settings.ts';

/** How long the addresses of one IP version wait for those of the other. Some networks drop queries for IPv6. */
const AWAIT_IPV6_MS: Ms = 100;
const AWAIT_IPV4_MS: Ms = 1000;

const queryBoth = async ({ query, hasIpv6 }: Machine, name: string): ReturnType<Query> => {
  const four = query(name, 4);
  if (!hasIpv6) return (await four)?.length === 0 ? query(name, 6) : four;
  const six = query(name, 6);
  const ipv6 = six.then(
    (found) => found ?? [],
    () => [],
  );
  const ipv4 = await Promise.race([
    four,
    ipv6.then(async (found) => (found.length === 0 ? four : ((await within(AWAIT_IPV4_MS, four)) ?? []))),
  ]).catch(async () => ((await ipv6).length === 0 ? four : []));
  if (ipv4 === null) return null;
  return ipv4.length === 0 ? six : [...((await within(AWAIT_IPV6_MS, ipv6)) ?? []), ...ipv4];
};

/**
 * Asks the DNS servers for a name, in each search domain. A query takes no thread, so any number of them may hang.
 * @param family 0 for both IP versions
 * @throws with code `ENOTFOUND` or `EAI_AGAIN`
 */
export const lookUpInDns = async (
  machine: Machine,
  name: string,
  family: number,
): Promise<LookupAddress[]> => {
  let failure: Error | undefined;
  for (const candidate of candidatesOf(name, machine.search))
    try {
      const found = await (family === 0 ? queryBoth(machine, candidate) : machine.query(candidate, family));
      if (found !== null && found.length > 0)
        return found.map((address) => ({ address, family: isIP(address) }));
    } catch (cause) {
      const code = codeOf(cause);
      // The next domain may have another host of this name.
      if (code === 'ETIMEOUT') throw timedOut(name);
      failure ??= serverFailed(name, code);
    }
  throw failure ?? notFound(name, family);
};

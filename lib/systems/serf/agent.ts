import ipaddr from 'ipaddr.js';
import { z } from 'zod';

/** Asks a Serf agent for its own entry in the list of members, or for the whole list. */
export type SerfRequest = 'self' | 'members';

const bytes = z.instanceof(Uint8Array);
const text = bytes.transform((value) => new TextDecoder().decode(value));
const statsShape = z.object({ agent: z.object({ name: text }) });
const membersShape = z.object({
  Members: z.array(z.object({ Name: text, Addr: bytes, Status: text })),
});

const hostOf = (address: Uint8Array): string | null => {
  if (![4, 16].includes(address.length)) return null;
  const ip = ipaddr.process(ipaddr.fromByteArray([...address]).toString());
  return ip.kind() === 'ipv6' ? `[${ip.toString()}]` : ip.toString();
};

/**
 * Reads an agent, as the rules in `serf.ts` expect it. Members don't know each other's RPC addresses, so all are
 * expected at the same port.
 * @param ask sends a command of Serf's RPC protocol
 */
export const createAgentReader = (
  ask: (command: string, parameters?: object) => Promise<unknown>,
  port: number,
): ((request: SerfRequest) => Promise<object>) => {
  let name: string | null = null;
  return async (request) => {
    name ??= statsShape.parse(await ask('stats')).agent.name;
    const listed =
      request === 'members'
        ? await ask('members')
        : // The name is a regular expression.
          await ask('members-filtered', { Name: name.replace(/[^\w-]/g, String.raw`\$&`) });
    return {
      agent: { name },
      members: membersShape
        .parse(listed)
        .Members.map(({ Name, Addr, Status }) => {
          const host = hostOf(Addr);
          return { name: Name, status: Status, rpc: host === null ? null : `${host}:${port}` };
        })
        // The agent lists them in another order each time.
        .sort((a, b) => (a.name < b.name ? -1 : 1)),
    };
  };
};

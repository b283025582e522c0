import { clientAddress, isLocal, peerHost } from '#lib/consensus/readings/addresses.ts';
import { hostOf, portOf } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import type { MemberSeen } from '#lib/model/clusters/reading.ts';

import type { ClusterConfig } from '../monitor-config.ts';
import type { Members } from './member-lists.ts';

const MAX_UNUSABLE = 20;

const spelledOut = (address: HostPort): string =>
  `${hostOf(address).replace(/^localhost$/, '127.0.0.1')} ${portOf(address, 0)}`;
const isSamePlace = (a: HostPort, b: HostPort): boolean => spelledOut(a) === spelledOut(b);

/**
 * Finds the address at which each member that a cluster lists can be probed.
 * @param onUnusable a member advertises an invalid address; called once per member
 */
export const createMemberAddresses = (
  scheme: ClusterConfig['scheme'],
  onUnusable: (member: string, error: string) => void,
) => {
  /** The address at which each member responded, by member id, and whether it advertised that one. */
  const answered = new Map<string, { readonly address: HostPort; readonly isOwn: boolean }>();
  /** Ids of members that were already reported for an invalid address. */
  const unusable = new Set<string>();

  /** The peer hosts of members that responded at a loopback address. */
  const ourHosts = new Set<string | null>();

  const advertised = (member: MemberSeen): HostPort | null =>
    clientAddress(member, scheme, ourHosts.has(peerHost(member)));

  /** Whether a member no longer advertises the address at which it responded. Without peer URLs, its port is a guess. */
  const hasMoved = (member: MemberSeen): boolean => {
    const [before, now] = [answered.get(member.id), advertised(member)];
    if (before?.isOwn !== true || now === null) return false;
    return member.peerUrls.length > 0 ? now !== before.address : hostOf(now) !== hostOf(before.address);
  };
  /** Reports a member once if it advertises an invalid address. A member that isn't serving yet advertises none. */
  const nameUnusable = ({ id, name, urls }: MemberSeen): void => {
    const url = urls.find((text) => /^https?:/i.test(text));
    if (url === undefined || unusable.has(id) || unusable.size >= MAX_UNUSABLE) return;
    unusable.add(id);
    onUnusable(name ?? id, `it advertises "${url.slice(0, 100)}", which is not an address`);
  };

  return {
    /** The address that a member advertises, unless that is the seed at which it responded. */
    alternative: (member: MemberSeen, seed: HostPort): HostPort | null => {
      const own = clientAddress(member, scheme, isLocal(seed));
      return own === null || isSamePlace(own, seed) ? null : own;
    },
    /** A member responded at an address, so it is reachable there, and no other member is. */
    answered: (id: string, address: HostPort, member: MemberSeen | undefined): void => {
      const isOwn = member !== undefined && clientAddress(member, scheme, isLocal(address)) === address;
      answered.forEach((other, key) => other.address !== address || answered.delete(key));
      answered.set(id, { address, isOwn });
    },
    /**
     * @param known the members so far. A list may lack names and addresses: some members don't know their own, and one that is cut
     * off may not know those of the others.
     */
    of: (members: readonly MemberSeen[], known: Members): Members => {
      for (const member of members) {
        if (isLocal(answered.get(member.id)?.address ?? '')) ourHosts.add(peerHost(member));
        if (hasMoved(member)) answered.delete(member.id);
      }
      // The address of a member that has left is free for its replacement.
      const taken = new Set(members.flatMap(({ id }) => answered.get(id)?.address ?? []));
      const knownById = new Map(known.map((member) => [member.id, member]));
      return members.map((member) => {
        const { id, otherId } = member;
        const before = knownById.get(id);
        const address =
          answered.get(id)?.address ??
          [advertised(member), before?.address].find((each) => each != null && !taken.has(each)) ??
          null;
        if (address === null) nameUnusable(member);
        return { id, otherId, name: member.name ?? before?.name ?? null, address };
      });
    },
  };
};

export type MemberAddresses = ReturnType<typeof createMemberAddresses>;

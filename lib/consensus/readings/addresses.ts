import { parseHostPort } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import type { MemberSeen } from '#lib/model/clusters/reading.ts';

const EVERY_ADDRESS: Readonly<Record<string, string>> = { '0.0.0.0': '127.0.0.1', '[::]': '[::1]' };
const UNSPECIFIC = /^(0\.0\.0\.0|\[::\]|127\.[\d.]+|localhost|\[::1\])$/;

/** The URLs that are reachable over a network: http(s) with a host, but not `unix:` addresses. */
const urlsIn = (texts: readonly string[]): URL[] =>
  texts
    .flatMap((text) => URL.parse(text) ?? [])
    .filter(({ protocol, hostname }) => /^https?:$/.test(protocol) && hostname !== '');

/** Whether a `host:port` is a loopback or wildcard address. */
export const isLocal = (address: string): boolean =>
  UNSPECIFIC.test(URL.parse(`http://${address}`)?.hostname ?? '');

/** The host at which other members reach this member; null if it doesn't advertise one. */
export const peerHost = (member: MemberSeen): string | null => urlsIn(member.peerUrls)[0]?.hostname ?? null;

/**
 * The client address that a member advertises; null if none is reachable. Prefers URLs with our scheme, and
 * specific hosts over loopback and wildcard addresses. If there are only the latter, the host of the peer URL is
 * used, unless the member runs on our machine.
 */
export const clientAddress = (
  member: MemberSeen,
  scheme: string,
  isOnOurMachine: boolean,
): HostPort | null => {
  const urls = urlsIn(member.urls);
  const ours = urls.filter(({ protocol }) => protocol === `${scheme}:`);
  const offered = ours.length > 0 ? ours : urls;
  const isSpecific = ({ hostname }: URL): boolean => !UNSPECIFIC.test(hostname);
  const url = (isOnOurMachine ? undefined : offered.find(isSpecific)) ?? offered[0];
  if (url === undefined) return null;
  const port = url.port || (url.protocol === 'https:' ? '443' : '80');
  const host = isOnOurMachine || isSpecific(url) ? url.hostname : (peerHost(member) ?? url.hostname);
  const parsed = parseHostPort(`${EVERY_ADDRESS[host] ?? host}:${port}`);
  return parsed.ok ? parsed.address : null;
};

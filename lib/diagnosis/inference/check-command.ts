import { shellWord } from '#lib/model/strings/shell-word.ts';

/**
 * A DNS name or an IP address, which no shell and no program reads as anything else. Hosts may come from discovery, and
 * quoting isn't enough: `ssh` passes its arguments to a second shell.
 */
const HOST = /^(?:\w[\w.-]{0,253}|\[[\da-f:.]+\])$/i;

const DEFAULT_PORTS: Readonly<Record<string, string>> = { 'https:': '443', 'grpcs:': '443', 'dns:': '53' };

interface Place {
  readonly host: string;
  /** As in a URL: IPv6 addresses are in brackets. */
  readonly address: string;
  readonly port: string;
  /** Null: it isn't probed by HTTP. */
  readonly url: string | null;
}

const placeOf = (url: string): Place | null => {
  if (!URL.canParse(url)) return null;
  const { hostname, port, protocol, href } = new URL(url);
  const host = hostname.replace(/^\[(.*)\]$/, '$1');
  return !HOST.test(hostname)
    ? null
    : {
        host,
        address: shellWord(hostname),
        port: port || (DEFAULT_PORTS[protocol] ?? '80'),
        url: /^https?:$/.test(protocol) ? shellWord(href) : null,
      };
};

const COMMANDS: Readonly<Record<string, (subject: Place, observer: Place | null) => string | null>> = {
  tcp: ({ host, port }) => `nc -vz -w 3 ${host} ${port}`,
  http: ({ url }) => (url === null ? null : `curl -sv -o /dev/null --max-time 3 ${url}`),
  latency: ({ url }) =>
    url === null ? null : `curl -s -o /dev/null --max-time 10 -w '%{time_total} s\\n' ${url}`,
  tls: ({ host, address, port }) =>
    `openssl s_client -connect ${address}:${port} -servername ${host} </dev/null`,
  dns: ({ host }) => `getent ahosts ${host}`,
  host: ({ host }) => `ping -c 3 ${host}`,
  peer: ({ host, port }, observer) =>
    observer === null ? null : `ssh ${observer.host} nc -vz -w 3 ${host} ${port}`,
  cpu: ({ host }) => `ssh ${host} uptime`,
  disk: ({ host }) => `ssh ${host} df -h`,
  clock: ({ host }) => `date -u; ssh ${host} date -u`,
};

/**
 * A shell command that does the next check of a diagnosis, for the person on call.
 * @param urls where the node and the one that observes it are probed; null: unknown
 * @returns null if there is no command for the check
 */
export const checkCommand = (
  kind: string,
  urls: { readonly subject: string | null; readonly observer: string | null },
): string | null => {
  const [subject, observer] = [urls.subject, urls.observer].map((url) =>
    url === null ? null : placeOf(url),
  );
  if (subject == null || !Object.hasOwn(COMMANDS, kind)) return null;
  return COMMANDS[kind]?.(subject, observer ?? null) ?? null;
};

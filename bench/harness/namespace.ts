import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';

/** A name that resolves to the cloud metadata address inside the namespace. */
export const METADATA_NAME = 'metadata.abuse.test';

const MARK = 'QUORATE_ABUSE_NAMESPACE';
const UNSHARE = '/usr/bin/unshare';
/** Root needs no user namespace, in which servers couldn't switch to their own users. */
const OWN = ['--net', '--mount', ...(process.getuid?.() === 0 ? [] : ['--map-root-user'])];
/** All processes inside end with this one. */
const PROCESSES = ['--pid', '--fork', '--kill-child', '--mount-proc'];
const HOSTS = `127.0.0.1 localhost\n::1 localhost\n169.254.169.254 ${METADATA_NAME}\n`;

export const isInNamespace = (): boolean => process.env[MARK] === '1';

/**
 * Re-executes this program in its own network namespace. Returns if that isn't permitted.
 * @param startsProcesses also give it its own processes, so that none is left behind
 */
export const enterNamespace = (startsProcesses = false): void => {
  if (isInNamespace()) return;
  const own = [...OWN, ...(startsProcesses ? PROCESSES : [])];
  try {
    execFileSync(UNSHARE, [...own, 'ip', 'link', 'set', 'lo', 'up'], { stdio: 'pipe' });
  } catch {
    return;
  }
  process.execve?.(
    UNSHARE,
    [UNSHARE, ...own, process.execPath, ...process.execArgv, ...process.argv.slice(1)],
    {
      ...process.env,
      [MARK]: '1',
    },
  );
};

/**
 * Makes every IPv4 and IPv6 address local to this namespace: whatever Quorate connects to arrives here, and nothing
 * leaves the machine (`local` routes, ip-route(8)).
 */
export const ownEveryAddress = (folder: string): void => {
  const ip = (...args: string[]): void => void execFileSync('ip', args);
  ip('link', 'set', 'lo', 'up');
  ip('route', 'add', 'local', '0.0.0.0/0', 'dev', 'lo');
  ip('-6', 'route', 'add', 'local', '::/0', 'dev', 'lo');
  // Link-local addresses need an interface that has one, and resolvers need a non-loopback address.
  ip('-6', 'addr', 'add', 'fe80::1/64', 'dev', 'lo', 'nodad');
  ip('addr', 'add', '10.0.0.1/32', 'dev', 'lo');
  const hosts = path.join(folder, 'hosts');
  writeFileSync(hosts, HOSTS);
  execFileSync('mount', ['--bind', hosts, '/etc/hosts']);
};
